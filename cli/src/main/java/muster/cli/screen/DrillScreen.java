package muster.cli.screen;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import muster.catalog.DrillTopic;
import muster.engine.drill.Drill;
import muster.engine.drill.Runbook;
import muster.engine.drill.RunbookStep;
import muster.engine.member.StoreKind;
import muster.engine.plan.Plan;
import muster.pages.decision.RunOptions;
import muster.pages.runbook.PageBlocks;
import muster.pages.runbook.SiteKind;

/** Shows the list of drills, or one drill. */
public final class DrillScreen {

    private static final int COLUMN = 13;

    private final Style style;

    /** @param style the style of the text */
    public DrillScreen(Style style) {
        this.style = style;
    }

    /**
     * A summary of a drill.
     *
     * @param name the drill's name
     * @param title the drill's title
     * @param believes the claim that it tests
     * @param teaches search terms
     * @param takes the effects of its faults, one line for each
     * @param recoveries how the faults are reverted, one line for each method
     * @param seconds the total length of its steps
     */
    public record Summary(
            String name,
            String title,
            String believes,
            List<String> teaches,
            List<String> takes,
            @JsonProperty("heals") List<String> recoveries,
            long seconds) {

        /** Returns the summary of a drill. */
        public static Summary of(Drill drill) {
            return new Summary(
                    drill.name(),
                    drill.title(),
                    drill.believes(),
                    drill.teaches(),
                    taken(drill),
                    recoveryMethods(drill),
                    drill.length().toSeconds());
        }
    }

    /** Returns the text to print, with a section for each group and a line for each drill; empty if there are no drills. */
    public String list(List<Drill> drills) {
        StringBuilder screen = new StringBuilder();
        for (DrillTopic group : DrillTopic.values()) {
            List<Drill> members = drills.stream()
                    .filter(drill -> DrillTopic.of(drill) == group)
                    .sorted(Comparator.comparing(DrillScreen::needsCluster).thenComparing(drill -> !first(drill)))
                    .toList();
            if (!members.isEmpty()) {
                screen.append(style.strong(group.question())).append('\n');
                lines(members).forEach(line -> screen.append(line).append('\n'));
                screen.append('\n');
            }
        }
        return screen.isEmpty()
                ? ""
                : screen.append("* try it first   + needs a cluster of yours; the others run in the lab\n")
                        .append("Next: muster drills show NAME · muster plan NAME · muster run NAME\n")
                        .toString();
    }

    private static List<String> lines(List<Drill> drills) {
        int names =
                drills.stream().mapToInt(drill -> drill.name().length()).max().orElse(0);
        return drills.stream()
                .map(drill -> Paragraph.labelled(
                        "  " + drill.name() + (needsCluster(drill) ? " +" : first(drill) ? " *" : ""),
                        names + 5,
                        drill.title()))
                .toList();
    }

    private static boolean first(Drill drill) {
        return drill.teaches().contains(DrillTopic.FIRST_STEPS);
    }

    private static boolean needsCluster(Drill drill) {
        return drill.needs() != StoreKind.Needs.ANY;
    }

    /**
     * Returns the text to print for one drill, with its file.
     *
     * @param drill the drill
     * @param text the contents of its file
     */
    public String show(Drill drill, String text) {
        StringBuilder screen = new StringBuilder(style.strong(drill.title())).append('\n');
        add(screen, "name", drill.name());
        add(screen, "believes", drill.believes());
        add(screen, "teaches", String.join(", ", drill.teaches()));
        faults(screen, drill);
        add(screen, "lasts", "about %d s".formatted(drill.length().toSeconds()));
        drill.checks().forEach(check -> add(screen, "expects", check.id() + ": " + check.allows()));
        if (drill.onProgram()) {
            add(screen, "run", "muster run %s [--program COMMAND] [--nodes N]".formatted(drill.name()));
        }
        if (drill.hasRunbook()) {
            add(screen, "decision", drill.decision().question("your site"));
            for (RunOptions.OptionCommand option : RunOptions.all(drill)) {
                add(screen, "", option.option());
                command(screen, option.command());
            }
            runbook(screen, drill);
        }
        screen.append('\n');
        text.lines().forEach(line -> screen.append(style.faint("  " + line)).append('\n'));
        return screen.toString();
    }

    private static void runbook(StringBuilder screen, Drill drill) {
        Runbook runbook = drill.runbook();
        add(screen, "pager", runbook.pager());
        PageBlocks blocks = new PageBlocks(drill, SiteKind.defaultFor(drill));
        for (RunbookStep step : runbook.first()) {
            add(screen, "first", step.action());
            command(screen, blocks.command(PageBlocks.Part.first, step));
        }
        runbook.decide()
                .forEach(row -> add(
                        screen,
                        "decide",
                        row.see().isEmpty()
                                ? row.action()
                                : "%s → %s → %s".formatted(row.see().strip(), row.cause(), row.action())));
        // These commands are safe only with the variables and guards of the page.
        runbook.mitigate().forEach(step -> add(screen, "mitigate", step.action()));
        runbook.verify().forEach(step -> add(screen, "verify", step.action()));
        if (!runbook.after().isEmpty()) {
            add(screen, "after", runbook.after());
        }
        add(screen, "page", "muster runbook " + drill.name());
    }

    /** Adds a command, which is never wrapped, so that it can be copied. */
    private static void command(StringBuilder screen, String command) {
        command.strip()
                .lines()
                .filter(line -> !line.isBlank())
                .forEach(line -> screen.append(" ".repeat(COLUMN))
                        .append(Paragraph.line(line))
                        .append('\n'));
    }

    private static void faults(StringBuilder screen, Drill drill) {
        taken(drill).forEach(line -> add(screen, "fault", line));
        recoveryMethods(drill).forEach(line -> add(screen, "recovery", line));
    }

    private static List<String> taken(Drill drill) {
        Stream<String> own = Plan.PlannedProgram.of(drill).stream().flatMap(program -> program.provokes().stream());
        return Stream.concat(
                        drill.injects().stream()
                                .map(inject -> "%s: %s, for %d s"
                                        .formatted(
                                                inject.target().describe(),
                                                inject.fault().effectText(),
                                                inject.holds().toSeconds())),
                        own)
                .toList();
    }

    private static List<String> recoveryMethods(Drill drill) {
        return drill.injects().stream()
                .map(inject -> inject.fault().recoveryText())
                .distinct()
                .toList();
    }

    private static void add(StringBuilder screen, String label, String text) {
        screen.append(Paragraph.labelled("  " + label, COLUMN, text)).append('\n');
    }
}
