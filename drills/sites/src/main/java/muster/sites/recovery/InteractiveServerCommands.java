package muster.sites.recovery;

import java.util.List;
import muster.engine.member.Member;

/** Creates local commands that run a verb of the servers' script on a server's machine, with this process's standard streams. */
@FunctionalInterface
public interface InteractiveServerCommands {

    /**
     * Returns the command.
     *
     * @param terminal true if this process has a terminal to pass on
     * @param verb the verb of {@code server.sh}
     * @param arguments the arguments after the server's name
     * @throws InterruptedException if this thread is interrupted while it connects
     */
    List<String> command(Member server, boolean terminal, String verb, List<String> arguments)
            throws InterruptedException;
}
