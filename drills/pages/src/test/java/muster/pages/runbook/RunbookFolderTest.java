package muster.pages.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import muster.engine.drill.Drill;
import muster.engine.drill.RunbookStep;
import muster.engine.drill.RunbookStep.Where;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each page has the outputs from its own kind of site, or else those from the lab. */
class RunbookFolderTest {

    private static final String DRILL = "etcd-leader-kill";

    private static final String METRICS =
            "curl -s http://127.0.0.1:2381/metrics | grep -E '^etcd_server_(has_leader|is_leader) '";

    @TempDir
    private Path path;

    private static RunbookRecording recording(SiteKind site, List<RunbookRecording.Output> outputs) {
        return new RunbookRecording(site, "2026-12-20", "etcd 3.6.4", "Writes paused.", List.of(), outputs);
    }

    private static RunbookRecording.Output output(String command, String text) {
        return new RunbookRecording.Output("first", command, "While the fault was active:", text);
    }

    private static Drill drill() {
        return RunbookDrills.with(
                "etcd",
                List.of(
                        new RunbookStep("Read the log.", Where.MEMBER, "{etcd-log}", false, ""),
                        new RunbookStep("Read the alarms.", Where.ANY, "etcdctl alarm list", false, "")),
                List.of());
    }

    private String page(SiteKind kind) throws IOException {
        return RunbookFile.of(drill(), kind, new RunbookFolder(path).recording(DRILL, kind));
    }

    @Test
    void page_hasTheRecordingOfItsOwnKindOfSite() throws IOException {
        RunbookFolder folder = new RunbookFolder(path);
        assertThat(folder.recording(DRILL, SiteKind.k3s).exists()).isFalse();
        folder.record(
                DRILL,
                recording(
                        SiteKind.lab,
                        List.of(
                                output("tail -n 5 \"$LAB/m1/log\"", "a log of the lab"),
                                output("etcdctl alarm list", "alarm:NOSPACE"))));
        assertThat(page(SiteKind.k3s))
                .contains("Outputs and figures: lab, etcd 3.6.4", "not from this kind of site", "alarm:NOSPACE")
                .as("another command made it")
                .doesNotContain("a log of the lab");

        folder.record(
                DRILL,
                recording(SiteKind.k3s, List.of(output("journalctl -u k3s -n 50 --no-pager", "from the servers"))));
        assertThat(page(SiteKind.k3s))
                .contains("Outputs and figures: servers with systemd, and K3s's units and paths, etcd 3.6.4")
                .contains("--no-pager\n```\n\n<details><summary>Sample. While the fault was active:</summary>\n\n"
                        + "```text\nfrom the servers\n```\n\n</details>")
                .doesNotContain("not from this kind of site", "alarm:NOSPACE");
        assertThat(page(SiteKind.hosts)).contains("figures: lab,", "not from this kind of site", "alarm:NOSPACE");
        assertThat(page(SiteKind.lab))
                .contains("figures: lab,", "a log of the lab")
                .doesNotContain("not from this kind of site");
    }

    @Test
    void sampleThatMisleads_isLeftOut() {
        String command = "etcdctl endpoint health";
        for (String text :
                List.of("", "http://198.18.1.2:2379 is healthy", "Dec 21 n1 k3s", "Error: unhealthy cluster")) {
            RunbookRecording recording =
                    recording(SiteKind.lab, List.of(new RunbookRecording.Output("verify", command, "After:", text)));
            assertThat(recording.sample(PageBlocks.Part.verify, command, SiteKind.k3s))
                    .as(text)
                    .isEmpty();
        }
    }

    @Test
    void sampleOfAGuardedBlock_belongsToItsCommand() {
        String block = "( set -e\nonly_on ${SERVERS:?}\netcdctl endpoint health\n)";
        RunbookRecording recording =
                recording(SiteKind.k3s, List.of(new RunbookRecording.Output("verify", block, "After:", "is healthy")));
        assertThat(recording.sample(PageBlocks.Part.verify, "etcdctl endpoint health", SiteKind.k3s))
                .isPresent();
        assertThat(recording.sample(PageBlocks.Part.first, "etcdctl endpoint health", SiteKind.k3s))
                .isEmpty();
    }

    @Test
    void figuresOfTheLab_areLabelled() {
        RunbookRecording lab = recording(SiteKind.lab, List.of());
        assertThat(recording(SiteKind.hosts, List.of()).withFiguresOf(lab).sentence())
                .isEqualTo("In the lab (etcd 3.6.4, 2026-12-20): Writes paused.");
        assertThat(recording(SiteKind.hosts, List.of())
                        .withFiguresOf(RunbookRecording.NONE)
                        .sentence())
                .isEqualTo("Writes paused.");
    }

    @Test
    void wordForTheOperator_isFound() {
        assertThat(List.of(
                        "export ETCDCTL_ENDPOINTS=https://SERVER1:2379",
                        "kubectl get pods -A --field-selector=spec.nodeName=NODE",
                        "kubectl exec -n NAMESPACE POD -- patronictl list"))
                .allMatch(text -> new PageCommand(1, "", Where.ANY, false, text).hasExample());
        assertThat(List.of(
                        "export ETCDCTL_ENDPOINTS=https://198.18.1.1:2379",
                        "kubectl get pods -o custom-columns=NODE:.spec.nodeName",
                        METRICS))
                .noneMatch(text -> new PageCommand(1, "", Where.ANY, false, text).hasExample());
    }
}
