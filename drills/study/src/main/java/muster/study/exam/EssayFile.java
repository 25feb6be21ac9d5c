package muster.study.exam;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.check.Quantities;
import muster.engine.report.JudgedRun;
import muster.engine.workload.VariantComparison;
import muster.pages.MarkdownPage;
import muster.pages.markup.EditedPage;
import muster.pages.markup.PageFile;
import muster.pages.markup.Template;
import muster.pages.markup.WordCount;
import muster.pages.view.PageTable;
import muster.study.comparison.ComparisonView;
import muster.study.comparison.StoreComparison;

/**
 * A Markdown file with an exercise and the writer's own figures, in which the writer puts the answer.
 *
 * @param path the file
 */
public record EssayFile(Path path) {

    private static final Template TEMPLATE = Template.markdown("/muster/study/essay.md.mustache");
    private static final Pattern ANSWER = Pattern.compile("(?im)^#+ *answer[ \t#:]*$");

    private static final int MOST_RUNS = 5;
    private static final String RETRIES = "postgres-retry-idempotency";

    private record Page(String title, String task, PageTable figures, List<String> unknown, List<String> variants) {}

    /**
     * Creates the file.
     *
     * @param runs what the writer has measured
     * @throws IOException if it cannot be written
     */
    public static void create(Path path, Exercise exercise, List<JudgedRun> runs) throws IOException {
        PageFile.put(
                path,
                TEMPLATE.fill(
                        new Page(
                                exercise.title(),
                                exercise.task(),
                                ComparisonView.overview(StoreComparison.of("postgres", "etcd", runs)),
                                exercise.equals(Essays.EXACTLY_ONCE) ? unknownOutcomes(runs) : List.of(),
                                variants(exercise, runs)),
                        MarkdownPage.HELPERS));
    }

    /** Describes the variants in the newest decided run of each drill that has some. */
    private static List<String> variants(Exercise exercise, List<JudgedRun> runs) {
        Map<String, String> newest = new TreeMap<>();
        runs.stream()
                .filter(run -> run.findings().exit() == 0)
                .sorted(Comparator.comparing(run -> run.findings().facts().started()))
                .forEach(run -> Stream.ofNullable(run.findings().variants())
                        .forEach(variants -> newest.put(
                                run.findings().facts().drill(),
                                "%s: %s".formatted(run.run(), VariantComparison.sentences(variants.results())))));
        if (exercise.equals(Essays.EXACTLY_ONCE)) {
            newest.putIfAbsent(
                    RETRIES, "To measure at most once, at least once and effectively once: muster run " + RETRIES);
        }
        return List.copyOf(newest.values());
    }

    /** A write whose client got no answer, and that the store applied or not, is the evidence against exactly-once delivery. */
    private static List<String> unknownOutcomes(List<JudgedRun> runs) {
        List<String> found = runs.stream()
                .filter(run -> run.findings().writeCounts().readBack()
                        && run.findings().writeCounts().unknown() > 0)
                .sorted(Comparator.comparingLong(
                                (JudgedRun run) -> run.findings().writeCounts().unknownApplied())
                        .reversed())
                .limit(MOST_RUNS)
                .map(run -> "%s: %s had an unknown outcome; the store had applied %d of them."
                        .formatted(
                                run.run(),
                                Quantities.count(run.findings().writeCounts().unknown(), "write"),
                                run.findings().writeCounts().unknownApplied()))
                .toList();
        return found.isEmpty()
                ? List.of(
                        "No run of yours has a write with an unknown outcome. This one makes some: muster run postgres-sync-standby-lost")
                : found;
    }

    /** Returns the exercise whose title the file has as a heading; empty if it has none, or does not exist. */
    public Optional<Exercise> exercise() throws IOException {
        return EditedPage.find(path).stream()
                .flatMap(page -> page.body().lines())
                .filter(line -> line.startsWith("#"))
                .flatMap(heading -> Essays.ALL.stream().filter(essay -> heading.contains(essay.title())))
                .findFirst();
    }

    /** Returns the number of words of the answer, without the task and the figures. */
    public long words() {
        try {
            String text = EditedPage.read(path).body();
            Matcher answer = ANSWER.matcher(text);
            return WordCount.of(answer.find() ? text.substring(answer.end()) : text);

        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
