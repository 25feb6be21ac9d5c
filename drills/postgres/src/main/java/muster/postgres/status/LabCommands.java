package muster.postgres.status;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.history.Member;

/**
 * Commands for the lab's servers.
 *
 * @param up the command that starts such a lab, and stopped servers of a running one
 * @param faulty true while a fault of an earlier run is not reverted
 */
record LabCommands(ShellCommand up, BooleanSupplier faulty) implements OperatorCommands {

    @Override
    public Suggestion sql(Member server, String role, List<String> statements) {
        return Suggestion.of(
                "eval \"$(muster lab env)\"; psql -p \"$PGPORT_%s\"%s",
                server.name(), HostCommands.options(statements));
    }

    @Override
    public Optional<Suggestion> reconcile() {
        return Optional.of(Suggestion.of("muster reconcile"));
    }

    @Override
    public Suggestion start(Member server) {
        return faulty.getAsBoolean() ? Suggestion.of("muster heal") : Suggestion.of("%s", up);
    }

    @Override
    public Suggestion restart(Member server, String folder, String programs) {
        return restart();
    }

    @Override
    public Suggestion log(Member server, String file) {
        return faulty.getAsBoolean() ? restart() : Suggestion.of("muster lab logs %s", server.name());
    }

    @Override
    public Suggestion rewind(Member server, String folder, String source) {
        return restart();
    }

    @Override
    public Suggestion rebuild(Member server, String folder, String source) {
        return restart();
    }

    /** Only the recovery of a fault repairs a server's data. Without a fault, a new lab is the only way. */
    private Suggestion restart() {
        return faulty.getAsBoolean() ? Suggestion.of("muster heal") : Suggestion.of("muster lab down && %s", up);
    }
}
