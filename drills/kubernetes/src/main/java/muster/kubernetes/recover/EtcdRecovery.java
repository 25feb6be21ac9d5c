package muster.kubernetes.recover;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.cluster.Procedure;
import muster.engine.error.ClusterException;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds an etcd cluster that has lost quorum from one of its members. Every step is idempotent: after a crash,
 * the recovery continues from the same journal.
 */
public final class EtcdRecovery {

    /** The name of the file with the discarded keys, one per line, in the journal's folder. */
    public static final String LOST = "lost-keys";

    private static final String KEYS = "keys-before";
    private static final String SNAPSHOT = "snapshot-revision";
    private static final Duration SETTLES = Duration.ofSeconds(60);
    private static final Pattern REVISION = Pattern.compile("revision (\\d+)");

    private final RecoveryScript script;

    /**
     * Creates a recovery that runs its steps directly.
     *
     * @param access the access to the nodes
     */
    public EtcdRecovery(NodeAccess access) {
        this.script = new RecoveryScript(access);
    }

    /**
     * Creates a recovery that runs its steps through a gate.
     *
     * @param session runs the steps
     */
    public EtcdRecovery(NodeAccess access, Procedure.Guards session) {
        this.script = new RecoveryScript(access, session);
    }

    /** Returns the text of the script that runs every step, so that a site can install it on its nodes. */
    public static String script() {
        return RecoveryScript.text();
    }

    /** Receives the progress of a recovery. */
    public interface RecoveryListener {
        /** Called when a step begins. */
        void begins(PlannedStep step);

        /** Called when a step is done, or if an earlier run has already done it. */
        void done(PlannedStep step, String text);
    }

    /**
     * The result of a recovery.
     *
     * @param voters the number of voters
     * @param term the raft term of all members
     * @param serves the time from the start of the recovery until a server responded
     * @param whole the time from the start of the recovery until the last voter had joined
     * @param loss the discarded data
     * @param copy the survivor's message about the backup of its data
     */
    public record RecoveryResult(
            int voters, long term, Duration serves, Duration whole, DiscardedData loss, String copy) {}

    /** Returns a report from every server. Read-only. */
    public List<MemberReport> survey(List<RecoverableServer> servers) throws InterruptedException {
        List<MemberReport> reports = new ArrayList<>();
        for (RecoverableServer server : servers) {
            reports.add(script.survey(server));
        }
        return reports;
    }

    /** Returns the steps of a recovery. */
    public static List<PlannedStep> steps(RecoveryEntry.Started startEntry) {
        return PlannedStep.of(startEntry);
    }

    /**
     * Runs all steps that are not done yet.
     *
     * @throws ClusterException if a step fails; this method may then be called again
     * @throws InterruptedException if this thread is interrupted; a step that is running on a node continues there
     */
    public RecoveryResult run(RecoveryJournal journal, RecoveryListener listener) throws InterruptedException {
        prepare(journal, listener);
        return finish(journal, listener);
    }

    /**
     * Runs the steps that can still be reverted: stops every server, and copies the survivor's data.
     *
     * @throws ClusterException if a step fails; the recovery may then be continued or canceled
     * @throws InterruptedException if this thread is interrupted
     */
    void prepare(RecoveryJournal journal, RecoveryListener listener) throws InterruptedException {
        noteKeys(journal);
        noteSnapshot(journal);
        List<PlannedStep> steps = PlannedStep.of(journal.begun());
        perform(journal, steps.subList(0, border(steps)), listener);
    }

    /**
     * Runs the remaining steps. After the first of them has succeeded, the recovery cannot be reverted and must be
     * completed.
     */
    RecoveryResult finish(RecoveryJournal journal, RecoveryListener listener) throws InterruptedException {
        RecoveryEntry.Started startEntry = journal.begun();
        List<PlannedStep> steps = PlannedStep.of(startEntry);
        perform(journal, steps.subList(border(steps), steps.size()), listener);
        MemberReport survivor = verified(startEntry);
        RecoveryResult recoveryResult = ending(journal, survivor);
        for (RecoverableServer server : startEntry.servers()) {
            script.step(server, "clear", startEntry.id(), "", Duration.ofSeconds(30));
        }
        journal.append(new RecoveryEntry.Closed(Instant.now()));
        return recoveryResult;
    }

