package muster.sites.status;

import java.util.List;
import java.util.Optional;
import muster.engine.command.Advice;
import muster.engine.command.DestructiveStep;
import muster.engine.command.Suggestion;
import muster.engine.member.Member;
import muster.kubernetes.postgres.PostgresGroup;
import muster.kubernetes.postgres.PostgresManager;
import muster.postgres.status.OperatorCommands;
import muster.postgres.status.Rejoin;

/**
 * Commands for PostgreSQL servers in pods.
 *
 * @param site the site's name
 * @param group the cluster
 */
record PodCommands(String site, PostgresGroup group) implements OperatorCommands {
    private static final String COST_OF_DELETION = "its sessions end, and data that is on no persistent volume is lost";

    @Override
    public Suggestion sql(Member server, String role, List<String> statements) {
        return withStatements(onServer(server, Suggestion.of("psql -U %s", role)), statements);
    }

    @Override
    public Suggestion sqlIn(Member server, String role, String database, List<String> statements) {
        return withStatements(
                onServer(server, Suggestion.of("psql -U %s -d %s", role, OperatorCommands.database(database))),
                statements);
    }

    @Override
    public Suggestion onServer(Member server, Suggestion command) {
        return Suggestion.of("kubectl exec -n %s %s -- %s", group.namespace(), server.name(), command);
    }

    private static Suggestion withStatements(Suggestion psql, List<String> statements) {
        Suggestion command = psql;
        for (String statement : statements) {
            command = Suggestion.of("%s -c %s", command, statement);
        }
        return command;
    }

    @Override
    public Optional<Suggestion> reconcile() {
        return group.manager().promotes()
                ? Optional.empty()
                : Optional.of(Suggestion.of("muster reconcile --site %s --statefulset %s", site, group.title()));
    }

    /** The pod runs, and a tunnel does not tell why its server is silent. */
    @Override
    public Advice start(Member server) {
        return group.manager().kind() == PostgresManager.Kind.MUSTER
                ? Advice.of(rejoinOwn(server))
                : Advice.afterCheck(
                        log(server, ""),
                        "the server hangs, and is not starting or recovering",
                        new DestructiveStep(restart(server, "", ""), COST_OF_DELETION));
    }

    private Suggestion rejoinOwn(Member server) {
        return onServer(server, Suggestion.of("sh /muster/server.sh rejoin %s", server.name()));
    }

    @Override
    public Optional<Suggestion> managerOverview() {
        return group.manager().promotes()
                ? Optional.of(Suggestion.of("kubectl get pods -n %s --show-labels", group.namespace()))
                : Optional.empty();
    }

    @Override
    public Suggestion restart(Member server, String folder, String programs) {
        return Suggestion.of("kubectl delete pod -n %s %s", group.namespace(), server.name());
    }

    @Override
    public Advice restarting(Member server, Suggestion step) {
        return Advice.afterCheck(
                Suggestion.of("kubectl describe pod -n %s %s", group.namespace(), server.name()),
                "the pod has a controller, and its data directory is on a persistent volume",
                new DestructiveStep(step, COST_OF_DELETION));
    }

    @Override
    public Suggestion log(Member server, String file) {
        return Suggestion.of("kubectl logs --tail 50 -n %s %s", group.namespace(), server.name());
    }

    @Override
    public Advice rejoin(Rejoin rejoin) {
        return rejoin.by(replaceData(rejoin.server(), rejoin.cost()));
    }

    /** Patroni copies the data on request. Other managers do so when the pod starts. */
    private DestructiveStep replaceData(Member server, String cost) {
        return new DestructiveStep(
                switch (group.manager().kind()) {
                    case PATRONI ->
                        Suggestion.of(
                                "kubectl exec -it -n %s %s -- patronictl reinit %s %s",
                                group.namespace(), server.name(), group.name(), server.name());
                    case MUSTER -> rejoinOwn(server);
                    case CLOUD_NATIVE_PG, STATEFUL_SET, OTHER -> restart(server, "", "");
                },
                cost);
    }
}
