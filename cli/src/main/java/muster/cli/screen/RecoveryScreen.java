package muster.cli.screen;

import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import muster.kubernetes.recover.DiscardedData;
import muster.kubernetes.recover.EtcdRecovery;
import muster.kubernetes.recover.MemberReport;
import muster.kubernetes.recover.PlannedStep;
import muster.kubernetes.recover.RecoveryEntry;
import muster.kubernetes.recover.SurvivorSelection;

/** Shows the plan and the result of an etcd recovery. */
public final class RecoveryScreen {

    private static final int NAMED_KEYS = 10;
    private static final int COLUMN = 13;

    /** Returns the state of each server, the surviving server, and every command with its node. */
    public String plan(RecoveryEntry.Started startEntry, List<PlannedStep> steps) {
        StringBuilder text = new StringBuilder("Servers and their reported state, the newest log first:\n");
        List<MemberReport> ranked = new SurvivorSelection(startEntry.site(), startEntry.reports()).ranked();
        ranked.forEach(report -> line(text, report.node(), report.describe()));
        startEntry.reports().stream()
                .filter(report -> !ranked.contains(report))
                .forEach(report -> line(text, report.node(), report.describe()));
        MemberReport survivor = startEntry.reports().stream()
                .filter(report -> report.node().equals(startEntry.survivor()))
                .findFirst()
                .orElseThrow();
        text.append('\n');
        line(
                text,
                "survivor",
                startEntry.snapshot().isEmpty()
                        ? startEntry.survivor() + " continues with its own data"
                        : "%s continues with the snapshot %s".formatted(startEntry.survivor(), startEntry.snapshot()));
        line(
                text,
                "copy first",
                "%.1f MB of data and snapshots on %s; its disk has %.1f MB free"
                        .formatted(
                                (survivor.databaseBytes() + survivor.snapshotBytes()) / 1e6,
                                startEntry.survivor(),
                                survivor.freeBytes() / 1e6));
        String given = startEntry.reports().stream()
                .map(MemberReport::node)
                .filter(node -> startEntry.servers().stream()
                        .noneMatch(server -> server.node().equals(node)))
                .collect(Collectors.joining(", "));
        if (!given.isEmpty()) {
            line(text, "given up", given + ": must never start again with its current data");
        }
        text.append("\nSteps, each on its node:\n");
        steps.forEach(step -> text.append("  %-4s  %s%n"
                .formatted(
                        Paragraph.line(step.server().node()),
                        Paragraph.line(step.command().text()))));
        return text.append("""

                        "k3s server" runs in the unit k3s, with the server's own flags, files and
                        variables, except a server to join. A server without a token joins with the
                        one that K3s has stored. Your files are not changed.

                        """).toString();
    }

    /**
     * Returns the result.
     *
     * @param startEntry the start of the recovery
     * @param recoveryResult the result of the recovery
     * @param lostKeys the path of the file with all keys whose changes were discarded
     */
    public String ending(
            RecoveryEntry.Started startEntry, EtcdRecovery.RecoveryResult recoveryResult, String lostKeys) {
        StringBuilder text = new StringBuilder("\n%d of %d servers vote, in term %d.\n\n"
                .formatted(recoveryResult.voters(), startEntry.servers().size(), recoveryResult.term()));
        line(text, "serves", "after " + seconds(recoveryResult.serves()));
        line(
                text,
                "redundant",
                "after " + seconds(recoveryResult.whole()) + ", counted from the start of this command");
        line(text, "copy", recoveryResult.copy());
        line(text, "lost", lost(startEntry, recoveryResult.loss()));
        recoveryResult.loss().keys().stream().limit(NAMED_KEYS).forEach(key -> line(text, "", key));
        if (recoveryResult.loss().keys().size() > NAMED_KEYS) {
            line(
                    text,
                    "",
                    "… and %d more, in %s"
                            .formatted(recoveryResult.loss().keys().size() - NAMED_KEYS, lostKeys));
        }
        return text.toString();
    }

    private static String lost(RecoveryEntry.Started startEntry, DiscardedData loss) {
        String silent = startEntry.reports().stream()
                .filter(report -> report.raftPosition() == null)
                .map(MemberReport::node)
                .collect(Collectors.joining(", "));
        String unknown = silent.isEmpty() ? "" : "; writes that only %s had are unknown".formatted(silent);
        if (loss.best().isEmpty()) {
            return "unknown: no member reported its revision" + unknown;
        }
        if (loss.revisions() == 0) {
            return "no reported revision: revision %d is kept%s".formatted(loss.kept(), unknown);
        }
        return "%d revisions, %d to %d, which %s had; %d keys were changed in them%s"
                .formatted(
                        loss.revisions(),
                        loss.kept() + 1,
                        loss.bestRevision(),
                        loss.best(),
                        loss.keys().size(),
                        unknown);
    }

    private static String seconds(Duration length) {
        return "%.1f s".formatted(length.toMillis() / 1000.0);
    }

    private static void line(StringBuilder text, String label, String words) {
        text.append(Paragraph.labelled("  " + label, COLUMN, words)).append('\n');
    }
}
