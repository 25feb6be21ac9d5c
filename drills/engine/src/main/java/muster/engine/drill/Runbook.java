package muster.engine.drill;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import muster.engine.json.DeprecatedField;

/**
 * What an operator does when the drill's failure happens in production; the text of the runbook page. Texts are Markdown. Names in
 * braces, such as {@code {etcd-log}}, differ between the kinds of site.
 *
 * @param pager what the operator notices first: alerts, errors of clients
 * @param first the read-only steps of the first five minutes
 * @param decide how to tell this failure from similar ones
 * @param mitigate the steps that end the outage; empty if the table of decisions says it all
 * @param verify how to verify that the incident is over
 * @param after what to do on the next day; may be empty
 * @param incident the name, title and symptom of the page
 */
public record Runbook(
        String pager,
        List<RunbookStep> first,
        List<RunbookDecision> decide,
        List<RunbookStep> mitigate,
        List<RunbookStep> verify,
        String after,
        RunbookIncident incident) {

    public Runbook {
        first = List.copyOf(first);
        decide = List.copyOf(decide);
        mitigate = List.copyOf(mitigate);
        verify = List.copyOf(verify);
    }

    /** Stands for the runbook of a drill that has none. Only a drill on a program may lack it. */
    public static final Runbook NONE = new Runbook("", List.of(), List.of(), List.of(), List.of(), "");

    /** Creates a runbook whose page has the name and the title of its drill. */
    public Runbook(
            String pager,
            List<RunbookStep> first,
            List<RunbookDecision> decide,
            List<RunbookStep> mitigate,
            List<RunbookStep> verify,
            String after) {
        this(pager, first, decide, mitigate, verify, after, RunbookIncident.NONE);
    }

    /** Returns a copy that is the page of this name for all drills that have it. */
    public Runbook sharedAs(String page) {
        return new Runbook(
                pager,
                first,
                decide,
                mitigate,
                verify,
                after,
                new RunbookIncident(page, incident.title(), incident.notice()));
    }

    /** Creates a runbook without commands from four texts. */
    public Runbook(String pager, String first, String decide, String verify) {
        this(
                pager,
                List.of(new RunbookStep(first)),
                List.of(new RunbookDecision(decide)),
                List.of(),
                List.of(new RunbookStep(verify)),
                "");
    }

    /** True if one of its steps has a command. */
    public boolean hasCommands() {
        return Stream.of(first, mitigate, verify)
                .flatMap(List::stream)
                .anyMatch(step -> !step.command().isEmpty());
    }

    /** Returns a copy in which each text and each command is changed. */
    public Runbook with(UnaryOperator<String> change) {
        return new Runbook(
                change.apply(pager),
                with(first, change),
                decide.stream()
                        .map(row -> new RunbookDecision(
                                change.apply(row.see()), change.apply(row.cause()), change.apply(row.action())))
                        .toList(),
                with(mitigate, change),
                with(verify, change),
                change.apply(after),
                new RunbookIncident(
                        incident.sharedPage(), change.apply(incident.title()), change.apply(incident.notice())));
    }

    private static List<RunbookStep> with(List<RunbookStep> steps, UnaryOperator<String> change) {
        return steps.stream()
                .map(step -> new RunbookStep(
                        change.apply(step.action()),
                        step.where(),
                        change.apply(step.command()),
                        step.changes(),
                        change.apply(step.shows())))
                .toList();
    }

    @DeprecatedField(use = "pager")
    String symptom() {
        return pager;
    }
}
