package muster.sites.status;

import java.util.List;
import java.util.Optional;
import muster.engine.command.Suggestion;
import muster.engine.history.Member;
import muster.kubernetes.postgres.PostgresGroup;
import muster.kubernetes.postgres.PostgresManager;
import muster.postgres.status.OperatorCommands;

/**
 * Commands for PostgreSQL servers in pods.
 *
 * @param site the site's name
 * @param group the cluster
 */
record PodCommands(String site, PostgresGroup group) implements OperatorCommands {

    @Override
    public Suggestion sql(Member server, String role, List<String> statements) {
        Suggestion command =
                Suggestion.of("kubectl exec -n %s %s -- psql -U %s", group.namespace(), server.name(), role);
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

    @Override
    public Suggestion start(Member server) {
        return group.manager().kind() == PostgresManager.Kind.MUSTER
                ? Suggestion.of(
                        "kubectl exec -n %s %s -- sh /muster/server.sh rejoin %s",
                        group.namespace(), server.name(), server.name())
                : Suggestion.of("kubectl delete pod -n %s %s", group.namespace(), server.name());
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
    public Suggestion log(Member server, String file) {
        return Suggestion.of("kubectl logs --tail 50 -n %s %s", group.namespace(), server.name());
    }

    @Override
    public Suggestion rewind(Member server, String folder, String source) {
        return rebuild(server, folder, source);
    }

    /** Patroni copies the data on request. Other managers do so when the pod starts. */
    @Override
    public Suggestion rebuild(Member server, String folder, String source) {
        return group.manager().kind() == PostgresManager.Kind.PATRONI
                ? Suggestion.of(
                        "kubectl exec -it -n %s %s -- patronictl reinit %s %s",
                        group.namespace(), server.name(), group.name(), server.name())
                : start(server);
    }
}
