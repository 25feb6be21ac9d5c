package muster.etcd;

import java.util.List;
import muster.engine.command.Suggestion;

/** The commands with which a person examines and changes the members of a cluster. They differ between the kinds of sites. */
public interface EtcdCommands {

    /**
     * A member that a command concerns.
     *
     * @param name its name in the site, or else in the member list
     * @param address the client URL at which Muster asked it, which may be that of a tunnel
     * @param advertised the client URL in the member list
     */
    record Target(String name, String address, String advertised) {}

    /** Returns the instruction that starts a stopped member. It must leave a running one alone. */
    Suggestion start(Target member);

    /** Returns the instruction that shows a member's log. */
    Suggestion log(Target member);

    /**
     * Returns the instruction that runs etcdctl one or more times. A call also runs if the one before has failed, as one does that was done
     * already.
     *
     * @param members the members that receive the calls
     * @param calls the words of each call, without the options that reach the cluster
     */
    Suggestion etcdctl(List<Target> members, List<List<String>> calls);

    /** Returns the command that shows the status of the members at these client URLs. */
    Suggestion inspect(List<String> endpoints);

    /** Returns true if another program, such as K3s, chooses etcd's flags and lets members join, so that a person cannot. */
    default boolean managed() {
        return false;
    }
}
