package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.drill.DecisionOption;
import muster.engine.drill.DrillDecision;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.StateFolder;
import muster.engine.report.Figure;
import muster.engine.report.JudgedRun;
import muster.engine.report.RunFigures;
import muster.engine.workload.VariantComparison;
import muster.engine.workload.VariantResult;
import muster.pages.ReportFile;
import muster.pages.decision.AdrFolder;
import muster.pages.decision.DecisionBasis;
import muster.pages.decision.DecisionTerms;
import muster.study.comparison.Scenario;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Takes the recorded runs, and those that other stages left in {@code MUSTER_TEST_RUNS}, through every page, and their reports through a browser. */
@Tag("pages")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class EveryRunTest {
    @TempDir
    private static Path all;

    @BeforeAll
    static void collect() throws Exception {
        RecordedState.addBusyRuns(all);
        RecordedState.addProgramRuns(all);
        for (String stage : List.of("catalog", "catalog-k3s", "cluster")) {
            Path more = Path.of(System.getenv().getOrDefault("MUSTER_TEST_RUNS", ""), stage);
            if (Files.isDirectory(more)) {
                RecordedState.copy(more, all.resolve("runs"));
            } else {
                System.out.println(
                        "untested: the pages of the drills of the stage %s: it has made no runs".formatted(stage));
            }
        }
        assertThat(Typed.muster(all, Map.of(), "runs").err()).doesNotContain("keeps its earlier report");
    }

    static Stream<Named<JudgedRun>> runs() {
        return ReportFile.all(new StateFolder(all)).stream().map(run -> Named.of(run.run(), run));
    }

    static Stream<Named<JudgedRun>> outages() {
        return runs().filter(run -> !run.getPayload().findings().ofClientProgram()
                && new RunFigures(run.getPayload().findings()).complete()
                && run.getPayload().findings().outage() != null);
    }

    @ParameterizedTest
    @MethodSource("outages")
    void everyPage_hasTheSameFigureAndVerdict(JudgedRun run, @TempDir Path state) throws Exception {
        RunFolder folder = new RunFolder(state.resolve("runs").resolve(run.run()));
        RecordedState.copy(all.resolve("runs").resolve(run.run()), folder.path());
        Map<String, String> pages = new TreeMap<>();
        pages.put("terminal", Typed.muster(state, Map.of(), "runs", "show").out());
        Typed.muster(state, Map.of(), "history");
        Typed shared = Typed.muster(
                state, Map.of(), "share", "--out", state.resolve("shared.html").toString());
        assertThat(shared.exit()).as(shared.err()).isZero();
        for (Path page : List.of(
                folder.report("html"),
                folder.report("md"),
                folder.runbook(),
                folder.decision(),
                state.resolve("history.html"),
                state.resolve("shared.html"))) {
            pages.put(page.getFileName().toString(), Files.readString(page));
        }
        String drill = run.findings().facts().drill();
        if (Stream.of(Scenario.values())
                .anyMatch(each -> each.drill("etcd").equals(drill)
                        || each.drill("postgres").equals(drill))) {
            pages.put(
                    "compare",
                    Typed.muster(state, Map.of(), "compare", "postgres", "etcd").out());
        }
        pages.put("adr", record(run, state));

        Figure own = new RunFigures(run.findings()).storeOutage().orElseThrow();
        String figure = Pattern.quote(own.bounds()) + "(?: ± \\S+ m?s| more| nothing could be written|\\))?";
        pages.forEach((name, page) -> {
            String text = page.replaceAll("\\s+", " ");
            switch (own.verdict()) {
                case BROKEN -> assertThat(text).as(name).containsPattern(figure + " \\(broken");
                case UNDECIDED -> assertThat(text).as(name).containsPattern(figure + " \\(undecided");
                case HOLDS, MEASURED ->
                    assertThat(text)
                            .as(name)
                            .contains(own.bounds())
                            .doesNotContainPattern(figure + " \\((broken|undecided)");
            }
        });
    }

    /** A record needs two options, so this run measures both. */
    private static String record(JudgedRun run, Path folder) throws IOException {
        DrillDecision decision = new DrillDecision(
                "Which?",
                Stream.of("a", "b")
                        .map(name -> new DecisionOption(
                                name, List.of(run.findings().facts().drill()), 0, "", ""))
                        .toList());
        return Files.readString(new AdrFolder(folder, folder)
                .write(
                        DecisionBasis.of(List.of(new DecisionBasis.DecidingRun(run, decision))),
                        DecisionTerms.NONE,
                        null));
    }

    @ParameterizedTest
    @MethodSource("runs")
    void headline_isShort_andEachAnomalyHasItsInstanceRuleAndCode(JudgedRun run) {
        assertThat(run.findings().sentence().split(" ", -1)).hasSizeLessThanOrEqualTo(20);
        assertThat(run.findings().sentence()).doesNotContain(". ");
        VariantComparison variants = run.findings().variants();
        if (variants != null && run.findings().exit() == 0) {
            long anomalies = variants.wrong().stream()
                    .flatMap(result -> Objects.requireNonNull(result.named()).stream())
                    .map(VariantResult.AnomalyCount::name)
                    .distinct()
                    .count();
            assertThat(variants.instances())
                    .hasSizeGreaterThanOrEqualTo((int) anomalies)
                    .noneMatch(instance -> instance.rule().isEmpty());
            assertThat(variants.results().stream()
                            .flatMap(result -> result.code().lines()))
                    .noneMatch(line -> line.contains("...") || line.length() > 76);
        }
    }

    @Test
    void noText_overlaps_isCutOff_orScrollsSideways(@TempDir Path scratch) throws Exception {
        Typed.muster(all, Map.of(), "compare", "postgres", "etcd", "--out", scratch.toString());
        List<Path> pages = Stream.concat(
                        runs().map(run ->
                                all.resolve("runs").resolve(run.getName()).resolve("report.html")),
                        Stream.of(scratch.resolve("comparison.html")))
                .toList();

        assertThat(BrowserLayout.problems(pages, scratch)).isEmpty();
    }

    @Test
    void browser_findsEachKindOfProblem(@TempDir Path scratch) throws Exception {
        Path page = Files.writeString(scratch.resolve("bad.html"), """
                <svg width="99" height="40"><text y="20">one</text><text y="22">two</text><text x="90" y="20">outside</text></svg>
                <pre>%s</pre>""".formatted("wide ".repeat(20)));

        assertThat(String.join("\n", BrowserLayout.problems(List.of(page), scratch)))
                .contains("overlaps: one | two", "cut off: outside", "390 px: scrolls sideways")
                .doesNotContain("1280 px: scrolls");
    }
}
