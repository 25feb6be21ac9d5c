package muster.study.rehearsal;

import java.util.List;

/** Finds the servers that have the roles of a page, such as "the server in question" or "the primary". */
public interface PageServers {

    /**
     * Returns the servers for commands that run while a fault is active.
     *
     * @param members the names of the members that have a fault; empty if the fault is not one of members
     */
    PageShell during(List<String> members);

    /** Returns the servers for commands that run in a healthy cluster. */
    PageShell healthy() throws InterruptedException;
}
