package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

/** Every command that an error, a help text, a page or a document tells the user to type exists, with its options. */
class NamedCommandsTest {

    /** A command ends where the sentence or the text continues. Two spaces begin its explanation in a help text. */
    private static final Pattern COMMAND = Pattern.compile(
            "(?:(?<=(?<!\\\\)[\"`(])|(?<=: )|(?<=  )|(?<=\\./)|(?<=then ))muster((?: [^\\s\"`;|&)\\\\]+)+)");

    private static final CommandSpec ROOT =
            Commands.of(CommandsTest.context("completion")).getCommandSpec();

    @Test
    void namedCommands_exist() throws IOException {
        List<String> named = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of(".."))) {
            for (Path file : files.filter(NamedCommandsTest::isReadByUsers).toList()) {
                COMMAND.matcher(Files.readString(file)).results().forEach(found -> named.add(found.group(1)));
            }
        }

        assertThat(named).hasSizeGreaterThan(500);
        assertThat(named.stream().flatMap(line -> mistake(line).stream()).distinct())
                .isEmpty();
    }

    @Test
    void unknownWords_areFound() {
        assertThat(mistake("lab up --etcd=5 --timers %s")).isEmpty();
        assertThat(mistake("lab start")).isPresent();
        assertThat(mistake("run DRILL --force")).isPresent();
    }

    private static boolean isReadByUsers(Path file) {
        String path = file.toString();
        return Files.isRegularFile(file)
                && !path.matches(".*/(target|src/test|\\.git)/.*")
                && path.matches(".*\\.(java|md|yaml|mustache|html)");
    }

    private static Optional<String> mistake(String line) {
        CommandSpec command = ROOT;
        boolean subcommandMayFollow = true;
        for (String typed : line.strip().replaceFirst("^help\\b", "--help").split(" ", -1)) {
            String word = typed.replaceAll("[=.,:}<'].*", "");
            if (word.equals("--") || (command.equals(ROOT) && word.startsWith("%"))) {
                break;
            }
            boolean needsSubcommand = subcommandMayFollow
                    && !command.subcommands().isEmpty()
                    && command.positionalParameters().isEmpty();
            if (subcommandMayFollow && command.subcommands().containsKey(word)) {
                command = command.subcommands().get(word).getCommandSpec();
            } else if (word.matches("--[a-z][a-z0-9-]*")
                    ? command.findOption(word) == null
                    : needsSubcommand && word.matches("[a-z]+")) {
                return Optional.of("%s in: muster %s".formatted(word, line.strip()));
            } else {
                subcommandMayFollow = false;
            }
            if (typed.matches(".*[.,:}]")) {
                break;
            }
        }
        return Optional.empty();
    }

    @Test
    void linksOfDocuments_leadToFilesAndHeadings_alsoInAnInstallation() throws IOException {
        Pattern link = Pattern.compile("\\]\\((?![a-z]+:)([^)#\\s]*)(?:#([^)\\s]*))?\\)");
        List<String> broken = new ArrayList<>();
        int links = 0;
        try (Stream<Path> files = Files.walk(Path.of(".."))) {
            for (Path page : files.filter(
                            file -> isReadByUsers(file) && file.toString().matches("(?!.*/src/).*\\.md"))
                    .toList()) {
                for (MatchResult found :
                        link.matcher(Files.readString(page)).results().toList()) {
                    links++;
                    Path target = found.group(1).isEmpty() ? page : page.resolveSibling(found.group(1));
                    if (!Files.exists(target)
                            || (installed(page) && !installed(target))
                            || (found.group(2) != null && !anchors(target).contains(found.group(2)))) {
                        broken.add(page + ": " + found.group());
                    }
                }
            }
        }

        assertThat(links).isGreaterThan(150);
        assertThat(broken).isEmpty();
    }

    /** Returns the anchors that GitHub gives the headings of a page. */
    private static List<String> anchors(Path page) throws IOException {
        return Files.readAllLines(page).stream()
                .filter(line -> line.matches("#+ .*"))
                .map(line -> line.replaceFirst("#+ ", "")
                        .toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\p{L}\\p{N} _-]", "")
                        .replace(' ', '-'))
                .toList();
    }

    /** True if a package has this file, or some of this folder. */
    private static boolean installed(Path path) throws IOException {
        Path file = Path.of("..").relativize(path.normalize());
        return Files.readAllLines(Path.of("launcher/installed-files.txt")).stream()
                .anyMatch(pattern -> Path.of(pattern).startsWith(file)
                        || file.getFileSystem()
                                .getPathMatcher("glob:" + pattern + "{,/**}")
                                .matches(file));
    }
}
