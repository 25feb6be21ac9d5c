package muster.engine.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import muster.engine.member.Member;

/** The machines of a site on which a drill starts the user's own program, each behind a relay. */
public interface ProgramHosts {
    /** One member for each machine: {@code n0}, {@code n1}, and so on. */
    List<Member> members();

    /** The Unix socket to which each relay connects. Only the user can reach it. */
    Path socket() throws IOException;

    /** The files with what a member's program wrote to standard error, the oldest first. They need not exist. */
    List<Path> logs(Member member);

    /**
     * Ends what runs on the machines, empties their folders, and starts a relay on each. Does not wait for the program.
     *
     * @param relay the text of the relay
     * @param command the program's command line, for {@code sh}; it runs in the member's own folder, and never as root
     * @param environment all variables of the program
     * @param files the files and directories that the program must be able to read
     * @throws muster.engine.error.UserException if a machine cannot be prepared
     */
    void start(String relay, String command, Map<String, String> environment, List<Path> files)
            throws IOException, InterruptedException;
}
