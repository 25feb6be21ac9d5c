package muster.cli.screen;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.command.Suggestion;
import muster.engine.member.Member;
import muster.sites.registry.SiteEntry;
import muster.study.exam.ExamView;
import muster.study.exam.IncidentLesson;
import muster.study.exam.PracticeResult;
import muster.study.exam.PracticeResult.DebriefLine;
import org.jspecify.annotations.Nullable;

/** Shows the task and the debriefing of a practice. */
public final class PracticeScreen {

    private static final int COLUMN = 10;

    private final Style style;

    /** @param style the style of the text */
    public PracticeScreen(Style style) {
        this.style = style;
    }

    /** Returns what to do, and how to enter the lab. */
    public String labTask() {
        return task("in the lab") + ExamScreen.LAB_ACCESS;
    }

    /**
     * Returns what to do, and how to enter the site.
     *
     * @param etcd the members of etcd, at least one
     * @param postgres the PostgreSQL servers; empty if none can fail
     */
    public String siteTask(SiteEntry site, List<Member> etcd, List<Member> postgres) {
        StringBuilder screen = new StringBuilder(task("on " + Paragraph.line(site.name())))
                .append("In a second terminal, use your own tools. For example:\n");
        screen.append(Paragraph.command(Suggestion.of("muster status --site %s --watch", site.name())));
        if (site.ssh() != null) {
            screen.append(ExamScreen.shell(site, etcd, "a shell on the node"));
            if (!postgres.isEmpty()) {
                screen.append(ExamScreen.shell(site, postgres, "a shell with psql"));
            }
        }
        screen.append("""

                Text that you type before Enter becomes a note in the debriefing.
                If a unit does not start again, systemctl status shows what prevents it.
                """);
        if (!postgres.isEmpty()) {
            screen.append("In a PostgreSQL pod, sh /muster/server.sh starts and rejoins its server.\n");
        }
        return screen.append('\n').toString();
    }

    private String task(String place) {
        return "%s%n%n"
                .formatted(style.strong("Something %s will fail soon. Find out what, and repair it.".formatted(place)));
    }

    /**
     * Returns what happened, next to what the person did.
     *
     * @param others what else happened meanwhile, and what the person typed
     * @param again the command that repeats this incident
     */
    public String debriefing(PracticeResult result, List<DebriefLine> others, String again) {
        StringBuilder screen = new StringBuilder("\n")
                .append(style.strong(
                        result.repaired() == null ? "Muster repaired it before you did." : "You repaired it."))
                .append("\n\n");
        Stream.concat(result.moments().stream(), others.stream())
                .sorted(Comparator.comparing(DebriefLine::at))
                .forEach(moment -> screen.append(Paragraph.labelled(
                                "  %6s".formatted(ExamView.clock(moment.at())), COLUMN, moment.text()))
                        .append('\n'));
        return screen.append("""

                  noticed after %s, named after %s, repaired after %s
                  %d wrong, %d with a minute each for hints
                  again: %s
                """.formatted(
                                since(result, result.noticed()),
                                result.diagnosis() == null ? "–" : ExamView.clock(result.diagnosis()),
                                since(result, result.repaired()),
                                result.wrong(),
                                result.hints(),
                                Paragraph.line(again)))
                .toString();
    }

    /**
     * Returns what the incident teaches, and where its runbook is.
     *
     * @param page the path of the runbook page that comes with Muster
     * @param site the site of the practice
     */
    public String lesson(IncidentLesson lesson, String page, String site) {
        return "%n%s%n  runbook  %s%n           %s%n"
                .formatted(
                        Paragraph.labelled("  lesson", COLUMN + 1, lesson.text()),
                        Paragraph.line(page),
                        Paragraph.line(Suggestion.of("muster runbook %s --site %s", lesson.drill(), site)
                                .text()));
    }

    private static String since(PracticeResult result, @Nullable Duration at) {
        return at == null ? "–" : ExamView.clock(at.minus(result.happened()));
    }
}
