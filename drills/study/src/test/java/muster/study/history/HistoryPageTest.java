package muster.study.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.StateFolder;
import muster.engine.report.Report;
import muster.pages.Dom;
import muster.pages.Pages;
import muster.pages.Runs;
import muster.study.exam.ExamRecord;
import muster.study.exam.ExamTask;
import muster.study.exam.Grade;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

class HistoryPageTest {

    @TempDir
    private Path folder;

    private static String text(Document page, String id) {
        return Dom.all(page, "section").stream()
                .filter(section -> section.getAttribute("id").equals(id))
                .findFirst()
                .orElseThrow()
                .getTextContent();
    }

    private static void requireSelfContained(Document page) {
        assertThat(Dom.all(page, "script")).isEmpty();
        assertThat(Dom.all(page, "link")).isEmpty();
        assertThat(Dom.all(page, "img")).isEmpty();
        for (Element element : Dom.all(page, "*")) {
            assertThat(element.hasAttribute("src")).isFalse();
            assertThat(element.getAttribute("href")).matches("|#drill-\\d+|runs/[^:]*");
        }
        assertThat(Dom.all(page, "style").getFirst().getTextContent())
                .doesNotContain("url(")
                .doesNotContain("@import");
        assertThat(Dom.all(page, "*").stream()
                        .map(element -> element.getAttribute("id"))
                        .filter(id -> !id.isEmpty()))
                .doesNotHaveDuplicates();
    }

    @Test
    void regression_isInTheHeadlineAndHasItsTest() {
        List<PastRun> runs = new ArrayList<>(PastRuns.runs(1000, 1100, 1050, 1020, 1500, 1600, 1550));
        runs.add(PastRuns.run("postgres-failover", "home", 0, 3000));
        RunHistory history = PastRuns.history(runs);
        Document page = Dom.parse(HistoryPage.of(history.withBudget(new ErrorBudget(99.9, 30))));
        requireSelfContained(page);
        assertThat(Dom.all(page, "h1").getFirst().getTextContent())
                .isEqualTo("2 of 2 drills hold. 1 figure got worse.");
        assertThat(text(page, "latest")).contains("regression: write outage", "not enough runs (1 of 6)");
        assertThat(text(page, "drill-1"))
                .contains("Regression: 3 newest against 4 earlier runs, Mann-Whitney U = 12 of 12, p = 0.029.")
                .contains("1.55 s ± 0.005 s", "of the budget");
        assertThat(text(page, "budget")).contains("99.9% over 30 days allows 43.2 min without writes");
        assertThat(Dom.all(page, "svg")).hasSize(1);
        assertThat(Dom.all(page, "a").stream().map(link -> link.getAttribute("href")))
                .contains("runs/etcd-leader-kill/2026-11-07T08-30-00Z/report.html")
                .noneMatch(href -> href.endsWith("runbook.md"));
    }

    @Test
    void earlierRuns_areCollapsedNotOmitted() {
        long[] outages = new long[60];
        Arrays.setAll(outages, run -> 1000 + 37L * run % 100);
        Document page = Dom.parse(HistoryPage.of(PastRuns.history(PastRuns.runs(outages))));
        assertThat(Dom.all(page, "summary"))
                .singleElement()
                .satisfies(summary -> assertThat(summary.getTextContent()).isEqualTo("52 earlier runs"));
        assertThat(Dom.all(page, "a").stream()
                        .filter(link -> link.getAttribute("href").endsWith("report.html")))
                .hasSize(60);
    }

    private RunFolder write(StateFolder state, String run, Report report) throws IOException {
        RunFolder written = state.begin(run);
        Files.writeString(written.journal(), "");
        Pages.write(report, written);
        return written;
    }

    @Test
    void unreadableRuns_areListedWithTheReason() throws IOException {
        StateFolder state = new StateFolder(folder);
        write(state, "etcd-leader-kill/1", Runs.leaderKill());
        state.markLatest(new RunFolder(state.runs().resolve("etcd-leader-kill/1")));
        Files.delete(write(state, "etcd-leader-kill/2", Runs.leaderKill()).report("json"));
        Files.writeString(write(state, "etcd-leader-kill/3", Runs.leaderKill()).report("json"), "{\"schema\":\"x\"}");
        Files.writeString(write(state, "etcd-leader-kill/4", Runs.leaderKill()).report("json"), "{");
        state.begin("etcd-leader-kill/5");
        Files.createDirectories(state.exams());
        Files.writeString(state.exams().resolve("1.json"), "[]");

        RunHistory history = HistoryFiles.read(state, PastRuns.NOW);

        assertThat(history.runs()).isEqualTo(1);
        assertThat(history.unreadable())
                .containsExactly(
                        new UnreadableRun(
                                "etcd-leader-kill/2", "no report was written", "muster report etcd-leader-kill/2"),
                        new UnreadableRun(
                                "etcd-leader-kill/3",
                                "report.json: Findings.exit is missing",
                                "muster report etcd-leader-kill/3"),
                        new UnreadableRun(
                                "etcd-leader-kill/4",
                                "report.json: invalid JSON at line 1, column 2",
                                "muster report etcd-leader-kill/4"),
                        new UnreadableRun(
                                "etcd-leader-kill/5",
                                "it has neither a journal nor a report",
                                "restore the folder from a copy, or delete it"),
                        new UnreadableRun(
                                "exams/1.json",
                                "ExamRecord is not an object",
                                "restore the file from a copy, or delete it"));
        assertThat(text(Dom.parse(HistoryPage.of(history)), "unreadable"))
                .contains("etcd-leader-kill/4: report.json: invalid JSON at line 1, column 2. Next: muster report");
    }

    @Test
    void allKindsOfRuns_areShownWithTheirResult() throws IOException {
        StateFolder state = new StateFolder(folder);
        List<Report> reports = Runs.all();
        for (Report report : reports) {
            write(state, "drill/%02d".formatted(reports.indexOf(report)), report);
        }
        RunHistory history = HistoryFiles.read(state, PastRuns.NOW);
        assertThat(history.runs()).isEqualTo(reports.size());
        Path page = HistoryPage.write(history, state);
        Document read = Dom.parse(Files.readString(page));
        requireSelfContained(read);
        assertThat(read.getDocumentElement().getTextContent())
                .contains("a fault is still open", "interrupted and recovered", "<script>alert(1)</script>");
        for (Element link : Dom.all(read, "a")) {
            String href = link.getAttribute("href");
            assertThat(href.startsWith("#") || Files.exists(folder.resolve(href)))
                    .as(href)
                    .isTrue();
        }
    }

    @Test
    void exams_areShownByTask() {
        ExamRecord exam = new ExamRecord(
                ExamRecord.SCHEMA,
                PastRuns.FIRST,
                1,
                List.of(
                        new Grade(ExamTask.KILL_MEMBER, true, "m2 died.", "a/1"),
                        new Grade(ExamTask.RECOVER, false, "2 writes are missing.", "b/1")),
                null,
                null,
                null);
        RunHistory history = RunHistory.of(PastRuns.NOW, List.of(), List.of(exam), List.of());
        assertThat(text(Dom.parse(HistoryPage.of(history)), "exams"))
                .contains("✓ passed", "m2 died.", "✕ failed", "2 writes are missing.");
    }
}
