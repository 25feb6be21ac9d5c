package muster.pages.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import muster.engine.drill.Drill;
import muster.engine.drill.Runbook;
import muster.engine.drill.RunbookStep;
import muster.engine.drill.RunbookStep.Where;
import muster.engine.report.SampleEvidence;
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
        Drill sample = SampleEvidence.drill();
        List<RunbookStep> first = List.of(new RunbookStep("Read the log.", Where.MEMBER, "{etcd-log}", false, ""));
        return new Drill(
                DRILL,
                sample.title(),
                sample.believes(),
                sample.teaches(),
                sample.store(),
                sample.workload(),
                sample.timeline(),
                sample.expect(),
                new Runbook("Writes hang.", first, List.of(), List.of(), List.of(), ""));
    }

    private String page(SiteKind kind) throws IOException {
        return RunbookFile.of(drill(), kind, new RunbookFolder(path).recording(DRILL, kind));
    }

    @Test
    void page_hasTheRecordingOfItsOwnKindOfSite() throws IOException {
        RunbookFolder folder = new RunbookFolder(path);
        assertThat(folder.recording(DRILL, SiteKind.k3s).exists()).isFalse();
        folder.record(DRILL, recording(SiteKind.lab, List.of(output("tail -n 5 \"$LAB/m1/log\"", "from the lab"))));
        assertThat(page(SiteKind.k3s)).contains("Outputs and figures: lab, etcd 3.6.4", "were not run", "from the lab");

        folder.record(
                DRILL,
                recording(
                        SiteKind.k3s,
                        List.of(
                                output("journalctl -u k3s -n 50 --no-pager", "from the servers"),
                                output(METRICS, "etcd_server_has_leader 1"))));
        assertThat(page(SiteKind.k3s))
                .contains("Outputs and figures: servers with systemd, and K3s's units and paths, etcd 3.6.4")
                .contains("--no-pager\n```\n\nWhile the fault was active:\n\n```text\nfrom the servers\n```")
                .contains(METRICS + "\n```\n\nWhile the fault was active:\n\n```text\netcd_server_has_leader 1\n```")
                .doesNotContain("were not run", "from the lab");
        assertThat(page(SiteKind.hosts)).contains("figures: lab,", "were not run", "from the lab");
        assertThat(page(SiteKind.lab)).contains("figures: lab,", "from the lab").doesNotContain("were not run");
    }

    @Test
    void sameCommandInThePreparation_hasItsOwnOutput() {
        RunbookStep step = new RunbookStep("Ask.", Where.MEMBER, "{etcd-log}", false, "");
        String command = SiteKind.k3s.command(step);
        RunbookRecording real = recording(SiteKind.k3s, List.of(output(command, "prepared"), output(command, "asked")));
        assertThat(real.setup(command)).map(RunbookRecording.Output::text).contains("prepared");
        assertThat(real.output("first", step))
                .map(RunbookRecording.Output::text)
                .contains("asked");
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
