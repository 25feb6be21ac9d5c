package muster.kubernetes.site;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.settings.ServerSettings;
import muster.kubernetes.status.NodeSurvey;
import muster.kubernetes.status.ServerFitness;

/**
 * Builds the scripts that delete the etcd data of a K3s server, and that add it to the cluster again as an empty
 * member.
 */
final class DataLossFault {

    private static final String SCRIPT = "k3s-member.sh";
    private static final int FEWEST_VOTERS = 3;

    private final NodeScripts nodeScripts;
    private final List<SiteServer> servers;
    private final NodeAccess access;

    DataLossFault(NodeScripts nodeScripts, List<SiteServer> servers, NodeAccess access) {
        this.nodeScripts = nodeScripts;
        this.servers = servers;
        this.access = access;
    }

    /**
     * Returns the scripts for the data loss.
     *
     * @throws UserException if the others would have no quorum, or if the server could not rejoin the cluster without its data
     */
    FaultScripts lose(SiteServer server) {
        if (servers.size() < FEWEST_VOTERS) {
            throw new UserException(
                    KubernetesError.TOO_FEW_VOTERS.with(servers.size()), "choose another drill: muster drills");
        }
        server.fitness().ifPresent(ServerFitness::requireJoin);
        NodeSurvey survey = server.survey();
        ServerSettings settings = survey == null ? null : survey.settings();
        Optional<String> configured = Optional.ofNullable(settings).flatMap(ServerSettings::joinAddress);
        String url = configured.orElseGet(
                () -> others(server).getFirst().recoverable().joinUrl());
        // The first server has neither setting. Variables add them without a change to its files.
        List<String> variables = new ArrayList<>();
        if (configured.isEmpty()) {
            variables.add("K3S_URL=" + url);
        }
        if (settings == null || !settings.hasToken()) {
            variables.add("K3S_TOKEN_FILE=" + server.layout().tokenFile());
        }
        if (settings != null) {
            requireUsable(server, settings);
        }
        requireJoins(server, url);
        ShellCommand direct =
                nodeScripts.command(SCRIPT).with("direct", server.node(), server.address(), server.data());
        return new FaultScripts(
                variables.isEmpty()
                        ? command("lose", server)
                        : direct.with(variables).and(command("lose", server)),
                command("lost", server),
                command("rejoin-and-clean", server),
                command("is-voter", server));
    }

    /** Returns the command that replaces the lost member by an empty one. */
    ShellCommand replace(SiteServer server) {
        return command("replace", server);
    }

    private static void requireUsable(SiteServer server, ServerSettings settings) {
        if (settings.datastoreScheme().isPresent()) {
            throw harmful(server, "datastore-endpoint");
        }
        if (settings.joinAddress().isEmpty() && settings.overridesEnvironment("server")) {
            throw harmful(server, "server");
        }
        if (!settings.hasToken() && settings.overridesEnvironment("token-file")) {
            throw harmful(server, "token-file");
        }
    }

    private static UserException harmful(SiteServer server, String setting) {
        return new UserException(
                KubernetesError.SETTING_PREVENTS_JOIN.with(server.node(), setting),
                Suggestion.of("on %s: remove %s from the settings of K3s", server.node(), setting));
    }

    private void requireJoins(SiteServer server, String url) {
        Shell.Result result = NodePrecheck.ask(
                access,
                server.node(),
                ShellCommand.resource(
                        NodeScripts.class, "can-rejoin.sh", server.node(), server.address(), server.data(), url));
        if (!result.ok()) {
            throw NodePrecheck.refusal(result);
        }
    }

    private ShellCommand command(String verb, SiteServer server) {
        return nodeScripts
                .command(SCRIPT)
                .with(verb, server.node(), server.address(), server.data())
                .with(others(server).stream().map(SiteServer::address).toList());
    }

    private List<SiteServer> others(SiteServer server) {
        return servers.stream().filter(other -> !other.equals(server)).toList();
    }
}
