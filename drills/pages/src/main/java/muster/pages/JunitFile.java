package muster.pages;

import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.report.Findings;
import muster.engine.report.Findings.CheckResult;
import muster.engine.report.Report;
import muster.pages.markup.Template;
import muster.pages.view.RunOutcome;
import org.jspecify.annotations.Nullable;

/**
 * Writes {@code junit.xml}, with one suite for the run and one case for each verdict. The format is that of Ant's JUnit task, which CI
 * servers read.
 *
 * <p>A broken check is a failure with its witness. An undecided check is an error, which is JUnit's word for a test that could not be
 * evaluated, and CI servers count it as failed. It is never marked as skipped, because CI servers count skipped cases as passed. Two more
 * cases represent the run itself. They fail if the run was interrupted or left a fault open, even if it has no verdicts.
 */
final class JunitFile {

    private static final Template TEMPLATE = Template.xml("junit.xml.mustache");

    private static final DateTimeFormatter LOCAL =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

    private JunitFile() {}

    /** The values for the template. */
    private record Suite(
            Findings findings, String began, String seconds, int tests, int failures, int errors, List<Case> cases) {}

    /** One case. It has at most one of the two problems. */
    private record Case(
            String name,
            @Nullable Problem failure,
            @Nullable Problem error) {

        static Case passed(String name) {
            return new Case(name, null, null);
        }

        boolean red() {
            return failure != null || error != null;
        }
    }

    private record Problem(String kind, String message, String text) {}

    static String of(Report report) {
        Findings findings = report.findings();
        List<Case> cases = new ArrayList<>();
        findings.verdicts().forEach(checked -> cases.add(judged(checked)));
        cases.add(recovery(findings));
        cases.add(ended(report, cases.stream().anyMatch(Case::red)));
        Suite suite = new Suite(
                findings,
                LOCAL.format(findings.facts().started()),
                String.format(Locale.ROOT, "%.3f", findings.endNanos() / 1e9),
                cases.size(),
                (int) cases.stream().filter(one -> one.failure() != null).count(),
                (int) cases.stream().filter(one -> one.error() != null).count(),
                cases);
        return TEMPLATE.fill(suite, Map.of());
    }

    private static Case judged(CheckResult checked) {
        String message = "%s: %s; allowed: %s".formatted(checked.check(), checked.measured(), checked.allows());
        String text = String.join("\n", checked.witness());
        Problem problem = new Problem(
                checked.verdict().toString(), message, text.isEmpty() ? checked.why() : checked.why() + "\n" + text);
        return switch (checked.verdict()) {
            case HOLDS -> Case.passed(checked.check());
            case BROKEN -> new Case(checked.check(), problem, null);
            case UNDECIDED -> new Case(checked.check(), null, problem);
        };
    }

    private static Case recovery(Findings findings) {
        if (findings.unrecovered().isEmpty()) {
            return Case.passed("everything-healed");
        }
        String left = String.join("\n", findings.unrecovered());
        return new Case("everything-healed", new Problem("unhealed", "a fault is still open", left), null);
    }

    private static Case ended(Report report, boolean red) {
        String why = interruption(report.evidence());
        if (why == null && report.findings().exit() != 0 && !red) {
            why = RunOutcome.of(report.findings()).description();
        }
        if (why == null) {
            return Case.passed("run-ended-in-order");
        }
        return new Case(
                "run-ended-in-order",
                null,
                new Problem("incomplete", why, report.findings().summary()));
    }

    private static @Nullable String interruption(Evidence evidence) {
        List<Event.RunFailed> failed = evidence.events(Event.RunFailed.class);
        if (!failed.isEmpty()) {
            return "the run could not continue: "
                    + Objects.requireNonNull(failed.getFirst()).why();
        }
        List<Event.Interrupted> interrupted = evidence.events(Event.Interrupted.class);
        if (!interrupted.isEmpty()) {
            return "the run was interrupted by signal " + interrupted.getFirst().signal();
        }
        return evidence.events(Event.RunEnded.class).isEmpty()
                ? "the run did not finish: its journal is incomplete"
                : null;
    }
}
