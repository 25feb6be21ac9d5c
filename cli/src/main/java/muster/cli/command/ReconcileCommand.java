package muster.cli.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.cli.context.TerminalPrompt;
import muster.cli.flags.OutputFlags;
import muster.cli.flags.ReconciledServerFlags;
import muster.cli.reconcile.DataLossConfirmation;
import muster.cli.reconcile.ReconcileProgress;
import muster.cli.reconcile.WinnerSelection;
import muster.cli.screen.LiveLine;
import muster.cli.screen.Paragraph;
import muster.cli.screen.SplitBrainScreen;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.CodedException;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.fault.LockRecord;
import muster.engine.fault.SiteLock;
import muster.engine.history.Codec;
import muster.engine.history.RunFolder;
import muster.engine.run.LeaseRenewer;
import muster.engine.run.StateLock;
import muster.postgres.RunAcknowledgements;
import muster.postgres.reconcile.AcknowledgementLookup;
import muster.postgres.reconcile.LosingNode;
import muster.postgres.reconcile.Precondition;
import muster.postgres.reconcile.ReconcileStep;
import muster.postgres.reconcile.Reconciliation;
import muster.postgres.reconcile.SalvageReport;
import muster.postgres.reconcile.SplitBrain;
import muster.postgres.reconcile.SplitBrainReport;
import muster.postgres.reconcile.StandbyVerification;
import muster.postgres.reconcile.StepJournal;
import muster.postgres.reconcile.Unsalvageable;
import muster.sites.recovery.OpenFaults;
import muster.sites.recovery.OpenReconciliation;
import muster.sites.recovery.ReconciledServers;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster reconcile}. */
@Command(
        name = "reconcile",
        description = "Recover from a PostgreSQL split brain (two primaries).",
        footer = {
            "",
            "Compares both primaries, saves the rows that only the losing one has, rewinds",
            "it and verifies the result. Asks before it drops a commit that it cannot save.",
            "Works in the lab, in pods, and on hosts that ssh reaches as root or with sudo.",
            "Login on hosts: a superuser in PGUSER and PGPASSWORD, or ~/.pgpass.",
            "--servers also takes URLs, such as postgresql://db1:5433/shop.",
            "",
            "Exit: 0 reconciled, 1 split brain found, commits lost or verification failed,",
            "2 undecided, 3 could not start, 4 incomplete: run it again.",
            "",
            "  muster reconcile --dry-run",
            "  muster reconcile",
            "  muster reconcile postgres-split-brain --winner p2 --confirm p1",
            "  muster reconcile --site prod",
            "  muster reconcile --servers 10.0.0.1,10.0.0.2 --ssh ~/.ssh/config",
            "  muster reconcile list          the kept copies of replaced data"
        })
public final class ReconcileCommand implements Callable<Integer> {

    private static final int SPLIT = 1;

    @Parameters(
            paramLabel = "RUN",
            arity = "0..1",
            description = "Run whose history shows which writes were acknowledged.")
    private @Nullable String run;

    @Option(names = "--winner", paramLabel = "SERVER", description = "Server whose data is kept.")
    private @Nullable String winner;

    @Option(
            names = "--confirm",
            paramLabel = "SERVER",
            description = "Name of the server to rewind; confirms without a prompt.")
    private @Nullable String confirm;

    @Option(names = "--accept-loss", description = "Rewind even if committed changes cannot be saved; no prompt.")
    private boolean acceptLoss;

    @Option(names = "--dry-run", description = "Show the plan and change nothing.")
    private boolean dryRun;

    @Mixin
    private ReconciledServerFlags flags = new ReconciledServerFlags();

    @Mixin
    private OutputFlags format = new OutputFlags();

    private final CliContext context;

    /** @param context the state folder, terminal, environment and arguments */
    public ReconcileCommand(CliContext context) {
        this.context = context;
    }

    /** Returns the flags that select the servers, as given before a subcommand. */
    ReconciledServerFlags servers() {
        return flags;
    }

    /**
     * The data that the command prints as JSON.
     *
     * @param findings the differences before any change; seen from the loser if a winner was named
     * @param preconditions the prerequisites of pg_rewind; empty if no winner was named
     * @param salvage the salvaged rows; null if nothing was changed
     * @param verification the state of both servers afterwards; null if nothing was changed
     */
    record JsonOutput(
            SplitBrainReport findings,
            List<Precondition> preconditions,
            @Nullable SalvageReport salvage,
            @Nullable StandbyVerification verification) {}

