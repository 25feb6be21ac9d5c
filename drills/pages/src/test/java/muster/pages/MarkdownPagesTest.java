package muster.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import muster.engine.drill.DecisionOption;
import muster.engine.drill.Drill;
import muster.engine.drill.DrillDecision;
import muster.engine.member.StoreKind;
import muster.engine.report.Report;
import muster.pages.markup.Markdown;
import muster.pages.view.Attachments;
import muster.pages.view.ReportView;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MarkdownPagesTest {

    private static final Attachments NOTHING = new Attachments(null, null, null, List.of());

    static Stream<Report> runs() {
        return Runs.all().stream();
    }

    @ParameterizedTest
    @MethodSource("runs")
    void tables_areValidMarkdown(Report report) {
        String page = MarkdownPage.of(ReportView.of(report, NOTHING));
        String html = Markdown.prose(page);
        long rules = page.lines().filter(line -> line.startsWith("|--")).count();
        long tables = html.lines().filter(line -> line.equals("<table>")).count();
        assertThat(tables).isEqualTo(rules).isPositive();
        assertThat(html).doesNotContain("<p>|");
    }

    @Test
    void hostileText_isEscaped() {
        String html = Markdown.prose(MarkdownPage.of(ReportView.of(Runs.hostile(), NOTHING)));
        assertThat(html).doesNotContain("<script").doesNotContain("href=\"javascript");
        assertThat(html).contains("&lt;/text&gt;&lt;script&gt;alert(1)&lt;/script&gt; &amp; &quot;q&quot;");
        // One heading is ours. The runbook's four texts are Markdown by the drill's author and can contain headings.
        assertThat(html.lines().filter(line -> line.startsWith("<h4>"))).hasSize(1 + 4);
    }

    @Test
    void runbook_containsOnlyMeasuredFigures() {
        assertThat(RunbookPage.of(Runs.leaderKill()))
                .contains(
                        "Write outage: 1.05 s ± 0.005 s", "Acknowledged writes lost: 0", "muster run etcd-leader-kill");
        assertThat(RunbookPage.of(Runs.empty()))
                .contains(
                        "Write outage: undecided", "Acknowledged writes lost: not known", "Longest call: not measured");
    }

    @Test
    void runbook_saysHowTheClusterRecovered() {
        assertThat(RunbookPage.of(Runs.leaderKill()))
                .contains("The members elected m3 by themselves: 1 election", "verified as recovered", "start m2");
        assertThat(RunbookPage.of(Runs.unhealed())).contains("NOT recovered");
    }

    @Test
    void decisionRecord_followsTheVerdicts() {
        assertThat(DecisionRecord.of(Runs.leaderKill())).contains("All checks hold", "Good, because each of");
        assertThat(DecisionRecord.of(Runs.lost())).contains("A check is broken", "acknowledged writes were missing");
        assertThat(DecisionRecord.of(Runs.unhealed())).contains("A check is broken", "Not recovered:");
        assertThat(DecisionRecord.of(Runs.interrupted())).contains("This run is undecided");
        assertThat(DecisionRecord.of(Runs.empty()))
                .contains("This run is undecided")
                .doesNotContain("Good, because");
    }

    @Test
    void decisionRecord_hasTheMeasuredOptionAndTheCommandsForTheOthers() {
        Report report = Runs.leaderKill();
        DrillDecision timers = new DrillDecision(
                        "Which timeout for {site}?",
                        List.of(
                                new DecisionOption("1 s", List.of(), 0, "stock", ""),
                                new DecisionOption("5 s", List.of(), 0, "k3s", "")))
                .measuredBy("etcd-leader-kill");
        String record =
                DecisionRecord.of(new Report(with(report.drill(), timers), report.evidence(), report.findings()));

        assertThat(record)
                .contains(
                        "# Which timeout for lab?",
                        "| 1 s | [0](report.html) | [1.05 s ± 0.005 s](report.html) |",
                        "- 5 s: `muster run etcd-leader-kill --timers k3s`")
                .doesNotContain("- 1 s: `");
    }

    private static Drill with(Drill drill, DrillDecision decision) {
        return new Drill(
                drill.name(),
                drill.title(),
                drill.believes(),
                drill.teaches(),
                drill.store(),
                drill.load(),
                drill.timeline(),
                drill.expect(),
                drill.runbook(),
                drill.secondaryStores(),
                decision,
                StoreKind.Needs.ANY);
    }

    @Test
    void runbookOfAnObservation_suggestsObserve() {
        assertThat(RunbookPage.of(Runs.observed())).contains("muster observe").doesNotContain("muster run observe");
    }
}
