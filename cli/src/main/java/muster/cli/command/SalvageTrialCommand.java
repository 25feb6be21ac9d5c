package muster.cli.command;

import muster.cli.context.CliError;
import muster.cli.reconcile.ReconcileProgress;
import muster.cli.screen.LiveLine;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.run.StateLock;
import muster.postgres.reconcile.Reconciliation;
import muster.postgres.reconcile.StepJournal;
import muster.postgres.reconcile.salvage.AcknowledgementLookup;
import muster.postgres.reconcile.survey.SplitBrain;
import muster.sites.recovery.ReconciledServers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code muster reconcile try}. */
@Command(
        name = "try",
        description = "Test the salvaged rows on a copy of the winner's data.",
        footer = {
            "",
            "For a salvage that was not tried, because there was no disk space for the copy.",
            "The copy is deleted afterwards, and neither server is changed.",
            "",
            "Exit: 0 every row was applied, 2 some were not.",
            "",
            "  muster reconcile try"
        })
public final class SalvageTrialCommand extends ReconciledServersCommand {

    @Parameters(
            paramLabel = "RECONCILIATION",
            arity = "0..1",
            description = "Name of the reconciliation, such as 20261121T064905Z (default: the last untried one).")
    private String name = "";

    @Override
    public Integer call() throws InterruptedException {
        try (ReconciledServers servers = open(true);
                StateLock _ = StateLock.take(state(), context().command());
                StepJournal journal = StepJournal.untried(state().reconciliations(), name)
                        .orElseThrow(SalvageTrialCommand::nothing)) {
            if (!servers.id().equals(journal.begun().instanceId())) {
                throw UserException.usage(
                        CliError.ANOTHER_CLUSTER.with(journal.begun().name()),
                        "name its servers, as in muster reconcile --site NAME try");
            }
            try (LiveLine line = context().liveLine()) {
                new Reconciliation(
                                new SplitBrain(servers.site().members(), servers.access()),
                                servers::node,
                                AcknowledgementLookup.NOBODY,
                                _ -> {},
                                new ReconcileProgress(line))
                        .tryAgain(journal);
            }
            return journal.tried() ? Exit.OK : Exit.UNDECIDED;
        }
    }

    private static UserException nothing() {
        return UserException.usage(CliError.NO_UNTRIED_SALVAGE.with(), "muster reconcile list");
    }
}
