package muster.cli.screen;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import muster.checker.verdict.VerdictKind;
import muster.engine.storage.ByteSize;
import muster.postgres.reconcile.salvage.SalvageReport;
import muster.postgres.reconcile.standby.LosingNode;
import muster.postgres.reconcile.standby.Precondition;
import muster.postgres.reconcile.standby.StandbyVerification;
import muster.postgres.reconcile.survey.SplitBrainReport;
import muster.postgres.reconcile.survey.Unsalvageable;
import org.jspecify.annotations.Nullable;

/** Shows a split brain: where the two primaries diverged, their differences, and what cannot be salvaged. */
public final class SplitBrainScreen {

    private static final int COLUMN = 11;

    private final Style style;

    /** @param style the style of the text */
    public SplitBrainScreen(Style style) {
        this.style = style;
    }

    /** Returns the text to print. "Here" is the first of the two servers. */
    public String show(SplitBrainReport findings) {
        String here = findings.sides().getFirst().server();
        String there = findings.sides().getLast().server();
        StringBuilder screen = new StringBuilder(style.bad("SPLIT BRAIN"))
                .append(" of cluster %s: %s and %s are both primaries\n\n"
                        .formatted(
                                Paragraph.line(findings.systemIdentifier()),
                                Paragraph.line(here),
                                Paragraph.line(there)));
        TextTable servers = new TextTable(false, true, true, true, true)
                .row("server", "timeline", "LSN", "past the fork", "transactions");
        for (SplitBrainReport.Side side : findings.sides()) {
            servers.row(
                    side.server(),
                    Integer.toString(side.timeline()),
                    side.end(),
                    ByteSize.describe(side.bytesPastFork()),
                    side.transactions() < 0 ? "unknown" : Integer.toString(side.transactions()));
        }
        servers.lines().forEach(line -> screen.append(line).append('\n'));
        screen.append('\n');
        line(screen, "fork", "they diverged at %s".formatted(findings.fork()));
        for (SplitBrainReport.Side side : findings.sides()) {
            if (side.commits() != null && side.transactions() > 0) {
                line(
                        screen,
                        "commits",
                        "%s: %s".formatted(side.server(), side.commits().describe()));
            }
        }
        findings.sides().stream()
                .filter(side -> !side.unreadable().isEmpty())
                .forEach(side -> line(
                        screen,
                        side.server(),
                        "without this WAL, it is unknown which side changed some rows: " + side.unreadable()));
        screen.append('\n');
        rows(screen, findings, here, there);
        unsalvageable(screen, findings.unsalvageable());
        line(
                screen,
                "risk",
                "a rewind of %s discards or reverts %d rows; of %s, %d"
                        .formatted(
                                here,
                                findings.lostByRewindHere(),
                                there,
                                findings.mirrored().lostByRewindHere()));
        lost(screen, findings, here);
        lost(screen, findings, there);
        return screen.toString();
    }

    /** Warns about committed changes that a salvage cannot save. Commits that only wait are salvaged after the server was stopped. */
    private void lost(StringBuilder screen, SplitBrainReport findings, String server) {
        long lost = findings.unsalvageable().stream()
                .filter(each -> each.lostWith(server))
                .filter(each -> each.kind() != Unsalvageable.Kind.WAITING_COMMIT)
                .count();
        if (lost > 0) {
            line(
                    screen,
                    "LOSS",
                    "a rewind of %s discards %d committed %s from this list that cannot be salvaged; muster reconcile asks first"
                            .formatted(server, lost, lost == 1 ? "change" : "changes"));
        }
    }

    /** Returns the prerequisites of pg_rewind. */
    public String preconditions(List<Precondition> preconditions) {
        StringBuilder screen = new StringBuilder("\n  pg_rewind needs\n");
        for (Precondition precondition : preconditions) {
            String grade = switch (precondition.state()) {
                case HOLDS -> VerdictKind.HOLDS.toString();
                case WILL_HOLD -> "comes";
                case FAILS -> "FAILS";
            };
            screen.append(Paragraph.labelled(
                            "    " + grade, COLUMN, precondition.name() + ": " + precondition.result()))
                    .append('\n');
        }
        boolean fails = preconditions.stream().anyMatch(each -> each.state() == Precondition.State.FAILS);
        line(
                screen,
                "way",
                fails
                        ? "pg_rewind cannot run; pg_basebackup rebuilds the loser's data"
                        : "pg_rewind, after its own dry run; pg_basebackup if that fails");
        return screen.toString();
    }

    /** Returns how to read the full copy of the loser's data. */
    public String kept(String command) {
        StringBuilder screen = new StringBuilder();
        line(screen, "kept", "a full copy of the losing side's data; to read it: " + command);
        return screen.toString();
    }

    /** Returns how to repeat the trial of a salvage that was not tried, or not with success. */
    public String untried(String command) {
        StringBuilder screen = new StringBuilder();
        line(screen, "untried", "these rows were not tested on a copy; to test them: " + command);
        return screen.toString();
    }

    /** Returns how to finish a reconciliation whose verification does not hold. */
    public String unverified(StandbyVerification verification, String command) {
        StringBuilder screen = new StringBuilder();
        String first = verification.broken() ? "Repair the standby" : "Pause the writers, let the standby catch up";
        line(
                screen,
                "OPEN",
                "no drill starts until every proof holds. %s, and verify again: %s".formatted(first, command));
        return screen.toString();
    }

