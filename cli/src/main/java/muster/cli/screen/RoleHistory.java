package muster.cli.screen;

import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Remembers the roles of all members, and shows how they changed. One letter stands for {@value #SECONDS} seconds. */
public final class RoleHistory {

    private static final int SECONDS = 5;
    private static final int LETTERS = 60;
    private static final int CHANGES = 5;
    private static final int COLUMN = 11;

    private final Map<String, StringBuilder> letters = new LinkedHashMap<>();
    private final Map<String, String> roles = new LinkedHashMap<>();
    private final List<String> changes = new ArrayList<>();
    private long slot = -1;

    /**
     * Adds the current roles.
     *
     * @param current the role of each member: "leader", "primary", "no answer"
     * @param now the time of day
     */
    public void add(Map<String, String> current, LocalTime now) {
        long at = now.toSecondOfDay() / SECONDS;
        boolean next = at != slot;
        slot = at;
        current.forEach((member, role) -> {
            StringBuilder line = letters.computeIfAbsent(member, missing -> new StringBuilder());
            if (next || line.isEmpty()) {
                line.append(letter(role));
            } else if (letter(role) == '-') {
                // An interruption remains visible, even if the member answers again within these seconds.
                line.setCharAt(line.length() - 1, '-');
            }
            line.delete(0, Math.max(0, line.length() - LETTERS));
            String before = roles.put(member, role);
            if (before != null && !before.equals(role)) {
                changes.add("%s %s: %s → %s".formatted(now.truncatedTo(ChronoUnit.SECONDS), member, before, role));
            }
        });
        while (changes.size() > CHANGES) {
            changes.removeFirst();
        }
    }

    private static char letter(String role) {
        return switch (role) {
            case "leader" -> 'L';
            case "primary" -> 'P';
            case "follower" -> 'f';
            case "standby" -> 's';
            case "learner" -> 'l';
            default -> '-';
        };
    }

    /** Returns the text to print. */
    public String show() {
        StringBuilder screen = new StringBuilder();
        letters.forEach((member, line) -> screen.append(Paragraph.labelled("  " + member, COLUMN, line.toString()))
                .append('\n'));
        for (int i = 0; i < changes.size(); i++) {
            screen.append(Paragraph.labelled(i == 0 ? "  changed" : "", COLUMN, changes.get(i)))
                    .append('\n');
        }
        return screen.append("  %d s per letter: L leader, P primary, f follower, s standby, - none. q quits\n"
                        .formatted(SECONDS))
                .toString();
    }
}
