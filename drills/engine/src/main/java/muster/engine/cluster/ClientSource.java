package muster.engine.cluster;

import muster.engine.member.Member;

/** What a workload calls: a store, or an application behind a probe. */
public interface ClientSource {

    /** The name by which a workload finds its binding. For a store, its name in a drill file: {@code etcd}. */
    String name();

    /**
     * Opens a client of one member. Does not wait for the connection.
     *
     * @param run a prepared run; {@link Store#remove} deletes what its calls write
     */
    Client open(String run, Member member);
}
