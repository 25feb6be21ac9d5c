package muster.postgres.reconcile.conflict;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** What the names of tables and columns suggest about references, by the conventions of common ORMs and of schemas written by hand. */
final class ReferenceNames {

    private static final Pattern BOUNDARY =
            Pattern.compile("[^\\p{L}\\p{N}]+|(?<=[\\p{Ll}\\p{N}])(?=\\p{Lu})|(?<=\\p{Lu})(?=\\p{Lu}\\p{Ll}{2})");

    /** Words that mark a column as an id, before or after the name of what it identifies. */
    private static final Set<String> MARKS = words("id ids uuid guid pk fk ref key oid");

    /** Words that mark a column as an id only after the name of a table. */
    private static final Set<String> WEAK_MARKS = words("no nr num number code");

    /** Roles in which a row refers to a person. */
    private static final Set<String> PERSON_ROLES = words(
            "by uid user owner author creator poster assignee reviewer sender recipient receiver actor doer publisher editor manager");

    private static final Set<String> PERSON_TABLES = words("user account person people member employee profile");

    /** Roles in which a row refers to a row of any table. */
    private static final Set<String> ROLES = words("parent previous prev next root target source subject object to of");

    private static final Set<String> QUANTITIES = words("""
            count num total sum amount balance price cost cents quantity qty size bytes length index position pos rank order sort score \
            version revision time timestamp unix at date ms millis seconds duration views hits value n""");

    /** These may also be the names of tables, so they only speak against a guess. */
    private static final Set<String> PROPERTIES = words("""
            weight height width depth level priority status state type kind mode flag mask limit quota rate percent age year month day \
            offset seq sequence epoch lsn""");

    /** Words of a column that says to which table another one refers. */
    private static final Set<String> TABLE_WORDS = words("kind table model class entity");

    /** A shorter abbreviation begins too many words. */
    private static final int SHORTEST_ABBREVIATION = 3;

    private ReferenceNames() {}

    private static Set<String> words(String text) {
        return Set.of(text.split(" "));
    }

    /** Splits {@code issue_id}, {@code issueId} or {@code IssueID} into words in lower case. */
    static List<String> split(String name) {
        return Arrays.stream(BOUNDARY.split(name))
                .filter(word -> !word.isEmpty())
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
    }

    /** True if the name says that the column holds an id, as {@code poster_id}, {@code created_by} and {@code parent} do. */
    static boolean suggestsId(String column) {
        List<String> words = split(column);
        if (words.isEmpty()) {
            return false;
        }
        String last = words.getLast();
        return MARKS.contains(last)
                || MARKS.contains(words.getFirst())
                || ROLES.contains(last)
                || PERSON_ROLES.contains(last)
                || last.endsWith("id");
    }

    /** True if the name says that the column holds a count, a size, a time or the like. */
    static boolean suggestsQuantity(String column) {
        return split(column).stream().anyMatch(QUANTITIES::contains);
    }

    /** True if the name could be that of one thing: no quantity, no property, and no plural as in {@code copies} or {@code retries}. */
    static boolean mayNameThing(String column, boolean array) {
        return !suggestsQuantity(column)
                && split(column).stream().noneMatch(PROPERTIES::contains)
                && (array || !column.toLowerCase(Locale.ROOT).matches("(?s).*[^su]s"));
    }

    /** True if the name says that the column names a table, as {@code object_type} does. */
    static boolean suggestsTable(String column) {
        return split(column).stream().anyMatch(word -> TABLE_WORDS.contains(word) || word.endsWith("type"));
    }

    /** True if the column has the name of a role that people have, and the table has a name for people. */
    static boolean namesPerson(String column, String table) {
        List<String> stem = stem(column);
        List<String> words = split(table);
        return !stem.isEmpty()
                && !words.isEmpty()
                && PERSON_ROLES.contains(stem.getLast())
                && PERSON_TABLES.stream().anyMatch(person -> isPlural(words.getLast(), person));
    }

    /** Returns the words of a column without those that mark it as an id: {@code [parent, issue]} for {@code parent_issue_id}. */
    static List<String> stem(String column) {
        List<String> words = split(column);
        if (words.size() > 1 && (MARKS.contains(words.getLast()) || WEAK_MARKS.contains(words.getLast()))) {
            words = words.subList(0, words.size() - 1);
        }
        if (words.size() > 1 && MARKS.contains(words.getFirst())) {
            words = words.subList(1, words.size());
        }
        return words;
    }

    /** True if the words are the table's name, in the singular or the plural. */
    static boolean isName(List<String> words, String table) {
        String stem = String.join("", words);
        String name = String.join("", split(table));
        // PostgreSQL folds an unquoted issueId to issueid.
        return isPlural(name, stem) || (stem.endsWith("id") && isPlural(name, stem.substring(0, stem.length() - 2)));
    }

    /** True if the word is the table's name without its prefix, as {@code user} is of {@code auth_user}, or abbreviates it, as {@code repo}. */
    static boolean isShortName(String word, String table) {
        List<String> words = split(table);
        return !words.isEmpty()
                && (isPlural(words.getLast(), word)
                        || (words.size() == 1
                                && word.length() >= SHORTEST_ABBREVIATION
                                && words.getFirst().startsWith(word)));
    }

    private static boolean isPlural(String name, String word) {
        return name.equals(word)
                || name.equals(word + "s")
                || name.equals(word + "es")
                || (word.endsWith("y") && name.equals(word.substring(0, word.length() - 1) + "ies"));
    }
}
