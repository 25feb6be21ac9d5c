package muster.study.exam;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import muster.engine.command.ForeignText;
import muster.engine.member.StoreKind;
import muster.engine.report.Findings;
import muster.engine.report.Findings.Lane;
import muster.engine.report.Findings.RolePeriod;
import muster.engine.report.Report;

/** The roles of all members over the time of a run, as lines of at most 78 characters. */
public final class RoleChart {

    private static final int LETTERS = 60;
    private static final int NAME = 14;

    private record Row(Lane lane, boolean elects) {}

    private RoleChart() {}

    /** Returns a line for each member, then the time axis and the legend. */
    public static List<String> of(Report report) {
        Findings findings = report.findings();
        List<Row> rows = new ArrayList<>();
        findings.secondary().forEach(other -> add(rows, other.lanes(), other.store()));
        add(rows, findings.lanes(), findings.facts().store());
        long from = Math.max(0, report.evidence().stepsBeginNanos());
        long to = Math.max(
                from + LETTERS, Math.min(findings.endNanos(), report.evidence().stepsEndNanos()));
        int width = Math.min(
                NAME,
                rows.stream()
                        .mapToInt(row -> row.lane().member().length())
                        .max()
                        .orElse(0));
        List<String> lines = new ArrayList<>();
        for (Row row : rows) {
            StringBuilder line = new StringBuilder(name(row.lane().member(), width));
            for (int slot = 0; slot < LETTERS; slot++) {
                line.append(
                        letter(row, from + (to - from) * slot / LETTERS, from + (to - from) * (slot + 1) / LETTERS));
            }
            lines.add(line.toString());
        }
        String end = ExamView.clock(Duration.ofNanos(to - from));
        lines.add(name("", width) + "0:00" + " ".repeat(LETTERS - 4 - end.length()) + end);
        lines.add("L leader, f follower, P primary, s standby, ? follows nobody, - no answer");
        return lines;
    }

    private static void add(List<Row> rows, List<Lane> lanes, String store) {
        lanes.forEach(lane -> rows.add(new Row(lane, StoreKind.of(store).leader() != StoreKind.Leader.PROMOTED)));
    }

    /** Names differ at their end, so a long one loses its beginning. */
    private static String name(String member, int width) {
        String line = ForeignText.line(member);
        String shown = line.substring(Math.max(0, line.length() - width));
        return shown + " ".repeat(width - shown.length() + 2);
    }

    /** An outage shows however short it was; otherwise the last role in the slot does. */
    private static char letter(Row row, long from, long to) {
        char letter = ' ';
        for (RolePeriod period : row.lane().stretches()) {
            if (period.fromNanos() >= to) {
                break;
            }
            letter = letter(period.state(), row.elects());
            if (letter == '-' && period.toNanos() > from) {
                break;
            }
        }
        return letter;
    }

    private static char letter(String state, boolean elects) {
        return switch (state) {
            case "leader" -> elects ? 'L' : 'P';
            case "follower", "learner" -> elects ? 'f' : 's';
            case "no-leader" -> '?';
            default -> '-';
        };
    }
}
