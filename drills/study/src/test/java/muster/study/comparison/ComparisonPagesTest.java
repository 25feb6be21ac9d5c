package muster.study.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import muster.engine.report.Findings;
import muster.engine.report.JudgedRun;
import muster.engine.report.MeasuredThroughput;
import muster.engine.report.SampleEvidence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ComparisonPagesTest {

    private static final String RUN = "etcd-leader-kill/2026-11-21T02-03-04Z";

    @Test
    void figures_linkToTheirRuns(@TempDir Path state) throws Exception {
        Findings findings = SampleEvidence.report().findings();
        StoreComparison comparison = StoreComparison.of("postgres", "etcd", List.of(new JudgedRun(RUN, findings)));
        Path folder = state.resolve("comparisons").resolve("postgres-etcd");

        List<Path> pages = ComparisonPages.write(comparison, folder, state.resolve("runs"));

        assertThat(pages)
                .extracting(Path::getFileName)
                .extracting(Path::toString)
                .containsExactly("comparison.json", "comparison.md", "comparison.html");
        String link = "../../runs/%s/report.html".formatted(RUN);
        assertThat(Files.readString(pages.get(1))).contains("](" + link + ")").contains("## The leader is killed");
        assertThat(Files.readString(pages.get(2)))
                .contains("href=\"" + link + "\"")
                .contains("100/1000 ms");
    }

    @Test
    void latencyAndThroughput_linkToTheirOwnRuns(@TempDir Path state) throws Exception {
        StoreComparison comparison = StoreComparison.of(
                "postgres",
                "etcd",
                List.of(
                        new JudgedRun(
                                "throughput/1",
                                SampleEvidence.observation(
                                        "throughput", 0, new MeasuredThroughput(32, 900, 2_000_000_000))),
                        new JudgedRun("observe/1", SampleEvidence.observation("observe", 0, null))));

        List<Path> pages = ComparisonPages.write(comparison, state.resolve("comparison"), state.resolve("runs"));

        assertThat(Files.readString(pages.get(1)))
                .contains(
                        "[at least 450 writes/s](../runs/throughput/1/report.html)",
                        "s](../runs/observe/1/report.html)");
        assertThat(Files.readString(pages.get(2)))
                .contains(
                        "<a href=\"../runs/throughput/1/report.html\">at least 450 writes/s",
                        "<a href=\"../runs/observe/1/report.html\">median ");
    }

    @Test
    void nameOfARunFolder_cannotEndItsLink(@TempDir Path state) throws Exception {
        JudgedRun run =
                new JudgedRun("etcd-leader-kill/a) <b>", SampleEvidence.report().findings());

        List<Path> pages = ComparisonPages.write(
                StoreComparison.of("postgres", "etcd", List.of(run)),
                state.resolve("comparison"),
                state.resolve("runs"));

        assertThat(Files.readString(pages.get(1)))
                .contains("/a%29%20%3Cb%3E/report.html)")
                .doesNotContain("<b>");
    }
}