    @Override
    public Integer call() throws InterruptedException {
        AcknowledgementLookup acknowledgements = acknowledgements();
        try (ReconciledServers servers = flags.open(context, !dryRun)) {
            SplitBrain splitBrain = new SplitBrain(servers.site().members(), servers.access());
            return dryRun ? inspect(splitBrain) : locked(servers, splitBrain, acknowledgements);
        }
    }

    private WinnerSelection selection() {
        return new WinnerSelection(new TerminalPrompt(context)::ask, winner, confirm, flags.command(context));
    }

    private int locked(ReconciledServers servers, SplitBrain splitBrain, AcknowledgementLookup acknowledgements)
            throws InterruptedException {
        try (StateLock _ = StateLock.take(context.state(), context.command())) {
            OpenFaults.requireNone(context.state());
            try (SiteLock lock = SiteLock.take(
                            servers.site(),
                            context.command(),
                            new LockRecord(context.state().heldLock()));
                    // Continue if the lock is lost, for example after a halt. A halt does not stop recoveries.
                    var _ = new LeaseRenewer(lock, why -> {})) {
                return reconcile(servers, splitBrain, acknowledgements);
            }
        }
    }

    private AcknowledgementLookup acknowledgements() {
        if (run == null) {
            return AcknowledgementLookup.NOBODY;
        }
        RunFolder folder = context.state().find(run);
        try {
            return new RunAcknowledgements(folder.evidence());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private int inspect(SplitBrain splitBrain) throws InterruptedException {
        Optional<OpenReconciliation.Pending> open = OpenReconciliation.pending(context.sites());
        if (open.isPresent()) {
            println("Open: %s. To continue: %s"
                    .formatted(open.get().description(), open.get().command()));
            return Exit.UNRECOVERED;
        }
        Optional<SplitBrainReport> findings = compared(splitBrain);
        if (findings.isEmpty()) {
            return nothing(splitBrain);
        }
        show(
                selection().seen(findings.get()),
                winner == null ? List.of() : Reconciliation.preconditions(splitBrain, winner),
                true);
        return SPLIT;
    }

    private int nothing(SplitBrain splitBrain) {
        println("Nothing to reconcile: %s.".formatted(splitBrain.describe()));
        return Exit.OK;
    }

    private int reconcile(ReconciledServers servers, SplitBrain splitBrain, AcknowledgementLookup acknowledgements)
            throws InterruptedException {
        Optional<StepJournal> open = OpenReconciliation.find(context.sites());
        if (open.isPresent()) {
            try (StepJournal journal = open.get()) {
                requireSame(servers, journal);
                if (winner == null || winner.equals(journal.begun().winner())) {
                    println("Resuming the reconciliation from %s: keeping %s, rewinding %s."
                            .formatted(
                                    journal.begun().at().truncatedTo(ChronoUnit.SECONDS),
                                    journal.begun().winner(),
                                    journal.begun().loser()));
                    return perform(servers, splitBrain, acknowledgements, journal);
                }
                journal.abandon();
            }
        }
        Optional<SplitBrainReport> findings = compared(splitBrain);
        if (findings.isEmpty()) {
            return nothing(splitBrain);
        }
        if (!format.json()) {
            show(selection().seen(findings.get()), List.of(), false);
            warnOfRoom(servers, findings.get());
        }
        WinnerSelection selection = selection();
        String wins = selection.winner(findings.get());
        SplitBrainReport report = selection.from(findings.get(), wins);
        String loses = report.sides().getFirst().server();
        if (!format.json()) {
            context.terminal()
                    .out()
                    .print(new SplitBrainScreen(context.terminal().outStyle())
                            .preconditions(Reconciliation.preconditions(splitBrain, wins)));
        }
        selection.requireConfirmation(wins, loses);
        try (StepJournal journal =
                Reconciliation.begin(splitBrain, context.state().reconciliations(), servers.id(), report)) {
            return perform(servers, splitBrain, acknowledgements, journal);
        }
    }

    private void warnOfRoom(ReconciledServers servers, SplitBrainReport findings) throws InterruptedException {
        for (SplitBrainReport each : List.of(findings, findings.mirrored())) {
            String server = each.sides().getFirst().server();
            LosingNode.CopySpace space =
                    servers.node(server, each.sides().getLast().server()).room();
            if (!space.fits()) {
                context.terminal()
                        .out()
                        .print(new SplitBrainScreen(context.terminal().outStyle()).noRoom(server, space));
            }
        }
    }

    private void requireSame(ReconciledServers servers, StepJournal journal) {
        if (!servers.id().equals(journal.begun().instanceId())) {
            throw UserException.unrecovered(
                    CliError.ANOTHER_RECONCILIATION_INCOMPLETE.with(
                            journal.begun().loser()),
                    Suggestion.of(
                            "%s",
                            OpenReconciliation.command(context.sites(), journal).orElseThrow()),
                    null);
        }
    }

    private int perform(
            ReconciledServers servers,
            SplitBrain splitBrain,
            AcknowledgementLookup acknowledgements,
            StepJournal journal)
            throws InterruptedException {
        try {
            StandbyVerification verification;
            ShellCommand command = servers.command()
                    .with(
                            "--winner",
                            journal.begun().winner(),
                            "--confirm",
                            journal.begun().loser(),
                            "--accept-loss");
            try (LiveLine line = liveLine()) {
                verification = new Reconciliation(
                                splitBrain,
                                servers::node,
                                acknowledgements,
                                new DataLossConfirmation(new TerminalPrompt(context)::ask, line, acceptLoss, command),
                                new ReconcileProgress(line))
                        .run(journal);
            }
            List<Unsalvageable> lost =
                    journal.salvage().map(SalvageReport::lost).orElse(List.of());
            if (format.json()) {
                print(new JsonOutput(
                        journal.begun().findings(),
                        journal.begun().preconditions(),
                        journal.salvage().orElse(null),
                        verification));
            } else {
                SplitBrainScreen screen =
                        new SplitBrainScreen(context.terminal().outStyle());
                context.terminal()
                        .out()
                        .print(screen.ending(
                                journal.salvage().orElse(null),
                                journal.done(ReconcileStep.KEEP).orElse(""),
                                verification,
                                context::shorten));
                if (journal.copied()) {
                    ShellCommand open =
                            servers.command().with("open", journal.begun().name());
                    context.terminal().out().print(screen.kept(open.text()));
                }
                if (journal.untried()) {
                    context.terminal()
                            .out()
                            .print(screen.untried(servers.command().with("try").text()));
                }
            }
            int exit = exit(verification, lost);
            return exit == Exit.OK && journal.untried() ? Exit.UNDECIDED : exit;
        } catch (CodedException e) {
            if (journal.done(ReconcileStep.SALVAGE).isEmpty()) {
                giveUp(journal, e);
                throw e instanceof UserException operator && !operator.usage() && !operator.signalled()
                        ? operator.withRemedy(next(servers, e))
                        : e;
            }
            throw UserException.unrecovered(
                    CliError.RECONCILIATION_INCOMPLETE.with(journal.begun().loser(), e.getMessage()),
                    next(servers, e),
                    e);
        }
    }

    private static Suggestion next(ReconciledServers servers, RuntimeException why) {
        if (!(why instanceof UserException operator)) {
            return Suggestion.of("%s", servers.command());
        }
        return operator.remedy().contains(servers.command().text())
                ? operator.suggestion()
                : Suggestion.of("%s; then %s", operator.suggestion(), servers.command());
    }

    private static int exit(StandbyVerification verification, List<Unsalvageable> lost) {
        boolean known = lost.stream().anyMatch(each -> each.kind() != Unsalvageable.Kind.UNREADABLE_LOG);
        if (verification.broken() || known) {
            return SPLIT;
        }
        return verification.holds() && lost.isEmpty() ? Exit.OK : Exit.UNDECIDED;
    }

    /** Cancels a reconciliation that has not changed any server. */
    private static void giveUp(StepJournal journal, RuntimeException why) {
        try {
            journal.abandon();
        } catch (UserException e) {
            why.addSuppressed(e);
        }
    }

    private void show(SplitBrainReport findings, List<Precondition> preconditions, boolean last) {
        if (format.json()) {
            print(new JsonOutput(findings, preconditions, null, null));
            return;
        }
        SplitBrainScreen screen = new SplitBrainScreen(context.terminal().outStyle());
        context.terminal().out().print(screen.show(findings));
        if (!preconditions.isEmpty()) {
            context.terminal().out().print(screen.preconditions(preconditions));
        }
        if (last) {
            context.terminal().out().print(screen.next());
        }
        context.terminal().out().flush();
    }

    private void print(JsonOutput output) {
        context.terminal().out().println(Codec.writeIndented(output));
    }

    private void println(String sentence) {
        Paragraph.wrap(sentence, Paragraph.COLUMNS)
                .forEach(line -> context.terminal().err().println(line));
    }

    LiveLine liveLine() {
        return new LiveLine(context.terminal().err(), context.terminal().live(), context.columns());
    }

    private Optional<SplitBrainReport> compared(SplitBrain splitBrain) throws InterruptedException {
        try (LiveLine line = liveLine()) {
            return splitBrain.inspect(new ReconcileProgress(line).comparing());
        }
    }
}
