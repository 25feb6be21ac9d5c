package muster.cli.flags;

import java.io.IOException;
import java.net.InetSocketAddress;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.engine.command.ForeignText;
import muster.engine.error.UserException;
import muster.lab.Lab;
import muster.lab.MachineNetwork;
import muster.lab.PublishedPort;
import muster.telemetry.metrics.MetricReceivers;
import org.jspecify.annotations.Nullable;

/** Serves metrics to Prometheus at an address of this machine, even if the command runs in the lab's network. */
public final class ScrapeAddress {

    private ScrapeAddress() {}

    /**
     * Serves {@code /metrics} until the receivers are closed.
     *
     * @return the port that forwards connections into the lab's network, which the caller must also close; null if this process is not in
     *     the lab
     * @throws UserException if Muster cannot listen on the address
     * @throws InterruptedException if this thread is interrupted
     */
    @SuppressWarnings("AddressSelection") // The flag names one address, so listen on that one only.
    public static @Nullable PublishedPort serve(
            CliContext context, MetricReceivers receivers, InetSocketAddress address) throws InterruptedException {
        try {
            if (context.sites().insideLab()) {
                int port = receivers.serve(new InetSocketAddress("127.0.0.1", 0));
                return new MachineNetwork(Lab.require(context.state().lab())).publish(address, port);
            }
            receivers.serve(new InetSocketAddress(address.getHostString(), address.getPort()));
            return null;
        } catch (IOException e) {
            throw new UserException(
                    CliError.ADDRESS_IN_USE.with(
                            address.getHostString(),
                            address.getPort(),
                            ForeignText.line(String.valueOf(e.getMessage()))),
                    "choose another address, or find the process that uses it: ss -ltnp",
                    e);
        }
    }
}
