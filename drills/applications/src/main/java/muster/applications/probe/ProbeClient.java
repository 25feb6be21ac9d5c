package muster.applications.probe;

import java.io.IOException;
import java.net.PortUnreachableException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import muster.engine.call.LogPosition;
import muster.engine.call.Outcome;
import muster.engine.cluster.Call;
import muster.engine.cluster.Client;
import muster.engine.cluster.ClientSource;
import muster.engine.error.CodedException;
import muster.engine.member.Member;

/** Makes the calls of one probe, each on a thread of its own, so that they can overlap. */
record ProbeClient(ProbeCall attempt) implements Client, ClientSource {

    static final String NAME = "probe";
    private static final Outcome ANSWERED = new Outcome.Acked(null, new LogPosition(NAME, 0, 0));

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Client open(String run, Member member) {
        return this;
    }

    @Override
    public CompletableFuture<Outcome> send(Call call, Duration deadline) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        Thread thread = Thread.ofVirtual().name(NAME).start(() -> outcome.complete(outcome(deadline)));
        // A server that sends a byte now and then must not keep the connection.
        CompletableFuture.delayedExecutor(2 * deadline.toMillis(), TimeUnit.MILLISECONDS)
                .execute(thread::interrupt);
        return outcome;
    }

    private Outcome outcome(Duration deadline) {
        try {
            attempt.attempt((int) deadline.toMillis());
            return ANSWERED;
        } catch (SocketTimeoutException | InterruptedException e) {
            return new Outcome.Unknown("no answer within %d ms".formatted(deadline.toMillis()));
        } catch (UnknownHostException e) {
            return new Outcome.Refused("its host name does not resolve");
        } catch (PortUnreachableException e) {
            return new Outcome.Refused("nothing listens on its port");
        } catch (IOException | CodedException e) {
            String why = String.valueOf(e.getMessage());
            return new Outcome.Refused(
                    why.contains("PKIX path building") ? "its certificate is not trusted: name its CA with --ca" : why);
        }
    }

    /** Each call closes its own connection. */
    @Override
    public void close() {}
}
