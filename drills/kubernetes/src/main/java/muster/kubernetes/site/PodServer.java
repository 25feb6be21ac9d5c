package muster.kubernetes.site;

import java.net.URI;
import muster.engine.member.Member;
import muster.kubernetes.pods.ServerPod;

/**
 * A PostgreSQL server in a pod, with its addresses as seen from this machine.
 *
 * @param pod the pod in which it runs
 * @param client the server's address
 * @param retainedServer the address of a second server, which is started on a copy of this server's data to inspect it
 */
public record PodServer(ServerPod pod, URI client, URI retainedServer) {

    /** Returns this server as a member of the store. */
    Member member() {
        return new Member(pod.name(), pod.node(), client);
    }
}