    /** Warns that a server's machine has no room for a full copy of the data. */
    public String noRoom(String server, LosingNode.CopySpace space) {
        StringBuilder screen = new StringBuilder();
        line(screen, "ROOM", "%s: no full copy of its data can be kept: %s".formatted(server, space.describe()));
        return screen.toString();
    }

    /** Returns the next command. */
    public String next() {
        StringBuilder screen = new StringBuilder();
        line(screen, "next", "muster reconcile: asks which side wins, salvages, rewinds, verifies");
        return screen.toString();
    }

    /**
     * Returns the result.
     *
     * @param salvage the salvaged rows; null if there is no salvage
     * @param kept the path of the full copy of the loser's data, on the loser's machine
     * @param verification the state of both servers
     * @param shorten abbreviates paths
     */
    public String ending(
            @Nullable SalvageReport salvage,
            String kept,
            StandbyVerification verification,
            Function<Path, String> shorten) {
        StringBuilder screen = new StringBuilder("\n");
        for (StandbyVerification.Proof proof : verification.proofs()) {
            String word = proof.result().toString();
            String text = Paragraph.labelled("  " + word, COLUMN + 2, proof.name() + ": " + proof.finding());
            screen.append(text.replaceFirst(word, style.verdict(proof.result())))
                    .append('\n');
        }
        screen.append('\n');
        if (salvage != null) {
            line(
                    screen,
                    "salvaged",
                    "%d rows existed only on the losing side %s, or were changed there: %s"
                            .formatted(salvage.rows(), salvage.loser(), shorten.apply(Path.of(salvage.folder()))));
            if (salvage.acknowledged() > 0) {
                line(screen, "told", "%d of them were acknowledged to clients".formatted(salvage.acknowledged()));
            }
            if (!salvage.lost().isEmpty()) {
                line(
                        screen,
                        "LOST",
                        "%d committed %s of %s not salvaged; the full copy of its data still has %s: %s"
                                .formatted(
                                        salvage.lost().size(),
                                        salvage.lost().size() == 1 ? "change" : "changes",
                                        salvage.loser() + (salvage.lost().size() == 1 ? " is" : " are"),
                                        salvage.lost().size() == 1 ? "it" : "them",
                                        kept));
                salvage.lost()
                        .forEach(each -> screen.append(Paragraph.labelled("    ", COLUMN, each.sentence()))
                                .append('\n'));
            }
            if (salvage.conflicts() > 0) {
                line(
                        screen,
                        "held",
                        "%d of the saved rows would overwrite a row of %s, or may mean something else there; conflicts.sql has each with its reason"
                                .formatted(salvage.conflicts(), salvage.winner()));
            }
            if (salvage.rows() > salvage.conflicts()) {
                line(screen, "limits", SalvageReport.LIMITS);
            }
            if (salvage.rows() > 0) {
                line(
                        screen,
                        "next",
                        "review it with the owner of the data; in the folder of each database, salvage.sql applies to %s the rows that %s did not change (psql -f salvage.sql DATABASE)%s"
                                .formatted(
                                        salvage.winner(),
                                        salvage.winner(),
                                        salvage.conflicts() == 0
                                                ? ""
                                                : ", and conflicts.sql has the others, one statement per row"));
            }
        }
        return screen.toString();
    }

    private void rows(StringBuilder screen, SplitBrainReport findings, String here, String there) {
        if (findings.tables().isEmpty()) {
            line(screen, "rows", "no row of a table with a primary key differs");
            return;
        }
        TextTable table = new TextTable(false, true, false).row("table", "rows", "changes since the fork");
        for (SplitBrainReport.TableChanges changes : findings.tables()) {
            for (SplitBrainReport.Count count : changes.rows()) {
                table.row(
                        changes.database() + "." + changes.table(),
                        Long.toString(count.rows()),
                        count.change()
                                .describe()
                                .replaceAll("\\bhere\\b", "on " + here)
                                .replaceAll("\\bthere\\b", "on " + there));
            }
        }
        table.lines().forEach(line -> screen.append(line).append('\n'));
        screen.append('\n');
    }

    private static void unsalvageable(StringBuilder screen, List<Unsalvageable> all) {
        List<Unsalvageable> differing =
                all.stream().filter(Unsalvageable::differs).toList();
        if (!differing.isEmpty()) {
            screen.append("  cannot be salvaged, and stays only in the kept copy of the loser's data\n");
            for (Unsalvageable each : differing) {
                String name = each.database().isEmpty() ? each.name() : each.database() + ": " + each.name();
                screen.append(Paragraph.labelled(
                                "    ",
                                6,
                                "%s: %s: %s%s".formatted(each.kind().describe(), name, each.state(), committed(each))))
                        .append('\n');
            }
            screen.append('\n');
        }
        String equal = all.stream()
                .filter(each -> !each.differs())
                .map(each -> "%s (%s)".formatted(each.name(), each.kind().describe()))
                .collect(Collectors.joining(", "));
        if (!equal.isEmpty()) {
            line(screen, "equal", equal);
        }
    }

    private static String committed(Unsalvageable each) {
        List<String> servers = each.committedOn();
        return servers == null || servers.isEmpty()
                ? ""
                : " (committed on %s)".formatted(String.join(" and ", servers));
    }

    private static void line(StringBuilder screen, String label, String text) {
        screen.append(Paragraph.labelled("  " + label, COLUMN, text)).append('\n');
    }
}
