package muster.postgres.reconcile;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.checker.verdict.VerdictKind;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.postgres.error.PostgresError;
import muster.postgres.reconcile.salvage.AcknowledgementLookup;
import muster.postgres.reconcile.salvage.SalvageFolder;
import muster.postgres.reconcile.salvage.SalvageReport;
import muster.postgres.reconcile.salvage.SalvageTrial;
import muster.postgres.reconcile.server.ServerConnector;
import muster.postgres.reconcile.server.ServerPair;
import muster.postgres.reconcile.standby.DiskSpace;
import muster.postgres.reconcile.standby.LosingNode;
import muster.postgres.reconcile.standby.Precondition;
import muster.postgres.reconcile.standby.Preconditions;
import muster.postgres.reconcile.standby.StandbyVerification;
import muster.postgres.reconcile.standby.StandbyVerifier;
import muster.postgres.reconcile.survey.SplitBrain;
import muster.postgres.reconcile.survey.SplitBrainReport;
import muster.postgres.reconcile.survey.SplitBrainSurvey;
import muster.postgres.reconcile.survey.Unsalvageable;
import muster.postgres.wal.DivergedHistory;
import muster.postgres.wal.Lsn;

/**
 * Recovers from a split brain after an operator has selected the winner. It salvages the loser's rows, turns the loser into a standby, and
 * verifies the result. The journal records each complete step, so that an interrupted run continues with the first incomplete one.
 */
public final class Reconciliation {

    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private final SplitBrain splitBrain;
    private final LosingNode.Nodes nodes;
    private final AcknowledgementLookup acknowledgements;
    private final DataLossConsent consent;
    private final ReconcileListener progress;

    /**
     * @param splitBrain the servers
     * @param nodes creates the operations on the losing server's machine
     * @param acknowledgements finds the clients that received acknowledgements for the loser's rows
     * @param consent asks an operator if committed changes on the loser cannot be salvaged
     * @param progress receives each step
     */
    public Reconciliation(
            SplitBrain splitBrain,
            LosingNode.Nodes nodes,
            AcknowledgementLookup acknowledgements,
            DataLossConsent consent,
            ReconcileListener progress) {
        this.splitBrain = splitBrain;
        this.nodes = nodes;
        this.acknowledgements = acknowledgements;
        this.consent = consent;
        this.progress = progress;
    }

    /**
     * Checks the prerequisites of pg_rewind for the case that the given server wins. Read-only.
     *
     * @throws UserException if the winner cannot create a replication slot for the loser
     */
    public static List<Precondition> preconditions(SplitBrain splitBrain, String winner) {
        return Preconditions.check(losingTo(splitBrain, winner));
    }

    /**
     * Starts a reconciliation by recording the winner in a new journal. Changes nothing else.
     *
     * @param splitBrain the servers
     * @param root the folder of all reconciliations
     * @param instanceId the instance of the site in which it takes place
     * @param findings the comparison of both servers, seen from the losing one
     * @throws UserException if the reconciliation cannot start
     */
    public static StepJournal begin(SplitBrain splitBrain, Path root, String instanceId, SplitBrainReport findings) {
        String winner = findings.sides().getLast().server();
        ServerPair pair = losingTo(splitBrain, winner);
        Instant now = Instant.now();
        return StepJournal.begin(
                root,
                new ReconcileEntry.Started(
                        NAME.format(now),
                        instanceId,
                        winner,
                        pair.here().name(),
                        now,
                        findings,
                        Preconditions.check(pair)));
    }

    /**
     * Runs all incomplete steps.
     *
     * @return the verification of both servers; the journal is closed only if every check holds
     * @throws UserException if a step needs an action by the operator first; the next call retries it
     * @throws ClusterException if a step failed; the next call retries it
     */
    public StandbyVerification run(StepJournal journal) throws InterruptedException {
        LosingNode node = nodes.of(journal.begun().loser(), journal.begun().winner());
        for (ReconcileStep step : ReconcileStep.values()) {
            if (step == ReconcileStep.VERIFY) {
                break;
            }
            if (journal.done(step).isPresent()) {
                continue;
            }
            if (step == ReconcileStep.RETURN) {
                node.reach();
            }
            progress.begins(step);
            requireSpace(node);
            String text = perform(step, node, journal);
            journal.append(new ReconcileEntry.Done(step, text));
            progress.done(step, text);
        }
        progress.begins(ReconcileStep.VERIFY);
        requireSpace(node);
        StandbyVerification verification = StandbyVerifier.verify(
                splitBrain.connectedServer(splitBrain.server(journal.begun().loser())),
                splitBrain.connectedServer(splitBrain.server(journal.begun().winner())));
        if (verification.holds()) {
            journal.append(new ReconcileEntry.Closed(verification));
        }
        long holding = verification.proofs().stream()
                .filter(proof -> proof.result() == VerdictKind.HOLDS)
                .count();
        progress.done(
                ReconcileStep.VERIFY,
                "%d of %d proofs hold".formatted(holding, verification.proofs().size()));
        return verification;
    }

