package muster.study.progress;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import muster.pages.decision.AdrFile;
import muster.pages.markup.EditedPage;
import muster.pages.markup.MarkedText;
import muster.pages.markup.WordCount;
import muster.pages.runbook.RunbookFile;

/**
 * The pages of a person that count for the study plan, by the names of their files.
 *
 * @param runbooks the runbook pages, by their drill
 * @param decisions the decision records from runs that a person has accepted
 * @param logs the weekly logs
 * @param comparisons the comparisons that have a conclusion
 * @param patterns the longest note on each of the plan's patterns, by the pattern's name
 */
public record StudyPages(
        Map<String, String> runbooks,
        List<Written> decisions,
        List<Written> logs,
        List<Written> comparisons,
        List<Written> patterns) {

    private static final int DEPTH = 4;

    private static final Set<String> NOT_ACCEPTED = Set.of("proposed", "rejected");

    /** A page, and the number of the person's own words in it. */
    public record Written(String name, long words) {}

    public StudyPages {
        runbooks = Map.copyOf(runbooks);
        decisions = List.copyOf(decisions);
        logs = List.copyOf(logs);
        comparisons = List.copyOf(comparisons);
        patterns = List.copyOf(patterns);
    }

    /**
     * Reads the Markdown files in some folders and in the folders below.
     *
     * @param folders the folders; one that does not exist has no pages
     * @param notCounted receives a sentence for each page of Muster that cannot be understood
     * @throws IOException if a file cannot be read
     */
    public static StudyPages in(List<Path> folders, Consumer<String> notCounted) throws IOException {
        Map<String, String> runbooks = new HashMap<>();
        List<Written> comparisons = new ArrayList<>();
        Map<String, Long> patterns = new HashMap<>();
        List<Written> decisions = new ArrayList<>();
        List<Written> logs = new ArrayList<>();
        for (Path file : files(folders)) {
            String name = String.valueOf(file.getFileName());
            if (Files.size(file) > EditedPage.MOST_BYTES) {
                notCounted.accept("%s is not counted: it is larger than any page".formatted(file));
                continue;
            }
            EditedPage page = EditedPage.read(file);
            AdrFile record = new AdrFile(page);
            Optional<RunbookFile.Stamp> stamp = RunbookFile.Stamp.of(page.text());
            long words = WordCount.ofProse(MarkedText.GENERATED.without(page.body()));
            patterns.merge(patternName(name), words, Math::max);
            if (stamp.isPresent()) {
                if (!RunbookFile.isPointer(page.text())) {
                    runbooks.put(stamp.get().drill(), name);
                }
            } else if (MarkedText.NOTES.in(page.text()).keySet().stream()
                    .anyMatch(marker -> marker.contains("notes: conclusion"))) {
                comparisons.add(new Written(
                        name,
                        WordCount.ofProse(String.join(
                                "\n", MarkedText.NOTES.in(page.text()).values()))));
            } else if (record.isFromRuns() && page.frontMatter().get("week").isPresent()) {
                logs.add(new Written(name, words));
            } else if (record.damage().isPresent()) {
                notCounted.accept(
                        "%s is not counted: %s".formatted(file, record.damage().get()));
            } else if (record.isFromRuns() && !NOT_ACCEPTED.contains(record.status())) {
                decisions.add(new Written(name, words));
            }
        }
        return new StudyPages(
                runbooks,
                decisions,
                logs,
                comparisons,
                StudyPattern.ids().stream()
                        .filter(patterns::containsKey)
                        .map(id -> new Written(id, patterns.getOrDefault(id, 0L)))
                        .toList());
    }

    /** In Obsidian, the name of a file is the title of its note, such as "CAP and PACELC.md". */
    private static String patternName(String file) {
        return file.substring(0, file.length() - ".md".length())
                .strip()
                .toLowerCase(Locale.ROOT)
                .replaceAll("[ _-]+", "-");
    }

    private static List<Path> files(List<Path> folders) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path folder : folders) {
            if (Files.isDirectory(folder)) {
                try (Stream<Path> all = Files.walk(folder, DEPTH)) {
                    files.addAll(all.filter(file -> file.toString().endsWith(".md") && Files.isRegularFile(file))
                            .toList());
                }
            }
        }
        return files.stream().distinct().sorted().toList();
    }
}
