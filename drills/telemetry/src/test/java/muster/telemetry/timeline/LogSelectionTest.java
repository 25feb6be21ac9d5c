package muster.telemetry.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import muster.engine.evidence.ServerLog;
import org.junit.jupiter.api.Test;

class LogSelectionTest {

    private static final Instant BEGIN = Instant.parse("2026-12-17T22:19:00Z");

    @Test
    void etcdLog_isReducedToElectionsAndCountedWarnings() {
        assertThat(select("""
                {"level":"info","ts":"2026-12-17T22:18:50.439Z","caller":"raft/node.go:327","msg":"before the run elected leader"}
                {"level":"info","ts":"2026-12-17T22:19:16.715Z","caller":"raft/raft.go:719","msg":"c6cd5b0f0689d606 became candidate at term 3"}
                {"level":"info","ts":"2026-12-17T22:19:16.716Z","caller":"raft/raft.go:817","msg":"c6cd5b0f0689d606 [logterm: 2, index: 1400] sent MsgVote request to 7f9a9994b8edbf6a at term 3"}
                {"level":"warn","ts":"2026-12-17T22:19:17.000Z","caller":"etcdserver/util.go:167","msg":"apply request took too long","took":"141ms","request":"key:\\"/a\\" "}
                {"level":"warn","ts":"2026-12-17T22:19:18.000123+0100","caller":"etcdserver/util.go:167","msg":"too early by its time zone"}
                {"level":"warn","ts":"2026-12-17T22:19:19.000Z","logger":"x","caller":"etcdserver/util.go:167","msg":"apply request took too long","took":"200ms"}
                not a line of etcd
                """))
                .containsExactly(
                        line("2026-12-17T22:19:16.715Z", "c6cd5b0f0689d606 became candidate at term 3", 1),
                        line("2026-12-17T22:19:17Z", "apply request took too long", 2));
    }

    @Test
    void postgresLog_includesPromotionsButNoStatements() {
        assertThat(select("""
                2026-12-17 22:19:48.348 UTC [12] LOG:  received promote request
                2026-12-17 22:19:48.349 UTC [12] LOG:  checkpoint starting: force
                2026-12-17 22:19:48.350 UTC [40] muster@app ERROR:  permission denied for table t
                2026-12-17 22:19:48.350 UTC [40] muster@app STATEMENT:  ALTER ROLE me PASSWORD 'hunter2'
                2026-12-17 22:19:48.351 CET [12] LOG:  selected new timeline ID: 2
                2026-12-17 22:19:99.351 UTC [12] LOG:  selected new timeline ID: 3
                """))
                .containsExactly(
                        line("2026-12-17T22:19:48.348Z", "received promote request", 1),
                        line("2026-12-17T22:19:48.350Z", "permission denied for table t", 1));
    }

    @Test
    void journalOfK3s_includesHowTheProcessEnded() {
        assertThat(select("""
                2026-12-17T22:19:16.000001+0000 n1 k3s[97]: {"level":"info","ts":"2026-12-17T22:19:16.000000Z","caller":"raft/raft.go:817","msg":"c6cd5b0f0689d606 became leader at term 3"}
                2026-12-17T22:19:20.500000+00:00 n1 systemd[1]: k3s.service: Main process exited, code=killed, status=9/KILL
                2026-12-17T22:19:20.500001+00:00 n1 systemd[1]: k3s.service: Failed with result 'signal'.
                2026-12-17T22:19:30.000000+00:00 n1 systemd[1]: k3s.service: Deactivated successfully.
                2026-12-17T22:19:31.000000+00:00 n1 k3s[99]: {not JSON}
                """))
                .containsExactly(
                        line("2026-12-17T22:19:16Z", "c6cd5b0f0689d606 became leader at term 3", 1),
                        line(
                                "2026-12-17T22:19:20.500Z",
                                "k3s.service: Main process exited, code=killed, status=9/KILL",
                                1),
                        line("2026-12-17T22:19:30Z", "k3s.service: Deactivated successfully.", 1));
    }

    private static List<ServerLog.Line> select(String log) {
        return LogSelection.of(log.lines(), BEGIN);
    }

    private static ServerLog.Line line(String at, String text, int times) {
        return new ServerLog.Line(Instant.parse(at), text, times);
    }
}