    /**
     * Tries the salvage of a complete reconciliation again, for example after there is room for a copy.
     *
     * @return what was found; {@link StepJournal#tried} tells whether every row arrived
     * @throws UserException if the salvage was changed, or if its folder has no room
     * @throws ClusterException if the server's machine cannot be reached
     */
    public String tryAgain(StepJournal journal) throws InterruptedException {
        SalvageFolder.check(journal.salvage().orElseThrow());
        LosingNode node = nodes.of(journal.begun().loser(), journal.begun().winner());
        requireSpace(node);
        progress.begins(ReconcileStep.TRY);
        String finding = tryOut(node, journal);
        progress.done(ReconcileStep.TRY, finding);
        return finding;
    }

    /** Most steps make a server write a checkpoint, and a server with a full disk crashes then. */
    private static void requireSpace(LosingNode node) throws InterruptedException {
        node.space().forEach(DiskSpace::require);
    }

    private String perform(ReconcileStep step, LosingNode node, StepJournal journal) throws InterruptedException {
        return switch (step) {
            case SALVAGE -> salvage(node, journal);
            case STOP -> node.stop();
            case KEEP -> {
                if (!journal.copied()) {
                    yield "no full copy of the data is kept";
                }
                try (CopyWatch _ = CopyWatch.start(node, progress)) {
                    yield node.keep("kept-" + journal.begun().name());
                }
            }
            case SETTLE -> settle(node, journal);
            case RETURN -> rejoin(node, journal);
            case FOLLOW -> node.follow();
            case TRY -> tryOut(node, journal);
            case VERIFY -> throw new IllegalStateException("verified apart");
        };
    }

    private String salvage(LosingNode node, StepJournal journal) throws InterruptedException {
        try {
            node.reach();
        } catch (ClusterException e) {
            throw new UserException(
                    PostgresError.NOTHING_CHANGED.with(e.getMessage()),
                    Suggestion.of(
                            "restore the network between %s and %s, then muster reconcile",
                            journal.begun().loser(), journal.begun().winner()),
                    e);
        }
        ServerPair pair = losingTo(splitBrain, journal.begun().winner());
        if (!pair.fork().equals(journal.begun().findings().fork())) {
            throw new ClusterException(PostgresError.ANOTHER_SPLIT_BRAIN.with(
                    pair.fork(), journal.begun().findings().fork()));
        }
        String text;
        try (SplitBrainSurvey survey = SplitBrainSurvey.open(pair, progress::compares)) {
            text = salvage(survey, journal);
        }
        LosingNode.CopySpace space = node.copySpace();
        requireConsent(
                journal,
                space.fits() ? List.of() : List.of(withoutCopy(journal.begun().loser(), space)));
        return text;
    }

    private static Unsalvageable withoutCopy(String server, LosingNode.CopySpace space) {
        return new Unsalvageable(Unsalvageable.Kind.NO_COPY, "", server, true, space.describe(), List.of(server));
    }

    /** Asks for each loss that was not accepted yet. */
    private void requireConsent(StepJournal journal, List<Unsalvageable> more) {
        List<Unsalvageable> lost = Stream.concat(journal.salvage().orElseThrow().lost().stream(), more.stream())
                .toList();
        if (!journal.acceptedLosses().containsAll(lost)) {
            consent.require(lost);
            journal.append(new ReconcileEntry.LossAccepted(lost));
        }
    }

    private String salvage(SplitBrainSurvey survey, StepJournal journal) throws InterruptedException {
        SalvageReport report = SalvageFolder.write(
                survey,
                journal.begun().winner(),
                acknowledgements,
                journal.salvage().map(SalvageReport::lost).orElse(List.of()),
                journal.folder().resolve("salvage"));
        journal.append(new ReconcileEntry.Salvaged(report));
        return describe(report);
    }

    private static String describe(SalvageReport report) {
        return "%d rows of %s are in %s%s%s%s"
                .formatted(
                        report.rows(),
                        report.loser(),
                        report.folder(),
                        report.conflicts() == 0
                                ? ""
                                : "; %d of them conflict with %s".formatted(report.conflicts(), report.winner()),
                        report.acknowledged() == 0
                                ? ""
                                : "; %d were acknowledged to clients".formatted(report.acknowledged()),
                        report.lost().isEmpty()
                                ? ""
                                : "; NOT in it: "
                                        + report.lost().stream()
                                                .map(Unsalvageable::sentence)
                                                .collect(Collectors.joining("; ")));
    }

