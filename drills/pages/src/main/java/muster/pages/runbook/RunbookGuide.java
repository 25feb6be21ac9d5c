package muster.pages.runbook;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import muster.engine.drill.Drill;
import muster.engine.drill.Runbook;
import muster.engine.drill.RunbookDecision;
import muster.engine.drill.RunbookStep;
import muster.pages.markup.Markdown;
import muster.pages.markup.Xml;
import muster.pages.runbook.PageBlocks.Part;

/** The parts of a drill's runbook for one kind of site, in Markdown. */
public final class RunbookGuide {

    private final Drill drill;
    private final SiteKind kind;
    private final RunbookRecording recording;
    private final PageBlocks blocks;

    /**
     * @param drill the drill
     * @param kind the kind of site
     * @param recording the recorded outputs of the commands
     */
    public RunbookGuide(Drill drill, SiteKind kind, RunbookRecording recording) {
        this.drill = drill;
        this.kind = kind;
        this.recording = recording;
        this.blocks = new PageBlocks(drill, kind);
    }

    private Runbook runbook() {
        return drill.runbook();
    }

    /** Returns what the operator notices first. */
    public String pager() {
        return runbook().pager();
    }

    /** Returns where to open a shell, and the block that sets the page's variables; empty if no command needs one. */
    public String setup() {
        String block = blocks.setup();
        return block.isEmpty() ? "" : ShellSetup.of(kind, drill) + "\n\n" + Markdown.fence("sh", block);
    }

    /** Returns the steps of the first five minutes. */
    public String first() {
        return steps(Part.first);
    }

    /** Returns the table of decisions, preceded by the advice for every case. */
    public String decide() {
        List<String> parts = new ArrayList<>();
        StringBuilder table = new StringBuilder();
        for (RunbookDecision row : runbook().decide()) {
            if (row.see().isEmpty()) {
                parts.add(row.action());
            } else {
                table.append("| %s | %s | %s |\n"
                        .formatted(cell(row.see()), cell(row.cause()), cell(withoutSelf(row.action()))));
            }
        }
        if (!table.isEmpty()) {
            parts.add("| What you see | What it is | What to do |\n|---|---|---|\n"
                    + table.toString().stripTrailing());
        }
        return String.join("\n\n", parts);
    }

    /** Returns the steps that end the outage; empty if there are none. */
    public String mitigate() {
        return steps(Part.mitigate);
    }

    /** Returns the steps that verify the recovery. */
    public String verify() {
        return steps(Part.verify);
    }

    /** Returns what to do on the next day; may be empty. */
    public String after() {
        return runbook().after();
    }

    /** Shared advice can refer to this very page. */
    private String withoutSelf(String action) {
        return action.replaceAll(" (See|Go to) `%s`\\.".formatted(Pattern.quote(IncidentDrills.page(drill))), "");
    }

    private static String cell(String text) {
        return text.strip().replaceAll("\\s+", " ").replace("|", "\\|");
    }

    private String steps(Part part) {
        List<RunbookStep> steps = blocks.steps(part);
        List<String> parts = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            RunbookStep step = steps.get(i);
            parts.add(steps.size() == 1 ? step.action() : "**%d.** %s".formatted(i + 1, step.action()));
            blocks.excuse(step).ifPresent(parts::add);
            String block = blocks.block(part, step);
            if (!block.isEmpty()) {
                parts.add(Markdown.fence("sh", block));
            }
            if (!step.shows().isEmpty() && blocks.excuse(step).isEmpty()) {
                parts.add(step.shows());
            }
            if (!block.isEmpty()) {
                recording
                        .sample(part, blocks.command(part, step), kind)
                        .map(RunbookGuide::folded)
                        .ifPresent(parts::add);
            }
        }
        return String.join("\n\n", parts);
    }

    private static String folded(RunbookRecording.Output sample) {
        return "<details><summary>Sample. %s</summary>\n\n%s\n\n</details>"
                .formatted(Xml.escape(sample.when()), Markdown.fence("text", sample.text()));
    }
}
