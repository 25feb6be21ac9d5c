package muster.postgres.status;

import java.util.List;
import java.util.Optional;
import muster.engine.command.Advice;
import muster.engine.command.Suggestion;
import muster.engine.member.Member;

/**
 * Commands for servers on hosts that a manager controls. It would undo what a person starts, promotes or configures, so these steps are its own.
 *
 * @param hosts the commands for what the manager leaves alone
 * @param cluster the servers, each with what it knows of the manager
 * @param manager the manager, without the name of a member
 */
record ManagedHostCommands(HostCommands hosts, ClusterView cluster, ServerManager manager) implements OperatorCommands {

    @Override
    public Suggestion sql(Member server, String role, List<String> statements) {
        return hosts.sql(server, role, statements);
    }

    @Override
    public Suggestion sqlIn(Member server, String role, String database, List<String> statements) {
        return hosts.sqlIn(server, role, database, statements);
    }

    @Override
    public Suggestion sqlWithoutConnection(Member server, String role, List<String> statements) {
        return hosts.sqlWithoutConnection(server, role, statements);
    }

    @Override
    public Suggestion onServer(Member server, Suggestion command) {
        return hosts.onServer(server, command);
    }

    @Override
    public boolean onHosts() {
        return true;
    }

    @Override
    public Advice findSilent(Member server) {
        return hosts.findSilent(server);
    }

    @Override
    public Optional<Suggestion> managerOverview() {
        return Optional.of(manager.overview());
    }

    @Override
    public Optional<Suggestion> reconcile() {
        return Optional.empty();
    }

    @Override
    public Advice start(Member server) {
        return Advice.of(manager.unit()
                .map(unit -> HostCommands.on(server, Suggestion.of("sudo systemctl start %s", unit)))
                .orElseGet(manager::overview));
    }

    @Override
    public Suggestion restart(Member server, String folder, String programs) {
        return manager.overview();
    }

    @Override
    public Suggestion log(Member server, String file) {
        return hosts.log(server, file);
    }

    @Override
    public Advice rejoin(Rejoin rejoin) {
        return rejoin.by(of(rejoin.server()).reinitialize(rejoin.cost()));
    }

    private ServerManager of(Member server) {
        return cluster.servers().stream()
                .filter(reply -> reply.answers() && reply.server().equals(server))
                .flatMap(reply -> reply.requireFacts().managedBy().stream())
                .findFirst()
                .orElse(manager);
    }
}
