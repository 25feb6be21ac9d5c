package muster.postgres.reconcile.conflict;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.ComparedTable.Column;
import muster.postgres.reconcile.table.TableName;
import muster.postgres.reconcile.table.WinnerConstraints;
import muster.postgres.reconcile.table.WinnerConstraints.ForeignKey;

/**
 * The columns of one database that look like references, although no foreign key between compared tables says so. Many applications declare none.
 * A column refers to the tables that its name suggests; if its name or type only suggests an id, it may refer to any table
 * that {@linkplain ReferenceValues its values} suggest.
 */
final class UndeclaredReferences {

    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** Types whose values are no ids, whatever the column's name. */
    private static final Pattern NO_ID = Pattern.compile("^(boolean|time|date$|interval|json|real|double|money)");

    /** Names that the keys of unrelated tables share. */
    private static final Set<String> GENERIC = Set.of("id", "name", "key", "code", "uuid", "pk", "number", "version");

    /**
     * A column whose values identify the rows of a table.
     *
     * @param table the table; for a partition, its partitioned table
     * @param primary true if it is the table's id, and false if it is only unique
     */
    record Target(TableName table, String column, boolean primary) {}

    /**
     * A column that may hold references.
     *
     * @param targets what its name suggests that it refers to
     * @param anyTable true if it may refer to any table
     */
    record Source(Column column, List<Target> targets, boolean anyTable) {

        /** Returns the ids in a value: the value itself, or the elements of an array. */
        List<String> ids(String value) {
            return column.type().endsWith("[]")
                    ? Arrays.stream(value.split("[{},\"]+"))
                            .filter(id -> !id.isEmpty() && !id.equals("NULL"))
                            .toList()
                    : List.of(value);
        }
    }

    private final WinnerConstraints constraints;
    private final Set<Target> all = new LinkedHashSet<>();
    private final Set<String> comparedRoots = new HashSet<>();
    private final Map<String, List<Target>> targets = new HashMap<>();
    private final Map<String, List<Source>> sources = new HashMap<>();

    /**
     * @param tables the tables of both servers
     * @param compared those that are compared row by row
     */
    UndeclaredReferences(List<ComparedTable> tables, List<ComparedTable> compared, WinnerConstraints constraints) {
        this.constraints = constraints;
        compared.forEach(table -> comparedRoots.add(constraints.root(table).quoted()));
        tables.forEach(table -> all.addAll(targets(table)));
    }

    /** True for a value that can only be an id, whatever the name and the type of its column. */
    static boolean isUuid(String value) {
        return UUID.matcher(value).matches();
    }

    /** Returns the columns by which other rows may refer to those of a table. */
    List<Target> targets(ComparedTable table) {
        return targets.computeIfAbsent(table.quoted(), _ -> {
            TableName root = constraints.root(table);
            List<Target> found = new ArrayList<>();
            for (Column column : columns(table)) {
                boolean sole = table.key().equals(List.of(column));
                boolean unique = constraints.unique(table).stream()
                        .anyMatch(each -> each.columns().equals(List.of(column.name())));
                boolean id = column.name().equalsIgnoreCase("id") || isGenerated(table, column);
                if (sole || unique || id) {
                    found.add(new Target(root, column.name(), sole || id));
                }
            }
            return found;
        });
    }

    /** Returns the columns of a table that may hold references. One without targets holds a reference only if its value is a UUID. */
    List<Source> sources(ComparedTable table) {
        return sources.computeIfAbsent(
                table.quoted(),
                _ -> table.columns().stream()
                        .filter(column -> !NO_ID.matcher(column.type()).find())
                        .filter(column -> !isGenerated(table, column))
                        .filter(column ->
                                declared(table, column).stream().noneMatch(key -> comparedRoots.contains(key.parent())))
                        .map(column -> source(table, column))
                        .toList());
    }

