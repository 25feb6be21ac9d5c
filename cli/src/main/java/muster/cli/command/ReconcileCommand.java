package muster.cli.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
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
import muster.engine.error.ClusterException;
import muster.engine.error.CodedException;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.evidence.RunFolder;
import muster.engine.json.Json;
import muster.engine.run.StateLock;
import muster.postgres.RunAcknowledgements;
import muster.postgres.reconcile.ReconcileStep;
import muster.postgres.reconcile.Reconciliation;
import muster.postgres.reconcile.StepJournal;
import muster.postgres.reconcile.salvage.AcknowledgementLookup;
import muster.postgres.reconcile.salvage.SalvageReport;
import muster.postgres.reconcile.standby.LosingNode;
import muster.postgres.reconcile.standby.Precondition;
import muster.postgres.reconcile.standby.StandbyVerification;
import muster.postgres.reconcile.survey.SplitBrain;
import muster.postgres.reconcile.survey.SplitBrainReport;
import muster.postgres.reconcile.survey.Unsalvageable;
import muster.sites.recovery.OpenFaults;
import muster.sites.recovery.OpenReconciliation;
import muster.sites.recovery.ReconciledServers;
import muster.sites.recovery.RecoveryLock;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster reconcile}. */
@Command(
        name = "reconcile",
        description = "Recover from a PostgreSQL split brain (two primaries).",
        subcommands = {
            SalvageTrialCommand.class,
            KeptCopiesCommands.Listing.class,
            KeptCopiesCommands.Open.class,
            KeptCopiesCommands.Delete.class
        },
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
public final class ReconcileCommand extends MusterCommand {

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
    public Integer call() throws IOException, InterruptedException {
        RunFolder folder = run == null ? null : state().find(run);
        try (ReconciledServers servers = flags.open(context(), !dryRun)) {
            SplitBrain splitBrain = new SplitBrain(servers.site().members(), servers.access());
            winner = winner == null ? null : servers.serverName(winner);
            confirm = confirm == null ? null : servers.serverName(confirm);
            if (dryRun) {
                return inspect(servers, splitBrain);
            }
            return locked(
                    servers,
                    splitBrain,
                    folder == null ? AcknowledgementLookup.NOBODY : new RunAcknowledgements(folder.evidence()));
        }
    }

    private WinnerSelection selection() {
        return new WinnerSelection(new TerminalPrompt(context())::ask, winner, confirm, flags.command(context()));
    }

    private int locked(ReconciledServers servers, SplitBrain splitBrain, AcknowledgementLookup acknowledgements)
            throws InterruptedException {
        try (StateLock _ = StateLock.take(state(), context().command())) {
            OpenFaults.requireNone(state());
            try (RecoveryLock _ =
                    new RecoveryLock(servers.site(), state(), context().command())) {
                return reconcile(servers, splitBrain, acknowledgements);
            }
        }
    }

    private int inspect(ReconciledServers servers, SplitBrain splitBrain) throws InterruptedException {
        Optional<OpenReconciliation.Pending> open = OpenReconciliation.pending(sites());
        if (open.isPresent()) {
            println("Open: %s. To continue: %s"
                    .formatted(open.get().description(), open.get().command()));
            return Exit.UNRECOVERED;
        }
        Optional<SplitBrainReport> findings = compare(splitBrain);
        if (findings.isEmpty()) {
            return nothing(splitBrain);
        }
        SplitBrainReport report = selection().seen(findings.get());
        show(report, winner == null ? List.of() : Reconciliation.preconditions(splitBrain, winner));
        try {
            servers.requireUnmanaged(report, winner != null);
            if (!format.json()) {
                stdout().print(new SplitBrainScreen(terminal().outStyle()).next());
            }
        } catch (UserException | ClusterException e) {
            println("muster reconcile would not start: " + e.getMessage());
            if (e instanceof UserException refusal) {
                notice("next: " + refusal.remedy());
            }
        }
        return SPLIT;
    }

    private int nothing(SplitBrain splitBrain) {
        println("Nothing to reconcile: %s.".formatted(splitBrain.describe()));
        return Exit.OK;
    }

    private int reconcile(ReconciledServers servers, SplitBrain splitBrain, AcknowledgementLookup acknowledgements)
            throws InterruptedException {
        Optional<StepJournal> open = OpenReconciliation.find(sites());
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
        Optional<SplitBrainReport> findings = compare(splitBrain);
        if (findings.isEmpty()) {
            return nothing(splitBrain);
        }
        servers.requireUnmanaged(selection().seen(findings.get()), winner != null);
        if (!format.json()) {
            show(selection().seen(findings.get()), List.of());
            warnOfDiskSpace(servers, findings.get());
        }
        WinnerSelection selection = selection();
        String kept = selection.winner(findings.get());
        SplitBrainReport report = selection.from(findings.get(), kept);
        String rewound = report.sides().getFirst().server();
        if (!format.json()) {
            stdout().print(new SplitBrainScreen(terminal().outStyle())
                    .preconditions(Reconciliation.preconditions(splitBrain, kept)));
        }
        selection.requireConfirmation(kept, rewound);
        try (StepJournal journal = Reconciliation.begin(splitBrain, state().reconciliations(), servers.id(), report)) {
            return perform(servers, splitBrain, acknowledgements, journal);
        }
    }

    private void warnOfDiskSpace(ReconciledServers servers, SplitBrainReport findings) throws InterruptedException {
        for (SplitBrainReport each : List.of(findings, findings.mirrored())) {
            String server = each.sides().getFirst().server();
            LosingNode.CopySpace space =
                    servers.node(server, each.sides().getLast().server()).copySpace();
            if (!space.fits()) {
                stdout().print(new SplitBrainScreen(terminal().outStyle()).noRoom(server, space));
            }
        }
    }

    private void requireSame(ReconciledServers servers, StepJournal journal) {
        if (!servers.id().equals(journal.begun().instanceId())) {
            throw UserException.unrecovered(
                    CliError.ANOTHER_RECONCILIATION_INCOMPLETE.with(
                            journal.begun().loser()),
                    Suggestion.of(
                            "%s", OpenReconciliation.command(sites(), journal).orElseThrow()),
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
            try (LiveLine line = context().liveLine()) {
                verification = new Reconciliation(
                                splitBrain,
                                servers::node,
                                acknowledgements,
                                new DataLossConfirmation(new TerminalPrompt(context())::ask, line, acceptLoss, command),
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
                SplitBrainScreen screen = new SplitBrainScreen(terminal().outStyle());
                stdout().print(screen.ending(
                        journal.salvage().orElse(null),
                        journal.done(ReconcileStep.KEEP).orElse(""),
                        verification,
                        context()::shorten));
                if (journal.copied()) {
                    ShellCommand open =
                            servers.command().with("open", journal.begun().name());
                    stdout().print(screen.kept(open.text()));
                }
                if (journal.untried()) {
                    stdout().print(screen.untried(servers.command().with("try").text()));
                }
                if (!verification.holds()) {
                    stdout().print(screen.unverified(
                            verification, servers.command().text()));
                }
            }
            int exit = exit(verification, lost);
            return exit == Exit.OK && journal.untried() ? Exit.UNDECIDED : exit;
        } catch (CodedException | UncheckedIOException e) {
            if (journal.done(ReconcileStep.SALVAGE).isEmpty()) {
                giveUp(journal, e);
                throw e instanceof UserException refusal && !refusal.usage() && !refusal.signalled()
                        ? refusal.withRemedy(next(servers, e))
                        : e;
            }
            throw UserException.unrecovered(
                    CliError.RECONCILIATION_INCOMPLETE.with(journal.begun().loser(), e), next(servers, e), e);
        }
    }

    private static Suggestion next(ReconciledServers servers, RuntimeException why) {
        if (!(why instanceof UserException refusal)) {
            return Suggestion.of("%s", servers.command());
        }
        return refusal.remedy().contains(servers.command().text())
                ? refusal.suggestion()
                : Suggestion.of("%s; then %s", refusal.suggestion(), servers.command());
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

    private void show(SplitBrainReport findings, List<Precondition> preconditions) {
        if (format.json()) {
            print(new JsonOutput(findings, preconditions, null, null));
            return;
        }
        SplitBrainScreen screen = new SplitBrainScreen(terminal().outStyle());
        stdout().print(screen.show(findings));
        if (!preconditions.isEmpty()) {
            stdout().print(screen.preconditions(preconditions));
        }
    }

    private void print(JsonOutput output) {
        stdout().println(Json.writeIndented(output));
    }

    private void println(String sentence) {
        Paragraph.wrap(sentence, Paragraph.COLUMNS).forEach(this::notice);
    }

    private Optional<SplitBrainReport> compare(SplitBrain splitBrain) throws InterruptedException {
        try (LiveLine line = context().liveLine()) {
            return splitBrain.inspect(new ReconcileProgress(line).comparing());
        }
    }
}
