package muster.postgres.status;

import muster.engine.command.ForeignText;

/**
 * What distinguishes a server from all others, whatever address it is reached by, and how an operator finds it.
 *
 * @param system the system identifier, which all servers of a cluster share
 * @param started when the server started, in microseconds since 1970
 * @param port the port that it listens on
 * @param folder its data directory; empty if the role may not read it
 * @param clusterName {@code cluster_name}, which a standby uses as its {@code application_name} by default
 * @param superuser a role that may change the server
 * @param log the path of its log file; empty if it does not write one itself
 * @param stderrBytes the size of the file to which it writes its standard error; 0 if that is no file, or if the role may not see it
 * @param programs the folder of its programs; empty if the role may not read it
 */
record ServerIdentity(
        String system,
        long started,
        int port,
        String folder,
        String clusterName,
        String superuser,
        String log,
        long stderrBytes,
        String programs) {

    /** Replaces line breaks in the server's texts, so that each fits on one line. */
    ServerIdentity {
        folder = ForeignText.line(folder);
        clusterName = ForeignText.line(clusterName);
        superuser = ForeignText.line(superuser);
        log = ForeignText.line(log);
        programs = ForeignText.line(programs);
    }

    /** True if this is the same process, so that both answers come from one server. */
    boolean same(ServerIdentity other) {
        return system.equals(other.system) && started == other.started && port == other.port;
    }
}
