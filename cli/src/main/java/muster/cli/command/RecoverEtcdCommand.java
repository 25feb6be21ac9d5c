package muster.cli.command;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.cli.context.TerminalPrompt;
import muster.cli.flags.RecoveryFlags;
import muster.cli.screen.RecoveryScreen;
import muster.engine.command.Suggestion;
import muster.engine.error.CodedException;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.fault.Ledger;
import muster.engine.fault.LockRecord;
import muster.engine.fault.SiteLock;
import muster.engine.run.LeaseRenewer;
import muster.engine.run.StateLock;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.recover.EtcdRecovery;
import muster.kubernetes.recover.MemberReport;
import muster.kubernetes.recover.PlannedStep;
import muster.kubernetes.recover.RecoverableServer;
import muster.kubernetes.recover.RecoveryEntry;
import muster.kubernetes.recover.RecoveryJournal;
import muster.kubernetes.recover.ServerDiscovery;
import muster.kubernetes.recover.SurvivorSelection;
import muster.sites.recovery.OpenFaults;
import muster.sites.recovery.OpenRecovery;
import muster.sites.recovery.RecoverableCluster;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code muster recover etcd}. */
@Command(
        name = "etcd",
        description = "Recover a K3s cluster from etcd quorum loss, or from a snapshot.",
        footer = {
            "",
            "Records each step before the next. After a crash, run the same command again:",
            "it resumes. Deletes no data: replaced data is moved or copied aside.",
            "With --servers, it needs no site, no kubeconfig and no Kubernetes API.",
            "",
            "Exit: 0 every server votes again, 1 recovery needed (--dry-run), 3 refused,",
            "4 incomplete: run it again.",
            "",
            "  muster recover etcd --servers n1,n2,n3 --ssh ~/.ssh/config --dry-run",
            "  muster recover etcd --servers n1,n2,n3 --ssh ~/.ssh/config",
            "  muster recover etcd --site home",
            "  muster recover etcd --site home --survivor n1 \\",
            "      --snapshot /var/lib/rancher/k3s/server/db/snapshots/NAME"
        })
public final class RecoverEtcdCommand implements Callable<Integer> {

    private static final int WOULD = 1;
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    @Mixin
    private RecoveryFlags cluster = new RecoveryFlags();

    @Option(names = "--dry-run", description = "Show the surviving server and every command; change nothing.")
    private boolean dryRun;

    @Option(
            names = "--survivor",
            paramLabel = "NODE",
            description = "Server to rebuild the cluster from (default: the one with the latest data).")
    private @Nullable String survivor;

    @Option(names = "--lost", paramLabel = "NODE", description = "Server that is permanently lost; repeatable.")
    private List<String> lost = new ArrayList<>();

    @Option(
            names = "--snapshot",
            paramLabel = "FILE",
            description = "Snapshot file on the surviving server to restore.")
    private @Nullable String snapshot;

    @Option(
            names = "--confirm",
            paramLabel = "NAME",
            description = "Name of the site, or the value of --servers; confirms without a prompt.")
    private @Nullable String confirm;

    private final CliContext context;

    /** @param context the state folder, terminal, environment and arguments */
    public RecoverEtcdCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws InterruptedException {
        RecoverableCluster recoverable = cluster.cluster(context, lost);
        try (NodeAccess access = recoverable.nodeAccess()) {
            EtcdRecovery recovery = new EtcdRecovery(access);
            if (dryRun) {
                return show(begun(recovery, recoverable, participants(recoverable, access)));
            }
            try (StateLock _ = StateLock.take(context.state(), context.command())) {
                requireNothingOpen();
                Optional<RecoveryJournal> open =
                        RecoveryJournal.unfinished(context.state().recoveries(), recoverable.name());
                if (open.isPresent()) {
                    try (RecoveryJournal journal = open.get()) {
                        recoverable.requireSame(journal.begun(), access);
                        return locked(recoverable, journal.begun().servers(), access, () -> resume(recovery, journal));
                    }
                }
                Servers servers = participants(recoverable, access);
                // Report any obstacle before the nodes are locked, because some nodes may be lost permanently.
                var _ = begun(recovery, recoverable, servers);
                return locked(recoverable, servers.left(), access, () -> begin(recovery, recoverable, servers));
            }
        }
    }

    /** Requires that no faults are open. Otherwise, a node could revert its fault later and start an old member next to the new cluster. */
    private void requireNothingOpen() {
        List<Ledger.Intent> left = Ledger.openIn(context.state().ledger());
        if (!left.isEmpty()) {
            throw OpenFaults.refusal(left);
        }
    }

    /** An action that runs while the site is locked. */
    private interface LockedAction {
        int call() throws InterruptedException;
    }

    /**
     * Runs an action while the site is locked. A node also refuses the lock while a recovery timer is armed on it, regardless of which
     * process armed it.
     */
    private int locked(
            RecoverableCluster recoverable, List<RecoverableServer> servers, NodeAccess access, LockedAction action)
            throws InterruptedException {
        try (SiteLock lock = SiteLock.take(
                        recoverable.lockable(servers, access),
                        context.command(),
                        new LockRecord(context.state().heldLock()));
                // Continue if the lock is lost, for example after a halt. A halt does not stop recoveries.
                var _ = new LeaseRenewer(lock, why -> {})) {
            return action.call();
        }
    }

