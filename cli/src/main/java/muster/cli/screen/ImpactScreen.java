package muster.cli.screen;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import muster.engine.application.ApplicationImpact;
import muster.engine.application.ApplicationImpact.Remedy;
import muster.engine.application.ImpactReport;
import muster.engine.command.Suggestion;
import org.jspecify.annotations.Nullable;

/** Shows what each loss costs, then the changes that would help, each once under its number, and then how to test the prediction. */
public final class ImpactScreen {

    private static final int COLUMN = 9;
    private static final String INDENT = " ".repeat(COLUMN);

    private final Style style;
    private final StringBuilder screen = new StringBuilder();
    private final Map<Remedy, Integer> remedies = new LinkedHashMap<>();

    public ImpactScreen(Style style) {
        this.style = style;
    }

    /**
     * Returns the text to print.
     *
     * @param kubeconfig the file of a cluster that is no site; else null
     */
    public String show(ImpactReport report, @Nullable String kubeconfig) {
        report.losses().forEach(this::loss);
        if (!remedies.isEmpty()) {
            heading("What would help");
            remedies.forEach((remedy, number) -> {
                add("[" + number + "]", remedy.change() + ":");
                command(remedy.command());
            });
            screen.append('\n');
        }
        heading("To test this on " + report.site());
        report.notes().forEach(note -> add("note", note));
        String site = kubeconfig == null ? report.site() : "home";
        if (kubeconfig != null) {
            add("site", "Drills need a K3s site:");
            command(Suggestion.of(
                            "muster site add %s --kubeconfig %s --context %s --ssh ~/.ssh/config",
                            site, kubeconfig, report.site())
                    .text());
        }
        add(
                "probes",
                report.probes().isEmpty()
                        ? "No Ingress or Service has an outside address: muster site probe --help"
                        : "Keep those that matter:");
        report.probes()
                .forEach(probe -> command(Suggestion.of(
                                "muster site probe %s %s --application %s",
                                site, probe.name() + "=" + probe.url(), probe.application())
                        .text()));
        report.losses().stream()
                .max(Comparator.comparingLong(loss -> loss.applications().stream()
                        .filter(each -> each.effect().stops())
                        .count()))
                .ifPresent(worst -> {
                    add("next", "See what the drill would do:");
                    command(Suggestion.of(
                                    "muster plan %s --site %s --node %s",
                                    report.drain() ? "k3s-node-drain" : "k3s-node-outage",
                                    site,
                                    worst.nodes().getFirst())
                            .text());
                });
        return screen.toString();
    }

    private void loss(ImpactReport.Loss loss) {
        heading(loss.sentence());
        for (List<ApplicationImpact> group : loss.affected()) {
            ApplicationImpact first = group.getFirst();
            entry(
                    group.stream().map(ApplicationImpact::name).collect(Collectors.joining(", ")) + ": "
                            + first.describe(),
                    first.reason(),
                    first.remedy());
        }
        loss.blockers()
                .forEach(blocker -> entry(blocker.pod() + ": blocks the drain", blocker.reason(), blocker.remedy()));
        loss.notes().forEach(note -> add("note", note));
        screen.append('\n');
    }

    private void entry(String what, String why, @Nullable Remedy remedy) {
        screen.append(Paragraph.labelled("", 2, what)).append('\n');
        add("", remedy == null ? why : why + " [" + remedies.computeIfAbsent(remedy, _ -> remedies.size() + 1) + "]");
    }

    /** Breaks a command so that it can still be pasted: with a backslash, or within its JSON. */
    private void command(String command) {
        StringBuilder line = new StringBuilder(INDENT);
        boolean quoted = false;
        for (String word : Paragraph.line(command).split(" ", -1)) {
            if (line.length() + word.length() + 2 > Paragraph.COLUMNS && (!quoted || command.contains(" -p '"))) {
                screen.append(line.toString().stripTrailing()).append(quoted ? "\n" : " \\\n");
                line = new StringBuilder(INDENT).append("  ");
            }
            line.append(word).append(' ');
            quoted ^= word.chars().filter(each -> each == '\'').count() % 2 == 1;
        }
        screen.append(line.toString().stripTrailing()).append('\n');
    }

    private void heading(String text) {
        Paragraph.wrap(text, Paragraph.COLUMNS)
                .forEach(line -> screen.append(style.strong(line)).append('\n'));
    }

    private void add(String label, String text) {
        screen.append(Paragraph.labelled("  " + label, COLUMN, text)).append('\n');
    }
}
