package muster.kubernetes.site;

import java.net.URI;
import java.util.Optional;
import muster.engine.member.Member;
import muster.kubernetes.recover.RecoverableServer;
import muster.kubernetes.settings.ServerLayout;
import muster.kubernetes.status.NodeSurvey;
import muster.kubernetes.status.ServerFitness;
import org.jspecify.annotations.Nullable;

/**
 * A server of a site, with an etcd member or PostgreSQL.
 *
 * @param node the node's name in the site, which is also the member's name
 * @param address the address at which its peers reach it
 * @param inner the address at which its own host reaches it
 * @param client the address for requests from this machine: the server's own, or that of a tunnel
 * @param data its data directory: that of K3s, or that of etcd
 * @param survey the settings and the state of a K3s server; null on a plain host, or if it was not queried
 */
public record SiteServer(
        String node,
        String address,
        String inner,
        URI client,
        String data,
        @Nullable NodeSurvey survey) {

    /** Creates a server that was not queried. */
    public SiteServer(String node, String address, String inner, URI client, String data) {
        this(node, address, inner, client, data, null);
    }

    /** Creates a server that its own host reaches at the same address as its peers do. */
    public SiteServer(String node, String address, URI client, String data) {
        this(node, address, address, client, data);
    }

    /** Returns what a K3s server is fit for; empty if it was not queried. */
    public Optional<ServerFitness> fitness() {
        return Optional.ofNullable(survey).map(known -> new ServerFitness(node, known));
    }

    /** Returns the paths and ports of a K3s server. */
    public ServerLayout layout() {
        return survey == null ? ServerLayout.withData(data) : survey.settings().layout();
    }

    /** Returns this server for the recovery of etcd. */
    RecoverableServer recoverable() {
        return survey == null
                ? new RecoverableServer(node, address, data)
                : RecoverableServer.of(node, address, survey);
    }

    /** Returns this server as a member of the store. */
    Member member() {
        return new Member(node, node, client);
    }

    /** Returns whether it is accessed through a tunnel. */
    boolean tunnelled() {
        return "127.0.0.1".equals(client.getHost()) && !address.equals(client.getHost());
    }
}