    /**
     * Returns whether the cluster has a quorum again although no member was reset. Either the nodes of a drill have
     * restored the data that the drill had moved away, or somebody has restarted the other servers.
     */
    public boolean superseded(RecoveryJournal journal) throws InterruptedException {
        RecoveryEntry.Started startEntry = journal.begun();
        if (!startEntry.rehearsed() && !startEntry.snapshot().isEmpty()) {
            return false;
        }
        List<MemberReport> reports = survey(startEntry.servers());
        return reports.stream().noneMatch(MemberReport::reset)
                && reports.stream().anyMatch(MemberReport::serves);
    }

    private static int border(List<PlannedStep> steps) {
        int border = 0;
        while (!steps.get(border).verb().equals(PlannedStep.RESET)) {
            border++;
        }
        return border;
    }

    private void perform(RecoveryJournal journal, List<PlannedStep> steps, RecoveryListener listener)
            throws InterruptedException {
        RecoveryEntry.Started startEntry = journal.begun();
        for (PlannedStep step : steps) {
            Optional<RecoveryEntry.Done> done = journal.done(step.name());
            if (done.isPresent()) {
                listener.done(step, done.get().output());
                continue;
            }
            listener.begins(step);
            if (step.verb().equals(PlannedStep.RESET)) {
                requireAllDown(startEntry);
            }
            String text = script.step(step, startEntry.id());
            journal.append(new RecoveryEntry.Done(step.name(), Instant.now(), text));
            listener.done(step, text);
        }
    }

    /** Returns the path of the snapshot that a drill saved on a server. */
    String saved(RecoverableServer server) throws InterruptedException {
        return script.saved(server);
    }

    /** A server that has started again in the meantime would form a second cluster next to the rebuilt one. */
    private void requireAllDown(RecoveryEntry.Started startEntry) throws InterruptedException {
        for (RecoverableServer server : startEntry.servers()) {
            if (!server.node().equals(startEntry.survivor())) {
                script.step(server, "stopped", startEntry.id(), "", Duration.ofSeconds(20));
            }
        }
    }

    /**
     * Saves the keys of the member with the most recent data before it is stopped. Does so only if the member
     * responds and the recovery will discard some of its data.
     */
    private void noteKeys(RecoveryJournal journal) throws InterruptedException {
        RecoveryEntry.Started startEntry = journal.begun();
        MemberReport best = best(startEntry);
        if (best == null || journal.done(KEYS).isPresent()) {
            return;
        }
        boolean loses = best.answers()
                && (!startEntry.snapshot().isEmpty() || !best.node().equals(startEntry.survivor()));
        if (loses
                && steps(startEntry).stream()
                        .noneMatch(step -> journal.done(step.name()).isPresent())) {
            RecoverableServer server = server(startEntry, best.node());
            write(journal.folder().resolve(KEYS), server == null ? "" : script.keys(server));
        }
        journal.append(new RecoveryEntry.Done(KEYS, Instant.now(), ""));
    }

    /** Some versions of K3s raise the revision when they restore, so only the file shows where its history ends. */
    private void noteSnapshot(RecoveryJournal journal) throws InterruptedException {
        RecoveryEntry.Started startEntry = journal.begun();
        RecoverableServer survivor = server(startEntry, startEntry.survivor());
        if (survivor != null
                && !startEntry.snapshot().isEmpty()
                && journal.reversible()
                && journal.done(SNAPSHOT).isEmpty()) {
            OptionalLong revision =
                    script.snapshot(survivor, startEntry.snapshot()).revision();
            journal.append(new RecoveryEntry.Done(
                    SNAPSHOT, Instant.now(), revision.isPresent() ? "revision " + revision.getAsLong() : ""));
        }
    }

