package muster.cli.flags;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import muster.cli.context.CliContext;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that select the servers of a cluster that is not a site, on hosts that ssh reaches. */
final class SshHostFlags {

    @Option(
            names = "--servers",
            paramLabel = "HOST",
            description = "All servers of a cluster that is not a site, by their ssh names.")
    private List<String> servers = new ArrayList<>();

    @Option(
            names = "--ssh",
            paramLabel = "CONFIG",
            description = "SSH client configuration for --servers (default: ~/.ssh/config).")
    private @Nullable Path ssh;

    /** Returns the servers; empty if none is selected. */
    List<String> servers() {
        return servers;
    }

    /** Returns the hosts one by one. picocli does not split the values, because one address of PostgreSQL may contain commas. */
    List<String> names() {
        return servers.stream().flatMap(value -> Stream.of(value.split(","))).toList();
    }

    /** True if a flag was given. */
    boolean given() {
        return !servers.isEmpty() || ssh != null;
    }

    /** Returns the ssh configuration from the command line, or else the account's. */
    Path configuration(CliContext context) {
        return ssh == null ? Path.of(context.environment().getOrDefault("HOME", "."), ".ssh", "config") : ssh;
    }
}
