package muster.applications.probe;

import java.util.List;
import java.util.Map;
import muster.engine.application.ProbeSettings;
import muster.engine.check.WorkloadCheck;
import muster.engine.drill.LoadSettings;
import muster.engine.run.load.RunApplications;
import muster.engine.workload.Binding;
import muster.engine.workload.Caller;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.Workload;

/** The workload of a probe: an open loop of one function, from before the first step until after the last. */
public record ApplicationProbe() implements Workload {

    /** Returns a probe that a run can start. */
    public static RunApplications.Probe of(ProbeSettings settings, ProbeCall call) {
        return new RunApplications.Probe(
                settings.name(),
                settings.withoutSecrets().url(),
                new LoadSettings(new ApplicationProbe(), 1, settings.ratePerSecond(), settings.deadline()),
                new ProbeClient(call));
    }

    @Override
    public String kind() {
        return ProbeClient.NAME;
    }

    @Override
    public Map<String, Binding> bindings() {
        return Map.of(ProbeClient.NAME, Binding.of(Map.of(kind(), kind())));
    }

    @Override
    public List<WorkloadCheck> checks() {
        return List.of();
    }

    @Override
    public boolean spansAllSteps() {
        return true;
    }

    @Override
    public void run(ProgramContext context) throws InterruptedException {
        Caller caller = context.connect(0, context.members().getFirst());
        // The first call loads classes, such as those of TLS. After the others, a probe that fails is known to.
        caller.within(context.deadline().plusSeconds(2)).call(kind());
        for (int call = 1; call < ProbeSettings.FEWEST_FAILURES; call++) {
            caller.call(kind());
        }
        context.atRate(
                context.ratePerSecond(),
                Integer.MAX_VALUE,
                (_, due) -> () -> caller.due(due).call(kind()));
        context.awaitWarmUp();
    }
}
