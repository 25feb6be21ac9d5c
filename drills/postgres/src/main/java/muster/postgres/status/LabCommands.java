package muster.postgres.status;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import muster.engine.command.Advice;
import muster.engine.command.DestructiveStep;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.member.Member;

/**
 * Commands for the lab's servers.
 *
 * @param up the command that starts such a lab, and stopped servers of a running one
 * @param faulty true while a fault of an earlier run is not reverted
 */
record LabCommands(ShellCommand up, BooleanSupplier faulty) implements OperatorCommands {

    private static final Suggestion HEAL = Suggestion.of("muster heal");

    @Override
    public Suggestion sql(Member server, String role, List<String> statements) {
        return Suggestion.of(
                "eval \"$(muster lab env)\"; psql -p \"$PGPORT_%s\"%s",
                server.name(), HostCommands.options(statements));
    }

    @Override
    public Suggestion sqlIn(Member server, String role, String database, List<String> statements) {
        return Suggestion.of(
                "%s -d %s%s",
                sql(server, role, List.of()), AdminSql.database(database), HostCommands.options(statements));
    }

    @Override
    public Suggestion onServer(Member server, Suggestion command) {
        return Suggestion.of("echo %s | muster lab shell %s", command.text(), server.name());
    }

    @Override
    public Optional<Suggestion> reconcile() {
        return Optional.of(Suggestion.of("muster reconcile"));
    }

    @Override
    public Advice start(Member server) {
        return Advice.of(faulty.getAsBoolean() ? HEAL : Suggestion.of("%s", up));
    }

    @Override
    public Suggestion restart(Member server, String folder, String programs) {
        Suggestion stop = Suggestion.of(
                "f=$PGDATA/postmaster.pid; kill -INT $(head -1 \"$f\") && while [ -e \"$f\" ]; do sleep 1; done; sleep 1");
        return faulty.getAsBoolean() ? HEAL : Suggestion.of("%s && %s", onServer(server, stop), up);
    }

    @Override
    public Suggestion log(Member server, String file) {
        return faulty.getAsBoolean() ? HEAL : Suggestion.of("muster lab logs %s", server.name());
    }

    /** Only the recovery of a fault repairs a server's data. Without a fault, a new lab is the only way. */
    @Override
    public Advice rejoin(Rejoin rejoin) {
        return faulty.getAsBoolean()
                ? Advice.of(HEAL)
                : Advice.afterCheck(
                        log(rejoin.server(), ""),
                        "you need nothing that is in the lab",
                        new DestructiveStep(
                                Suggestion.of("muster lab down && %s", up), "the data of all its members is deleted"));
    }
}
