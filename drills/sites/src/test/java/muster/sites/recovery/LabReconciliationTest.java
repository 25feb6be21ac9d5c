package muster.sites.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.member.Member;
import muster.lab.DiskLimit;
import muster.lab.Lab;
import muster.lab.LabSite;
import muster.lab.LabSpec;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.reconcile.Reconciliation;
import muster.postgres.reconcile.StepJournal;
import muster.postgres.reconcile.survey.SplitBrain;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The servers of a lab in which each has its own disk. p1 is the old primary, and p2 was promoted. */
@Tag("servers")
final class LabReconciliationTest {

    private static final Duration AMPLE = Duration.ofMinutes(2);

    @TempDir
    private Path folder;

    @AfterEach
    void down() throws InterruptedException {
        Lab.down(folder.resolve("a lab"), text -> {});
    }

    @Test
    void fullDisks_stopEachStepWithoutLoss() throws Exception {
        Lab lab = Lab.up(folder.resolve("a lab"), LabSpec.PAIR.with(DiskLimit.USUAL), true, text -> {})
                .lab();
        LabSite site = new LabSite(lab, LabSite.POSTGRES);
        Map<String, String> tools = lab.tools().variables();
        String passwords = Files.readString(Path.of(Objects.requireNonNull(tools.get("PGPASSFILE"))));
        PostgresAccess access = new PostgresAccess(
                "muster", passwords.lines().findFirst().orElseThrow().split(":", -1)[4], "disable");
        List<Member> reached = site.members().stream()
                .map(member -> new Member(
                        member.name(),
                        member.node(),
                        URI.create("postgresql://127.0.0.1:%s/muster".formatted(tools.get("PGPORT_" + member.name())))))
                .toList();
        SplitBrain splitBrain = new SplitBrain(reached, access);
        sql(site, "p1", "CREATE TABLE t AS SELECT generate_series(1, 1000) AS id; ALTER TABLE t ADD PRIMARY KEY (id)");
        Awaitility.await()
                .atMost(AMPLE)
                .until(() -> sql(site, "p2", "SELECT count(*) FROM pg_constraint WHERE conname = 't_pkey'")
                        .equals("1"));
        run(site, "p2", site.serverCommand("promote", "p2"));
        sql(site, "p2", "INSERT INTO t VALUES (2001), (2002)");
        sql(site, "p1", "INSERT INTO t VALUES (3001), (3002), (3003)");
        ReconciledServers servers = new ReconciledServers(
                site,
                access,
                (verb, member, words) -> site.serverCommand(verb, member.name(), words),
                (member, terminal, verb, words) -> List.of(),
                ReconciledServers.COMMAND,
                Map.of());
        try (StepJournal journal = Reconciliation.begin(
                splitBrain,
                folder.resolve("state"),
                servers.id(),
                splitBrain.inspect(_ -> {}).orElseThrow())) {
            List<FullDisks.Refusal> refusals = new FullDisks(
                            Map.of("p1", disk(lab, site, "p1"), "p2", disk(lab, site, "p2")))
                    .reconcile(servers, splitBrain, journal);

            FullDisks.assertEachStepRefused(refusals, "p1");
            FullDisks.assertEachStepRefused(refusals, "p2");
            assertThat(journal.salvage().orElseThrow().rows()).isEqualTo(3);
            assertThat(run(site, "p1", site.serverCommand("kept", "p1")))
                    .startsWith("kept-" + journal.begun().name());
        }
        assertThat(sql(site, "p1", "SELECT sum(id) FROM t WHERE id > 2000")).isEqualTo("4003");
    }

    private static FullDisks.Disk disk(Lab lab, LabSite site, String server) {
        String filler =
                lab.folder().path().resolve(server).resolve("disk/filler").toString();
        return full -> run(
                site,
                server,
                full
                        ? ShellCommand.script("! head -c 1G /dev/zero >\"$1\" 2>/dev/null")
                                .with(filler)
                        : ShellCommand.of("rm", filler));
    }

    private static String sql(LabSite site, String server, String statements) throws InterruptedException {
        Member member = site.members().stream()
                .filter(each -> each.name().equals(server))
                .findFirst()
                .orElseThrow();
        return run(
                site,
                server,
                ShellCommand.of(
                        "psql",
                        "-XAtqw",
                        "-v",
                        "ON_ERROR_STOP=1",
                        "-d",
                        "postgresql://muster@%s:%d/muster"
                                .formatted(
                                        member.client().getHost(),
                                        member.client().getPort()),
                        "-c",
                        statements));
    }

    private static String run(LabSite site, String node, ShellCommand command) throws InterruptedException {
        Shell.Result result = site.shell(node).run(command, AMPLE);
        assertThat(result.ok()).as(result.describe()).isTrue();
        return result.out().strip();
    }
}
