package muster.pages.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import muster.engine.drill.Drill;
import muster.engine.drill.Runbook;
import muster.engine.drill.RunbookDecision;
import muster.engine.drill.RunbookStep;
import muster.engine.drill.RunbookStep.Where;
import muster.engine.report.SampleEvidence;
import muster.pages.markup.MarkedText;
import muster.pages.runbook.RunbookCheck.Problem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plants each mistake in a page, and looks for its line. */
class RunbookCheckTest {

    private static final RunbookRecording RECORDING = new RunbookRecording(
            SiteKind.lab,
            "2026-12-20",
            "etcd 3.4.23",
            "Writes paused.",
            List.of(new RunbookRecording.Figure("Write outage", "1.3 s")),
            List.of(new RunbookRecording.Output("first", "etcdctl alarm list", "In the lab:", "alarm:NOSPACE")));

    private static final String PAGE = page("Writes hang.");

    private final RunbookCheck check = new RunbookCheck(_ -> Optional.of(PAGE), LocalDate.parse("2027-03-19"));

    private static String page(String pager) {
        Drill sample = SampleEvidence.drill();
        Runbook runbook = new Runbook(
                pager,
                List.of(
                        new RunbookStep("Read the alarms.", Where.ANY, "etcdctl alarm list", false, ""),
                        new RunbookStep("Read the log.", Where.MEMBER, "{etcd-log}", false, "Look for errors.")),
                List.of(new RunbookDecision("No leader.", "A | B", "Go to `etcd-quorum-loss`.")),
                List.of(new RunbookStep("Start it.", Where.MEMBER, "{etcd-start}", true, "")),
                List.of(new RunbookStep("Ask.", Where.ANY, "etcdctl endpoint health", false, "")),
                "");
        return RunbookFile.of(
                new Drill(
                        "etcd-leader-kill",
                        sample.title(),
                        sample.believes(),
                        sample.teaches(),
                        sample.store(),
                        sample.load(),
                        sample.timeline(),
                        sample.expect(),
                        runbook),
                SiteKind.k3s,
                RECORDING);
    }

    @Test
    void page_hasCommandsOfItsSiteAndRecordedOutputs() {
        assertThat(PAGE)
                .contains(
                        "```sh\n# on the affected server\njournalctl -u k3s",
                        "# changes the cluster; on $MEMBER\n( set -e\nonly_on ${MEMBER:?}\n",
                        "systemctl start --no-block k3s\n)",
                        "```text\nalarm:NOSPACE\n```",
                        "| No leader. | A \\| B | Go to [etcd-quorum-loss](etcd-quorum-loss.md). |",
                        "Expires: 2027-03-20")
                .doesNotContain("{etcd");
        assertThat(check.problems(PAGE)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "<!-- runbook:; <!-- page:; foreign; 1",
                "## Decide; ## Chat; missing-part; 14",
                "etcdctl alarm list; etcdctl alarm lst; unknown-command; -1",
                "etcdctl alarm list; etcdtcl alarm list; unknown-command; -1",
                "systemctl start --no-block; systemctl strat --no-block; unknown-command; -1",
                "journalctl -u k3s; {etcd-logs} -u k3s; unknown-command; -1",
                "<!-- end of notes -->; <!-- end -->; open-notes; -1",
                "Expires: 2027-03-20; Expires: 2027-03-19; expired; 4"
            })
    void plantedMistake_isFoundWithItsLine(String good, String bad, String kind, int line) {
        String broken =
                PAGE.replaceFirst(java.util.regex.Pattern.quote(good), java.util.regex.Matcher.quoteReplacement(bad));
        assertThat(broken).isNotEqualTo(PAGE);
        List<Problem> problems = check.problems(broken);
        assertThat(problems).extracting(Problem::kind).contains(kind).allMatch(kind::equals);
        List<String> lines = broken.lines().toList();
        if (line < 0) {
            assertThat(lines.get(problems.getFirst().line() - 1)).containsAnyOf(bad, "<!-- notes: ");
        } else if (!kind.equals("missing-part")) {
            assertThat(problems.getFirst().line()).isEqualTo(line);
        }
    }

    @Test
    void changedDrill_makesThePageStale() {
        assertThat(check.problems(page("Something else.")))
                .extracting(Problem::kind, Problem::line)
                .containsExactly(org.assertj.core.groups.Tuple.tuple("stale", 1));
        assertThat(new RunbookCheck(_ -> Optional.empty(), LocalDate.EPOCH).problems(PAGE))
                .extracting(Problem::kind)
                .containsExactly("stale");
    }

    @Test
    void notes_surviveRegeneration() {
        String noted = PAGE.replace("<!-- notes: decide -->\n", "<!-- notes: decide -->\nCall $1 first.\n");
        String fresh = page("Something else.");
        assertThat(MarkedText.NOTES.keep(noted, fresh))
                .contains("<!-- notes: decide -->\nCall $1 first.\n<!-- end of notes -->", "Something else.");
        assertThat(MarkedText.NOTES.replace(MarkedText.NOTES.keep(noted, fresh), _ -> ""))
                .isEqualTo(fresh);
        assertThat(check.problems(noted)).isEmpty();
        // The new page lacks the section.
        assertThat(MarkedText.NOTES.keep(noted.replace("notes: decide", "notes: old"), fresh))
                .startsWith(fresh)
                .contains("<!-- notes: old -->\nCall $1 first.\n");
    }

    @Test
    void commands_areParsedFromThePage() {
        assertThat(PageCommand.of(PAGE))
                .filteredOn(command -> command.section().equals("Mitigate"))
                .singleElement()
                .satisfies(command -> {
                    assertThat(command.changes()).isTrue();
                    assertThat(command.where()).isEqualTo(Where.MEMBER);
                    assertThat(PAGE.lines().skip(command.line() - 1L))
                            .startsWith(command.text().lines().toArray(String[]::new));
                });
        assertThat(PageCommand.of(PAGE).getFirst().isSetup()).isTrue();
    }
}
