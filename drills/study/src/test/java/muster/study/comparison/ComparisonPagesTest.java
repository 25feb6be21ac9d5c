package muster.study.comparison;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import muster.engine.report.Findings;
import muster.engine.report.JudgedRun;
import muster.engine.report.MeasuredThroughput;
import muster.engine.report.SampleEvidence;
import muster.pages.Dom;
import muster.pages.error.PageError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;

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
        String link = "file://%s/runs/%s/report.html".formatted(state, RUN);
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
                        "[at least 450 writes/s with 32 clients](file://" + state + "/runs/throughput/1/report.html)",
                        "s](file://" + state + "/runs/observe/1/report.html)");
        assertThat(Files.readString(pages.get(2)))
                .contains(
                        "<a href=\"file://" + state + "/runs/throughput/1/report.html\">at least 450 writes/s",
                        "<a href=\"file://" + state + "/runs/observe/1/report.html\">median ");
    }

    @Test
    void conclusion_survivesAndIsShownAsText(@TempDir Path state) throws Exception {
        StoreComparison empty = StoreComparison.of("postgres", "etcd", List.of());
        Path markdown = ComparisonPages.write(empty, state, state).get(1);
        String marker = "<!-- notes: conclusion -->\n";
        Files.writeString(markdown, Files.readString(markdown).replace(marker, marker + "I pay $1 for *Raft*. <b>\n"));

        List<Path> pages = ComparisonPages.write(measured(), state, state);

        assertThat(markdown).content().contains("1.05 s").containsOnlyOnce("I pay $1 for *Raft*. <b>\n");
        assertThat(pages.getLast()).content().contains("I pay $1 for <em>Raft</em>. &lt;b&gt;");
    }

    @Test
    void conclusion_survivesAWindowsEditorAndALostMarker(@TempDir Path state) throws Exception {
        Path markdown = ComparisonPages.write(measured(), state, state).get(1);
        String saved = "\uFEFF"
                + Files.readString(markdown)
                        .replace("<!-- end of notes", "Raft für alle.\n<!-- end of notes")
                        .replace("\n", "\r\n");
        Files.writeString(markdown, saved);
        ComparisonPages.write(measured(), state, state);
        assertThat(Files.readString(markdown)).isEqualTo(saved);

        String damaged = saved.replace("<!-- end of notes -->", "");
        Files.writeString(markdown, damaged);
        assertThatThrownBy(() -> ComparisonPages.write(measured(), state, state))
                .satisfies(error(PageError.STRAY_MARKER));
        assertThat(Files.readString(markdown)).isEqualTo(damaged);
    }

    @Test
    void picture_showsBothStoresOnOneAxis(@TempDir Path state) throws Exception {
        List<Path> pages = ComparisonPages.write(measured(), state, state);

        String svg = Files.readString(state.resolve("comparison.svg"));
        assertThat(Dom.all(Dom.parse(svg), "text"))
                .extracting(Element::getTextContent)
                .containsSequence("The leader is killed", "PostgreSQL", "not measured", "etcd", "1.05 s")
                .containsOnlyOnce("0 s");
        assertThat(pages.get(1))
                .content()
                .contains("base64," + Base64.getEncoder().encodeToString(svg.getBytes(StandardCharsets.UTF_8)));
        assertThat(pages.get(2)).content().contains(svg);
    }

    private static StoreComparison measured() {
        return StoreComparison.of(
                "postgres",
                "etcd",
                List.of(new JudgedRun(RUN, SampleEvidence.report().findings())));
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