    /**
     * Salvages what clients committed between the first salvage and the shutdown. The server is now in recovery, so that no further commits
     * are possible.
     */
    private String settle(LosingNode node, StepJournal journal) throws InterruptedException {
        SalvageReport salvage = journal.salvage().orElseThrow();
        node.hold();
        ServerPair pair = SplitBrain.pair(
                splitBrain.connectedServer(splitBrain.server(journal.begun().loser())),
                splitBrain.connectedServer(splitBrain.server(journal.begun().winner())));
        String text;
        try (SplitBrainSurvey survey = SplitBrainSurvey.open(pair, progress::compares)) {
            DivergedHistory diverged = survey.here().branch();
            text = diverged != null && !diverged.committedSince(Lsn.parse(salvage.seenTo()))
                    ? "nothing was committed on %s after the salvage"
                            .formatted(journal.begun().loser())
                    : "salvaged again, including later commits: " + salvage(survey, journal);
        }
        node.stop();
        return text;
    }

    private String tryOut(LosingNode node, StepJournal journal) throws InterruptedException {
        SalvageReport report = journal.salvage().orElseThrow();
        if (report.rows() == 0) {
            return "there is no row to test";
        }
        try {
            SalvageTrial.Result result =
                    SalvageTrial.of(node.trial(), Path.of(report.folder()), CopyWatch.start(node, progress));
            journal.append(new ReconcileEntry.Salvaged(SalvageTrial.updated(report, result.moved())));
            journal.append(new ReconcileEntry.Tried(result.ready(), result.finding()));
            return result.finding();
        } catch (IOException e) {
            throw new UserException(
                    PostgresError.SALVAGE_NOT_TRIED.with(report.folder(), e), "free disk space there", e);
        }
    }

    private String rejoin(LosingNode node, StepJournal journal) throws InterruptedException {
        requireConsent(journal, List.of());
        SalvageFolder.check(journal.salvage().orElseThrow());
        node.stop();
        if (journal.returning()) {
            return reseed(node, journal, journal.reseedReason().orElse("pg_rewind was cut off"));
        }
        Optional<String> refused = refused(journal.begun().preconditions());
        if (refused.isPresent()) {
            return reseed(node, journal, refused.get());
        }
        checkpoint(journal.begun().winner());
        LosingNode.Attempt dry = node.rewind(true);
        if (!dry.done()) {
            return reseed(node, journal, "pg_rewind --dry-run refused: " + dry.output());
        }
        journal.append(new ReconcileEntry.Returning(true, dry.output()));
        LosingNode.Attempt attempt = node.rewind(false);
        return attempt.done()
                ? "pg_rewind: " + attempt.output()
                : reseed(node, journal, "pg_rewind failed: " + attempt.output());
    }

    private String reseed(LosingNode node, StepJournal journal, String why) throws InterruptedException {
        journal.append(new ReconcileEntry.Returning(false, why));
        try (CopyWatch _ = CopyWatch.start(node, progress)) {
            return "%s; %s".formatted(why, node.reseed());
        }
    }

    /** Explains why pg_rewind will not be tried; empty if no prerequisite fails. */
    public static Optional<String> refused(List<Precondition> preconditions) {
        List<String> failing = preconditions.stream()
                .filter(precondition -> precondition.state() == Precondition.State.FAILS)
                .map(precondition -> "%s (%s)".formatted(precondition.name(), precondition.result()))
                .toList();
        return failing.isEmpty()
                ? Optional.empty()
                : Optional.of("pg_rewind cannot run; it needs: " + String.join("; ", failing));
    }

    /**
     * Runs CHECKPOINT on the winner. pg_rewind reads the winner's control file, which has the old timeline until a checkpoint is complete.
     */
    private void checkpoint(String winner) {
        ServerConnector connector = splitBrain.connector(splitBrain.server(winner));
        try (Connection connection = connector.open();
                Statement statement = connection.createStatement()) {
            statement.execute("CHECKPOINT");
        } catch (SQLException e) {
            throw connector.explain(e);
        }
    }

    private static ServerPair losingTo(SplitBrain splitBrain, String winner) {
        ServerPair pair = splitBrain
                .find()
                .orElseThrow(() ->
                        new UserException(PostgresError.NO_SPLIT_BRAIN.with(splitBrain.describe()), "muster status"));
        if (pair.here().name().equals(winner)) {
            return pair.from(pair.there().name());
        }
        if (pair.there().name().equals(winner)) {
            return pair;
        }
        throw UserException.usage(
                PostgresError.UNKNOWN_WINNER.with(
                        winner, pair.here().name(), pair.there().name()),
                Suggestion.of("muster reconcile --winner %s", pair.there().name()));
    }
}
