package muster.kubernetes.site;

import java.net.URI;
import java.util.List;
import muster.engine.member.Member;
import muster.kubernetes.postgres.ManagedPod;

/**
 * A PostgreSQL server under the control of a manager, such as Patroni or CloudNativePG.
 *
 * @param pod the pod in which it runs
 * @param client the address at which clients on this machine reach it
 */
public record ManagedServer(ManagedPod pod, URI client) {

    /** Returns the script arguments that identify the old and the new primary: name and API address of each. */
    static List<String> arguments(ManagedServer from, ManagedServer to) {
        return List.of(from.pod.name(), from.pod.api(), to.pod.name(), to.pod.api());
    }

    /**
     * Returns the script arguments that identify this server. The UID distinguishes its pod from an earlier one
     * with the same name.
     */
    List<String> arguments() {
        return List.of(pod.uid(), pod.name(), pod.api());
    }

    /** Returns this server as a member of the store. */
    public Member member() {
        return new Member(pod.name(), pod.node(), client);
    }
}
