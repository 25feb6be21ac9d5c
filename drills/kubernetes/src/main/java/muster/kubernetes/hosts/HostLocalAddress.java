package muster.kubernetes.hosts;

import java.time.Duration;
import java.util.Optional;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;

/**
 * Finds the address at which a host reaches one of its own ports that other machines cannot reach. Connects to the
 * port, but sends no data.
 */
public final class HostLocalAddress {

    private static final Duration DEADLINE = Duration.ofSeconds(5);

    private static final ShellCommand QUERY = ShellCommand.script("""
            address=$1 port=$2
            for each in 127.0.0.1 "$address"; do
                if timeout 1 bash -c 'exec 3<>"/dev/tcp/$0/$1"' "$each" "$port" 2>/dev/null; then
                    echo "$each"
                    exit 0
                fi
            done
            exit 0
            """);

    private HostLocalAddress() {}

    /**
     * Tries the host's loopback address first, and then its other address.
     *
     * @param address another numeric address of the host
     * @return the address; empty if the host does not reach the port at either
     * @throws muster.engine.error.ClusterException if the host cannot be reached
     * @throws muster.engine.error.UserException if access is denied
     * @throws InterruptedException if this thread is interrupted
     */
    public static Optional<String> of(Shell shell, String address, int port) throws InterruptedException {
        if (!address.matches("[0-9a-fA-F.:]+")) {
            throw new IllegalArgumentException(address);
        }
        Shell.Result result = shell.run(QUERY.with(address, String.valueOf(port)), DEADLINE);
        return Optional.of(result.out().strip()).filter(found -> !found.isEmpty());
    }
}
