package muster.study.rehearsal;

import java.util.List;
import muster.engine.evidence.RunFolder;

/**
 * A page whose commands ran while its failure was measured.
 *
 * @param run the run that measured it
 * @param commands the commands, in the order of the page
 */
public record RehearsedPage(RunFolder run, List<RehearsedCommand> commands) {

    public RehearsedPage {
        commands = List.copyOf(commands);
    }

    /** Returns whether commands ran while the fault was active. */
    public boolean complete() {
        return commands.stream().anyMatch(each -> !each.command().verifies());
    }

    /** Returns whether every command after the recovery succeeded. */
    public boolean verified() {
        return commands.stream()
                .filter(each -> each.command().verifies())
                .allMatch(each -> each.result().ok());
    }
}
