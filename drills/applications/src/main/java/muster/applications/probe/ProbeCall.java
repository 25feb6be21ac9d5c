package muster.applications.probe;

import java.io.IOException;
import muster.engine.application.ProbeSettings;

/** One attempt to reach an application, on a connection of its own. It only reads, and never retries. Thread-safe. */
@FunctionalInterface
public interface ProbeCall {

    /**
     * Makes the call.
     *
     * @param millis how long each step may take
     * @throws IOException if the application does not answer as expected. The message quotes nothing that it sent, which may repeat a secret
     */
    void attempt(int millis) throws IOException, InterruptedException;

    /** Returns the call of a probe. */
    static ProbeCall of(ProbeSettings probe, ProbeAddress address, ProbeNetwork network) {
        return switch (address.scheme()) {
            case HTTP, HTTPS -> HttpProbe.of(probe, address, network);
            case TCP -> millis -> network.connect(address, millis).close();
            case DNS -> new DnsProbe(address, network);
        };
    }
}
