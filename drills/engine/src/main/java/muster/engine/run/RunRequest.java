package muster.engine.run;

import java.io.IOException;
import java.nio.file.Files;
import muster.engine.drill.Drill;
import muster.engine.evidence.RunFolder;
import muster.engine.json.Json;
import muster.engine.plan.Plan;
import org.jspecify.annotations.Nullable;

/**
 * The input of a {@link Runner}.
 *
 * @param drill the drill to run
 * @param drillText the drill file as it was read, saved with the evidence
 * @param plan the plan that the operator saw
 * @param command the command line, saved with the evidence
 * @param version the version of Muster
 * @param unannounced true if nobody may learn from the run's files or from the nodes which fault will be injected
 * @param armed the faults that are not part of the drill's steps
 * @param calmWait how long to wait for a steady cluster before the first fault; null to inject in any case
 */
public record RunRequest(
        Drill drill,
        String drillText,
        Plan plan,
        String command,
        String version,
        boolean unannounced,
        ArmedFaults armed,
        @Nullable CalmWait calmWait) {

    /** Creates the input of a run that does not need a steady cluster. */
    public RunRequest(
            Drill drill,
            String drillText,
            Plan plan,
            String command,
            String version,
            boolean unannounced,
            ArmedFaults armed) {
        this(drill, drillText, plan, command, version, unannounced, armed, null);
    }

    /** Creates the input of an announced run. */
    public RunRequest(Drill drill, String drillText, Plan plan, String command, String version) {
        this(drill, drillText, plan, command, version, false, ArmedFaults.NONE);
    }

    /** Returns a copy that stops before its first fault or action unless the cluster is steady. */
    public RunRequest requiringSteady(CalmWait wait) {
        return new RunRequest(drill, drillText, plan, command, version, unannounced, armed, wait);
    }

    /** True if the run may need a recovery, so that it must lock the site. */
    boolean changesNodes() {
        return !plan.faults().isEmpty()
                || !plan.actions().isEmpty()
                || !armed.faults().isEmpty();
    }

    /** Writes the files that exist while the run goes on. The plan names the faults, so it is not among them if they are unannounced. */
    void saveAtStart(RunFolder folder) throws IOException {
        Files.writeString(folder.drill(), drillText);
        Files.writeString(folder.command(), command + "\n");
        if (!unannounced) {
            savePlan(folder);
        }
    }

    /** Writes the remaining files. */
    void saveAtEnd(RunFolder folder) throws IOException {
        if (unannounced) {
            savePlan(folder);
        }
    }

    private void savePlan(RunFolder folder) throws IOException {
        Files.writeString(folder.plan(), Json.writeIndented(plan) + "\n");
    }
}
