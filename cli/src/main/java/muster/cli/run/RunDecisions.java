package muster.cli.run;

import java.nio.file.Files;
import muster.catalog.DrillReader;
import muster.cli.context.CliContext;
import muster.engine.drill.DrillDecision;
import muster.engine.evidence.RunFacts;
import muster.engine.evidence.RunFolder;
import muster.engine.report.JudgedRun;
import muster.pages.decision.DecisionBasis.DecidingRun;

/**
 * Finds the decisions that runs support.
 *
 * @param context the state folder and the installed drills
 */
public record RunDecisions(CliContext context) {

    /** Adds the decision of the run's drill: of the installed one if there is one, so that older runs have a decision too. */
    public DecidingRun of(JudgedRun judged) {
        RunFacts facts = judged.findings().facts();
        RunFolder run = new RunFolder(context.state().runs().resolve(judged.run()));
        DrillDecision decision;
        if (context.drills().names().contains(facts.drill())) {
            decision = context.drills().find(facts.drill()).drill().decision();
        } else if (Files.exists(run.drill())) {
            decision = DrillReader.read(run.drill(), facts.drill()).drill().decision();
        } else {
            decision = DrillDecision.acceptance(facts.title()).measuredBy(facts.drill());
        }
        return new DecidingRun(judged, decision);
    }
}