    private int resume(EtcdRecovery recovery, RecoveryJournal journal) throws InterruptedException {
        if (recovery.superseded(journal)) {
            recovery.drop(journal);
            println("%s has quorum again, and no server was reset. Canceled the recovery from %s."
                    .formatted(journal.begun().site(), journal.begun().at()));
            return Exit.OK;
        }
        println("Resuming the recovery from %s: the surviving server is %s."
                .formatted(journal.begun().at(), journal.begun().survivor()));
        return run(recovery, journal);
    }

    private int begin(EtcdRecovery recovery, RecoverableCluster recoverable, Servers servers)
            throws InterruptedException {
        RecoveryEntry.Started startEntry = begun(recovery, recoverable, servers);
        show(startEntry);
        requireName(recoverable);
        try (RecoveryJournal journal = RecoveryJournal.begin(context.state().recoveries(), startEntry)) {
            return run(recovery, journal);
        }
    }

    /**
     * The servers of the recovery.
     *
     * @param found all known servers with etcd
     * @param left the servers that are not permanently lost
     */
    private record Servers(ServerDiscovery.DiscoveredCluster found, List<RecoverableServer> left) {}

    private Servers participants(RecoverableCluster recoverable, NodeAccess access) throws InterruptedException {
        ServerDiscovery.DiscoveredCluster found = recoverable.servers(access);
        lost.forEach(node -> requireServer(node, found.servers()));
        return new Servers(
                found,
                found.servers().stream()
                        .filter(server -> !lost.contains(server.node()))
                        .toList());
    }

    private RecoveryEntry.Started begun(EtcdRecovery recovery, RecoverableCluster recoverable, Servers servers)
            throws InterruptedException {
        List<MemberReport> accounts = recovery.survey(servers.found().servers());
        requireNoOther(accounts);
        MemberReport chosen = new SurvivorSelection(recoverable.name(), accounts)
                .choose(survivor, Set.copyOf(lost), snapshot != null);
        servers.found().requireEveryVoter();
        Instant now = Instant.now();
        return new RecoveryEntry.Started(
                NAME.format(now),
                recoverable.name(),
                now,
                chosen.node(),
                snapshot == null ? "" : snapshot,
                servers.left(),
                accounts,
                recoverable.ssh(servers.found()));
    }

    /** The same servers may be recovered already under another name: as a site, or by the names of the servers. */
    private void requireNoOther(List<MemberReport> accounts) {
        List<RecoveryEntry.Started> open = OpenRecovery.all(context.sites()).stream()
                .filter(startEntry ->
                        accounts.stream().anyMatch(account -> startEntry.id().equals(account.taken())))
                .toList();
        if (!open.isEmpty()) {
            throw OpenRecovery.refusal(open);
        }
    }

    private static void requireServer(String node, List<RecoverableServer> servers) {
        if (servers.stream().noneMatch(server -> server.node().equals(node))) {
            throw UserException.usage(
                    CliError.UNKNOWN_SERVER.with(node),
                    Suggestion.list(
                            servers.stream().map(RecoverableServer::node).toList()));
        }
    }

    private int show(RecoveryEntry.Started startEntry) {
        context.terminal().out().print(new RecoveryScreen().plan(startEntry, EtcdRecovery.steps(startEntry)));
        context.terminal().out().flush();
        return WOULD;
    }

    private int run(EtcdRecovery recovery, RecoveryJournal journal) throws InterruptedException {
        try {
            EtcdRecovery.RecoveryResult recoveryResult = recovery.run(journal, new EtcdRecovery.RecoveryListener() {
                @Override
                public void begins(PlannedStep step) {
                    println("  %s  %s: %s".formatted(step.verb(), step.server().node(), step.command()));
                }

                @Override
                public void done(PlannedStep step, String text) {
                    println("     done: " + text);
                }
            });
            context.terminal()
                    .out()
                    .print(new RecoveryScreen()
                            .ending(
                                    journal.begun(),
                                    recoveryResult,
                                    context.shorten(journal.folder().resolve(EtcdRecovery.LOST))));
            return Exit.OK;
        } catch (CodedException e) {
            throw UserException.unrecovered(
                    CliError.RECOVERY_INCOMPLETE.with(journal.begun().site(), e.getMessage()),
                    Suggestion.of("fix that, then: %s", OpenRecovery.command(journal.begun())),
                    e);
        }
    }

    private void requireName(RecoverableCluster recoverable) {
        String name = recoverable.name();
        String typed =
                confirm == null ? new TerminalPrompt(context).ask("Type %s to continue: ".formatted(name)) : confirm;
        if (typed == null || !recoverable.isNamed(typed)) {
            throw UserException.usage(
                    CliError.RECOVERY_NOT_CONFIRMED.with(name, typed == null ? "" : " (got \"%s\")".formatted(typed)),
                    Suggestion.of("%s --confirm %s", recoverable.command(), name));
        }
    }

    private void println(String line) {
        context.terminal().err().println(line);
    }
}
