package muster.engine.report;

import java.util.List;
import muster.checker.verdict.VerdictKind;
import muster.engine.check.IncompleteRun;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;

/**
 * Determines the command's exit code. An unrecovered fault takes precedence over everything else, followed by an interruption, a failed
 * run, and the verdicts.
 */
final class ExitCode {

    private ExitCode() {}

    static int of(Evidence evidence, List<Findings.CheckResult> verdicts, List<String> unrecovered) {
        if (!unrecovered.isEmpty()) {
            return 4;
        }
        List<Event.Interrupted> interrupted = evidence.events(Event.Interrupted.class);
        if (!interrupted.isEmpty()) {
            return interrupted.getFirst().exit();
        }
        if (IncompleteRun.why(evidence).isPresent()) {
            return 3;
        }
        return VerdictKind.worst(
                        verdicts.stream().map(Findings.CheckResult::verdict).toList())
                .exit();
    }
}
