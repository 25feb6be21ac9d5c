package muster.engine.check;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;

/** Every fault was effective, and stayed so until its recovery. This check applies to every run that injects faults. */
@JsonTypeName("fault-effective")
public record FaultEffective() implements Check {

    /** True if this is the name of the check in a report. Older reports use its former name {@code fault-bites}. */
    public static boolean isNamed(String check) {
        return check.equals("fault-effective") || check.equals("fault-bites");
    }

    @Override
    public String id() {
        return "fault-effective";
    }

    @Override
    public String allows() {
        return "every fault has a verified effect";
    }

    @Override
    public Verdict evaluate(Evidence evidence) {
        List<Evidence.FaultRecord> faults = evidence.faults();
        long effectiveFaults =
                faults.stream().filter(fault -> fault.verified() != null).count();
        String measured = "%d of %d".formatted(effectiveFaults, faults.size());
        List<String> missed = evidence.events(Event.FaultIneffective.class).stream()
                .map(event -> "%s: %s".formatted(name(faults, event.injection()), event.evidence()))
                .toList();
        if (!missed.isEmpty()) {
            return new Verdict.Broken(
                    measured,
                    "%s had no effect, so the results do not describe this fault."
                            .formatted(Quantities.count(missed.size(), "fault")),
                    missed);
        }
        List<String> lapsed = evidence.events(Event.FaultEndedEarly.class).stream()
                .map(event -> "%s: %s".formatted(name(faults, event.injection()), event.evidence()))
                .toList();
        if (!lapsed.isEmpty()) {
            return new Verdict.Broken(
                    measured,
                    "%s ended early: something else reverted it before the drill did."
                            .formatted(Quantities.count(lapsed.size(), "fault")),
                    lapsed);
        }
        Set<String> skipped = evidence.events(Event.StepStarted.class).stream()
                .filter(step -> step.name().equals(Event.StepStarted.SKIPPED))
                .map(Event.StepStarted::step)
                .collect(Collectors.toSet());
        for (Event.StepEnded step : evidence.events(Event.StepEnded.class)) {
            if (skipped.contains(step.step())) {
                return new Verdict.Undecided(
                        measured, "No fault was injected from step %s on: %s.".formatted(step.step(), step.doubt()));
            }
        }
        if (faults.isEmpty()) {
            return new Verdict.Undecided(measured, "Nothing was injected.");
        }
        if (effectiveFaults < faults.size()) {
            return new Verdict.Undecided(measured, "The effect of a fault was never verified.");
        }
        String seen = evidence.events(Event.FaultVerified.class).stream()
                .map(Event.FaultVerified::evidence)
                .distinct()
                .reduce((left, right) -> left + "; " + right)
                .orElse("");
        return new Verdict.Holds(measured, "Seen: %s.".formatted(seen));
    }

    private static String name(List<Evidence.FaultRecord> faults, int injection) {
        return faults.stream()
                .filter(fault -> fault.injection() == injection)
                .map(fault -> "%s of %s".formatted(fault.fault(), fault.member()))
                .findFirst()
                .orElse("fault " + injection);
    }
}