    private MemberReport verified(RecoveryEntry.Started startEntry) throws InterruptedException {
        long giveUp = System.nanoTime() + SETTLES.toNanos();
        while (true) {
            List<MemberReport> reports = survey(startEntry.servers());
            String wrong = findProblem(reports);
            if (wrong.isEmpty()) {
                return reports.stream()
                        .filter(report -> report.node().equals(startEntry.survivor()))
                        .findFirst()
                        .orElseThrow();
            }
            if (System.nanoTime() > giveUp) {
                throw new ClusterException(KubernetesError.RECOVERY_INCOMPLETE.with(wrong));
            }
            Thread.sleep(Duration.ofSeconds(1));
        }
    }

    private static String findProblem(List<MemberReport> reports) {
        long terms = reports.stream()
                .map(report -> report.raftPosition() == null
                        ? -1
                        : report.raftPosition().term())
                .distinct()
                .count();
        for (MemberReport report : reports) {
            if (report.raftPosition() == null || !report.serves()) {
                return "%s does not serve: %s".formatted(report.node(), report.describe());
            }
            if (report.voters() != reports.size()) {
                return "%s knows %d voters of %d".formatted(report.node(), report.voters(), reports.size());
            }
        }
        return terms == 1 ? "" : "they are in different terms";
    }

    private static RecoveryResult ending(RecoveryJournal journal, MemberReport survivor) {
        RecoveryEntry.Started startEntry = journal.begun();
        RecoveryEntry.Done started =
                journal.done("start " + startEntry.survivor()).orElseThrow();
        MemberReport best = best(startEntry);
        long bestRevision = best == null || best.raftPosition() == null
                ? 0
                : best.raftPosition().revision();
        DiscardedData loss = DiscardedData.of(
                best == null ? "" : best.node(),
                bestRevision,
                kept(
                        startEntry,
                        journal.done(SNAPSHOT)
                                .filter(noted -> !noted.output().isEmpty())
                                .orElse(started)),
                read(journal.folder().resolve(KEYS)));
        write(journal.folder().resolve(LOST), String.join("\n", loss.keys()) + "\n");
        MemberReport.RaftPosition position = survivor.raftPosition();
        return new RecoveryResult(
                survivor.voters(),
                position == null ? 0 : position.term(),
                Duration.between(startEntry.at(), started.at()),
                Duration.between(startEntry.at(), Instant.now()),
                loss,
                journal.done("copy " + startEntry.survivor())
                        .map(RecoveryEntry.Done::output)
                        .orElse(""));
    }

    /**
     * Returns the revision from which the cluster continued. If the survivor kept its own data and its last
     * revision was known, it is that one. Otherwise it is that of the snapshot, or else the first one that the
     * survivor reported after the reset.
     */
    private static long kept(RecoveryEntry.Started startEntry, RecoveryEntry.Done started) {
        Optional<MemberReport.RaftPosition> own = startEntry.reports().stream()
                .filter(report -> report.node().equals(startEntry.survivor()))
                .map(MemberReport::raftPosition)
                .filter(Objects::nonNull)
                .findFirst();
        Matcher matcher = REVISION.matcher(started.output());
        long first = matcher.find() ? Long.parseLong(matcher.group(1)) : 0;
        return startEntry.snapshot().isEmpty()
                ? own.map(MemberReport.RaftPosition::revision).orElse(first)
                : first;
    }

    private static @Nullable MemberReport best(RecoveryEntry.Started startEntry) {
        List<MemberReport> ranked = new SurvivorSelection(startEntry.site(), startEntry.reports()).ranked();
        return ranked.isEmpty() ? null : ranked.getFirst();
    }

    private static @Nullable RecoverableServer server(RecoveryEntry.Started startEntry, String node) {
        return startEntry.servers().stream()
                .filter(server -> server.node().equals(node))
                .findFirst()
                .orElse(null);
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.exists(file) ? Files.readString(file) : "";
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
