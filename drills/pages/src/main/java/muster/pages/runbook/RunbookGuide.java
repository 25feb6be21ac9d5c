package muster.pages.runbook;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import muster.engine.drill.Drill;
import muster.engine.drill.Runbook;
import muster.engine.drill.RunbookDecision;
import muster.engine.drill.RunbookStep;
import muster.pages.markup.Markdown;

/** The parts of a drill's runbook for one kind of site, in Markdown. */
public final class RunbookGuide {

    private final Drill drill;
    private final SiteKind kind;
    private final RunbookRecording recording;

    /**
     * @param drill the drill
     * @param kind the kind of site
     * @param recording the recorded outputs of the commands
     */
    public RunbookGuide(Drill drill, SiteKind kind, RunbookRecording recording) {
        this.drill = drill;
        this.kind = kind;
        this.recording = recording;
    }

    private Runbook runbook() {
        return drill.runbook();
    }

    /** Returns what the operator notices first. */
    public String pager() {
        return runbook().pager();
    }

    /** Returns how to prepare a shell, with the recorded outputs of the commands in it. */
    public String setup() {
        String text = kind.setup(drill);
        for (PageCommand command : PageCommand.of(text)) {
            String block = Markdown.fence("sh", command.text());
            Optional<RunbookRecording.Output> output = recording.setup(command.text());
            if (output.isPresent()) {
                text = text.replace(block, block + "\n\n" + output(command.text(), output.get()));
            }
        }
        return text;
    }

    /** Returns the steps of the first five minutes. */
    public String first() {
        return steps("first", runbook().first());
    }

    /** Returns the table of decisions, preceded by the advice for every case. */
    public String decide() {
        List<String> blocks = new ArrayList<>();
        StringBuilder table = new StringBuilder();
        for (RunbookDecision row : runbook().decide()) {
            if (row.see().isEmpty()) {
                blocks.add(row.action());
            } else {
                table.append("| %s | %s | %s |\n"
                        .formatted(cell(row.see()), cell(row.cause()), cell(withoutSelf(row.action()))));
            }
        }
        if (!table.isEmpty()) {
            blocks.add("| What you see | What it is | What to do |\n|---|---|---|\n"
                    + table.toString().stripTrailing());
        }
        return String.join("\n\n", blocks);
    }

    /** Returns the steps that end the outage; empty if there are none. */
    public String mitigate() {
        return steps("mitigate", runbook().mitigate());
    }

    /** Returns the steps that verify the recovery. */
    public String verify() {
        return steps("verify", runbook().verify());
    }

    /** Returns what to do on the next day; may be empty. */
    public String after() {
        return runbook().after();
    }

    /** Shared advice can refer to this very page. */
    private String withoutSelf(String action) {
        return action.replaceAll(" (See|Go to) `%s`\\.".formatted(Pattern.quote(drill.name())), "");
    }

    private static String cell(String text) {
        return text.strip().replaceAll("\\s+", " ").replace("|", "\\|");
    }

    private String steps(String part, List<RunbookStep> steps) {
        List<String> blocks = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            RunbookStep step = steps.get(i);
            blocks.add(steps.size() == 1 ? step.action() : "**%d.** %s".formatted(i + 1, step.action()));
            String command = kind.command(step).strip();
            if (!command.isEmpty()) {
                blocks.add(Markdown.fence("sh", PageCommand.heading(step) + command));
                recording
                        .output(part, step)
                        .map(output -> output(command, output))
                        .ifPresent(blocks::add);
            }
            if (!step.shows().isEmpty()) {
                blocks.add(step.shows());
            }
        }
        return String.join("\n\n", blocks);
    }

    /** Names the recorded command above its output if it is another one, unless only the way to {@code psql} differs. */
    private static String output(String command, RunbookRecording.Output output) {
        if (!output.command().equals(command) && !output.command().startsWith("psql ")) {
            return "%s\n\n%s"
                    .formatted(
                            output.when(),
                            Markdown.fence("text", "$ %s\n%s".formatted(output.command(), output.text())));
        }
        return output.text().isEmpty()
                ? output.when() + " no output."
                : "%s\n\n%s".formatted(output.when(), Markdown.fence("text", output.text()));
    }
}