    /** Restricts a column that may refer to any table to some targets. */
    void restrict(ComparedTable table, Source source, List<Target> found) {
        Target own = new Target(constraints.root(table), source.column().name(), true);
        Source restricted = new Source(
                source.column(),
                found.stream().filter(target -> !target.equals(own)).toList(),
                false);
        sources.put(
                table.quoted(),
                sources(table).stream()
                        .map(each -> each.equals(source) ? restricted : each)
                        .toList());
    }

    private static Set<Column> columns(ComparedTable table) {
        Set<Column> columns = new LinkedHashSet<>(table.key());
        columns.addAll(table.columns());
        return columns;
    }

    private boolean isGenerated(ComparedTable table, Column column) {
        return constraints.sequences(table.quoted()).stream()
                .anyMatch(sequence -> sequence.column().equals(column.quoted()));
    }

    private List<ForeignKey> declared(ComparedTable table, Column column) {
        return constraints.references(table).stream()
                .filter(key -> key.columns().contains(column.name()))
                .toList();
    }

    private Source source(ComparedTable table, Column column) {
        TableName own = constraints.root(table);
        String name = column.name();
        List<ForeignKey> declared = declared(table, column);
        List<Target> named = declared.isEmpty()
                ? named(own, name)
                : matching(target -> declared.stream()
                        .anyMatch(key -> key.parent().equals(target.table().quoted())
                                && key.parentColumns()
                                        .get(key.columns().indexOf(name))
                                        .equals(target.column())));
        List<Target> others = named.stream()
                .filter(target ->
                        !(target.table().equals(own) && target.column().equals(name)))
                .toList();
        boolean ownId = name.equalsIgnoreCase("id") || table.key().equals(List.of(column));
        boolean typeOfIds = column.type().startsWith("bigint")
                && ReferenceNames.mayNameThing(name, column.type().endsWith("[]"));
        return new Source(column, others, named.isEmpty() && !ownId && (ReferenceNames.suggestsId(name) || typeOfIds));
    }

    /** Returns what a column's name refers to, by the most exact rule that finds something. */
    private List<Target> named(TableName own, String column) {
        List<String> words = ReferenceNames.split(column);
        List<String> stem = ReferenceNames.stem(column);
        if (stem.isEmpty() || GENERIC.contains(String.join("", words))) {
            return List.of();
        }
        boolean marked = stem.size() < words.size();
        List<Predicate<Target>> rules = new ArrayList<>();
        // issue_id, parent_issue_id, user_email, and a key that has the same name in both tables.
        for (int from = 0; from < stem.size(); from++) {
            List<String> name = stem.subList(from, stem.size());
            List<String> owner = words.subList(from, words.size() - 1);
            boolean id = marked || !ReferenceNames.suggestsQuantity(column) || stem.size() == 1;
            rules.add(target -> target.primary()
                    ? target.column().equals(column)
                            || (id && ReferenceNames.isName(name, target.table().name()))
                            || isQualified(owner, words.getLast(), target)
                    : isQualified(owner, words.getLast(), target));
        }
        rules.add(target -> target.primary()
                && (ReferenceNames.namesPerson(column, target.table().name())
                        || ((marked || !ReferenceNames.suggestsQuantity(column))
                                && ReferenceNames.isShortName(
                                        stem.getLast(), target.table().name()))));
        for (Predicate<Target> rule : rules) {
            List<Target> found = matching(rule);
            List<Target> near = found.stream()
                    .filter(target -> target.table().schema().equals(own.schema()))
                    .toList();
            if (!found.isEmpty()) {
                return near.isEmpty() ? found : near;
            }
        }
        return List.of();
    }

    private static boolean isQualified(List<String> table, String column, Target target) {
        return !table.isEmpty()
                && target.column().equalsIgnoreCase(column)
                && (ReferenceNames.isName(table, target.table().name())
                        || (table.size() == 1
                                && ReferenceNames.isShortName(
                                        table.getFirst(), target.table().name())));
    }

    private List<Target> matching(Predicate<Target> rule) {
        return all.stream().filter(rule).toList();
    }
}
