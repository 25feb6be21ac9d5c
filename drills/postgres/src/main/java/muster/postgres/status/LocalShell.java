package muster.postgres.status;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.member.Member;

/** Runs a read-only command with little output on this machine, with the rights of this process. One that cannot run or end has the exit status 1. */
final class LocalShell implements Shell {

    /** True if the server's address is one of this machine. It can still be that of a tunnel. */
    static boolean hosts(Member server) {
        try {
            InetAddress address = InetAddress.getByName(server.client().getHost());
            return address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException _) {
            return false;
        }
    }

    @Override
    public Result run(ShellCommand command, Duration deadline) throws InterruptedException {
        try {
            Process process = new ProcessBuilder("sh", "-c", command.text())
                    .redirectErrorStream(true)
                    .start();
            try (InputStream output = process.getInputStream()) {
                return process.waitFor(deadline)
                        ? new Result(process.exitValue(), new String(output.readAllBytes(), StandardCharsets.UTF_8), "")
                        : new Result(1, "", "it did not end in time");
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            return new Result(1, "", String.valueOf(e.getMessage()));
        }
    }
}
