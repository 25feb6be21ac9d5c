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
    public String plan(RecoveryEntry.Started begun, List<PlannedStep> steps) {
        StringBuilder text = new StringBuilder("Servers and their reported state, the newest log first:\n");
        List<MemberReport> ranked = new SurvivorSelection(begun.site(), begun.accounts()).ranked();
        ranked.forEach(account -> line(text, account.node(), account.describe()));
        begun.accounts().stream()
                .filter(account -> !ranked.contains(account))
                .forEach(account -> line(text, account.node(), account.describe()));
        MemberReport survivor = begun.accounts().stream()
                .filter(account -> account.node().equals(begun.survivor()))
                .findFirst()
                .orElseThrow();
        text.append('\n');
        line(
                text,
                "survivor",
                begun.snapshot().isEmpty()
                        ? begun.survivor() + " continues with its own data"
                        : "%s continues with the snapshot %s".formatted(begun.survivor(), begun.snapshot()));
        line(
                text,
                "copy first",
                "%.1f MB of data and snapshots on %s; its disk has %.1f MB free"
                        .formatted(
                                (survivor.databaseBytes() + survivor.snapshotBytes()) / 1e6,
                                begun.survivor(),
                                survivor.roomBytes() / 1e6));
        String given = begun.accounts().stream()
                .map(MemberReport::node)
                .filter(node -> begun.servers().stream()
                        .noneMatch(server -> server.node().equals(node)))
                .collect(Collectors.joining(", "));
        if (!given.isEmpty()) {
            line(text, "given up", given + ": must never run again with the data that it has");
        }
        text.append("\nSteps, each on its node:\n");
        steps.forEach(step -> text.append("  %-4s  %s%n"
                .formatted(
                        Paragraph.line(step.server().node()),
                        Paragraph.line(step.command().text()))));
        return text.append('\n').toString();
    }

    /**
     * Returns the result.
     *
     * @param begun the start of the recovery
     * @param ending the result of the recovery
     * @param lostKeys the path of the file with all keys whose changes were discarded
     */
    public String ending(RecoveryEntry.Started begun, EtcdRecovery.RecoveryResult ending, String lostKeys) {
        StringBuilder text = new StringBuilder("\n%d of %d servers vote, in term %d.\n\n"
                .formatted(ending.voters(), begun.servers().size(), ending.term()));
        line(text, "serves", "after " + seconds(ending.serves()));
        line(text, "redundant", "after " + seconds(ending.whole()) + ", from the beginning of this command");
        line(text, "copy", ending.copy());
        line(text, "lost", lost(begun, ending.loss()));
        ending.loss().keys().stream().limit(NAMED_KEYS).forEach(key -> line(text, "", key));
        if (ending.loss().keys().size() > NAMED_KEYS) {
            line(text, "", "… and %d more, in %s".formatted(ending.loss().keys().size() - NAMED_KEYS, lostKeys));
        }
        return text.toString();
    }

    private static String lost(RecoveryEntry.Started begun, DiscardedData loss) {
        String silent = begun.accounts().stream()
                .filter(account -> account.place() == null)
                .map(MemberReport::node)
                .collect(Collectors.joining(", "));
        String unknown = silent.isEmpty() ? "" : "; what only %s had acknowledged cannot be known".formatted(silent);
        if (loss.best().isEmpty()) {
            return "unknown: no member reported its revision" + unknown;
        }
        if (loss.revisions() == 0) {
            return "nothing that any member reported: revision %d is kept%s".formatted(loss.kept(), unknown);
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
