package muster.postgres.status;

import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import muster.engine.member.Member;
import org.jspecify.annotations.Nullable;

/**
 * One server's answer.
 *
 * @param server the server
 * @param facts the reported status; null if the server did not report it
 * @param failure why the server did not report its status; null if it did
 * @param risks what else can stop its writes
 * @param addresses the IP addresses of the server
 * @param tookNanos the duration of the query, including the connection if a new one was opened
 * @param ageNanos the time since the server's last answer; null if it has never answered this command
 */
record ServerReply(
        Member server,
        @Nullable ServerFacts facts,
        @Nullable ServerFailure failure,
        ServerRisks risks,
        List<InetAddress> addresses,
        long tookNanos,
        @Nullable Long ageNanos) {

    ServerReply {
        addresses = List.copyOf(addresses);
    }

    String name() {
        return server.name();
    }

    boolean answers() {
        return facts != null;
    }

    /** True for a server that answers and is in recovery. */
    boolean standby() {
        return facts != null && facts.recovering();
    }

    /** True for a server that answers and is not in recovery. */
    boolean primary() {
        return facts != null && !facts.recovering();
    }

    Reachability contact() {
        return failure == null ? Reachability.ANSWERS : failure.contact();
    }

    /** Returns the reported status of a server that answers. */
    ServerFacts requireFacts() {
        return Objects.requireNonNull(facts, name());
    }

    /** Returns the reason of a server that does not answer. */
    ServerFailure requireFailure() {
        return Objects.requireNonNull(failure, name());
    }
}
