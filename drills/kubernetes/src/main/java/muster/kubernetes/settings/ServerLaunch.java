package muster.kubernetes.settings;

import java.util.List;
import java.util.stream.Collectors;
import muster.engine.command.ShellCommand;

/**
 * One start of a K3s server with changed settings. It contains the server's secrets, so it may only be written to
 * files on that server that root alone can read.
 *
 * @param command the program and its arguments
 * @param unset the variables to remove from the unit's environment
 * @param files the text of the configuration file, followed by that of each drop-in
 */
public record ServerLaunch(List<String> command, List<String> unset, List<String> files) {

    public ServerLaunch {
        command = List.copyOf(command);
        unset = List.copyOf(unset);
        files = List.copyOf(files);
    }

    /** Returns a shell script that becomes the server. The configuration file must be {@code config.yaml} next to it. */
    public String script() {
        return "unset %s\nexport K3S_CONFIG_FILE=\"${0%%/*}/config.yaml\"\nexec %s\n"
                .formatted(
                        String.join(" ", unset),
                        command.stream().map(ShellCommand::quote).collect(Collectors.joining(" ")));
    }

    /** Omits the arguments and the files, which must not appear in a log. */
    @Override
    public String toString() {
        return "ServerLaunch[%s]".formatted(command.getFirst());
    }
}
