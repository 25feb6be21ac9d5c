package muster.cli.screen;

import java.util.List;
import muster.kubernetes.doctor.SiteFinding;

/** Shows the result of {@code muster doctor} for a site. */
public final class DoctorScreen {

    private static final int COLUMN = 31;
    private static final int INDENT = 8;

    private final Style style;

    /** @param style the style of the text */
    public DoctorScreen(Style style) {
        this.style = style;
    }

    /** Returns the text to print, with one row for each finding, grouped by area. */
    public String show(String site, List<SiteFinding> findings) {
        StringBuilder screen = new StringBuilder();
        String area = "";
        for (SiteFinding each : findings) {
            if (!each.area().equals(area)) {
                area = each.area();
                screen.append(screen.isEmpty() ? "" : "\n")
                        .append(style.strong(area))
                        .append('\n');
            }
            row(screen, each);
        }
        long unmet = findings.stream().filter(each -> !each.met()).count();
        screen.append(
                unmet == 0
                        ? "\n%s is ready for drills.\n".formatted(Paragraph.line(site))
                        : "\n%s: %d to fix.\n".formatted(Paragraph.line(site), unmet));
        return screen.toString();
    }

    /** Formats a met requirement in columns. One with a command uses the whole width. */
    private void row(StringBuilder screen, SiteFinding finding) {
        if (finding.met() && finding.remedy().isEmpty()) {
            String text = Paragraph.labelled("  ✓ " + finding.name(), COLUMN, finding.found());
            screen.append(text.replaceFirst("✓", style.good("✓"))).append('\n');
            return;
        }
        screen.append("  %s %s\n"
                .formatted(finding.met() ? style.warning("!") : style.bad("✗"), Paragraph.line(finding.name())));
        String text = finding.found() + "; next: " + finding.remedy();
        Paragraph.wrap(text, Paragraph.COLUMNS - INDENT)
                .forEach(line -> screen.append(" ".repeat(INDENT)).append(line).append('\n'));
    }
}
