package muster.engine.call;

/**
 * A position in the store's own log.
 *
 * @param member the name of the member that answered, or its id in hexadecimal if the name is unknown
 * @param epoch the raft term of etcd, or the timeline of PostgreSQL; 0 for a Kubernetes API server, which does not report it
 * @param position the revision of etcd, the LSN of PostgreSQL, or the resource version of Kubernetes
 */
public record LogPosition(String member, long epoch, long position) {}
