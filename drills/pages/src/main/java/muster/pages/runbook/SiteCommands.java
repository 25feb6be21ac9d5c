package muster.pages.runbook;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The shell text behind the names in braces, for one kind of site.
 *
 * <p>It stands in the text files beside this class. A line {@code == NAME [SITE...]} begins an entry, which may use other names. Without a site
 * it is for all; {@code pods} is PostgreSQL on K3s. An entry {@code == define WORD,...} goes into the first block of each page that uses one of
 * these variables or functions. A first line {@code #: EFFECT} says that a command does less than change the cluster. Lines that begin with
 * {@code =#} are comments.
 */
final class SiteCommands {

    private static final String DEFINE = "define ";

    private static final String EFFECT = "#: ";

    private static final Pattern NAME = Pattern.compile("(?<!\\$)\\{([a-z0-9]+(?:-[a-z0-9]+)*)}");

    private static final List<Section> SECTIONS = Stream.of(
                    "definitions.txt", "etcd.txt", "postgres.txt", "postgres-restore.txt")
            .flatMap(file -> sections(file).stream())
            .toList();

    private final Map<String, String> texts = new LinkedHashMap<>();

    private record Section(String name, List<String> sites, String text) {}

    /** @param sites the names of the site, from the most general one to the most specific, whose entries win */
    SiteCommands(List<String> sites) {
        for (Section section : SECTIONS) {
            if (section.sites().isEmpty() || section.sites().stream().anyMatch(sites::contains)) {
                texts.put(section.name(), section.text());
            }
        }
    }

    /**
     * Replaces the names in braces. Other text in braces stays, such as that of a shell.
     *
     * @param own the names whose text depends on the page
     */
    String fill(String text, Map<String, String> own) {
        List<String> lines = new ArrayList<>();
        for (String line : text.lines().toList()) {
            String indent =
                    line.substring(0, line.length() - line.stripLeading().length());
            String filled = NAME.matcher(line)
                    .replaceAll(name -> Matcher.quoteReplacement(
                            expand(name.group(1), own).orElse(name.group()).replace("\n", "\n" + indent)));
            if (!filled.isBlank() || line.isBlank()) {
                lines.add(filled);
            }
        }
        return String.join("\n", lines);
    }

    private Optional<String> expand(String name, Map<String, String> own) {
        return Optional.ofNullable(own.get(name))
                .or(() -> Optional.ofNullable(texts.get(name))
                        .map(text -> fill(text.replaceFirst("^" + EFFECT + ".*\n", ""), own)));
    }

    /** Returns the effect of a command that is one name in braces; empty if its entry declares none. */
    Optional<String> effect(String command) {
        Matcher name = NAME.matcher(command.strip());
        return Optional.ofNullable(name.matches() ? texts.get(name.group(1)) : null)
                .filter(text -> text.startsWith(EFFECT))
                .map(text -> text.substring(EFFECT.length(), text.indexOf('\n')));
    }

    /** Returns the definitions of the variables and functions that these commands use, and of those that the definitions use. */
    String definitions(String commands, Map<String, String> own) {
        Set<String> needed = new HashSet<>();
        StringBuilder used = new StringBuilder(commands);
        int known = -1;
        while (known < needed.size()) {
            known = needed.size();
            texts.forEach((name, text) -> {
                if (name.startsWith(DEFINE) && !needed.contains(name) && uses(used, name)) {
                    needed.add(name);
                    used.append('\n').append(fill(text, own));
                }
            });
        }
        return texts.entrySet().stream()
                .filter(entry ->
                        needed.contains(entry.getKey()) || (entry.getKey().equals("rest") && !needed.isEmpty()))
                .map(entry -> fill(entry.getValue(), own))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("\n"));
    }

    private static boolean uses(CharSequence commands, String definition) {
        String words = definition.substring(DEFINE.length()).replace(',', '|').replace("$", "\\$\\{?");
        return Pattern.compile("(?:^|\\W|(?=\\$))(?:%s)\\b".formatted(words))
                .matcher(commands)
                .find();
    }

    private static List<Section> sections(String file) {
        List<Section> sections = new ArrayList<>();
        String all = read(file).replaceAll("(?m)^=#.*\n", "");
        for (String part :
                Pattern.compile("(?m)^== ").splitAsStream(all).skip(1).toList()) {
            int end = part.indexOf('\n');
            List<String> words = List.of(part.substring(0, end).split(" ", -1));
            int length = part.startsWith(DEFINE) ? 2 : 1;
            sections.add(new Section(
                    String.join(" ", words.subList(0, length)),
                    words.subList(length, words.size()),
                    part.substring(end + 1).stripTrailing()));
        }
        return sections;
    }

    private static String read(String file) {
        try (InputStream stream = Objects.requireNonNull(SiteCommands.class.getResourceAsStream(file), file)) {
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
