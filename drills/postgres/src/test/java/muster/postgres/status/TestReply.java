package muster.postgres.status;

import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import muster.engine.command.Suggestion;
import muster.engine.member.Member;
import muster.postgres.wal.TimelineHistory;
import org.jspecify.annotations.Nullable;

/** Makes answers of servers for tests without servers. All of them belong to one cluster and have written 1000 bytes. */
final class TestReply {

    private static final long WRITTEN = 1000;

    private final String address;
    private boolean recovering;
    private boolean readOnly;
    private long oldest;
    private TimelineHistory ancestry = new TimelineHistory(1, List.of());
    private long written = WRITTEN;
    private ReplayState.@Nullable Stream stream;
    private ServerFacts.Commits commits = new ServerFacts.Commits(0, 0, "", "on", true);
    private List<ServerFacts.Standby> standbys = List.of();
    private ServerRisks risks = ServerRisks.NONE;
    private final ServerLimits limits = new ServerLimits(
            new ServerLimits.Connections(0, 0, 97, 100),
            new ServerLimits.Archive(0, 1L << 30, false, false),
            "",
            Map.of(),
            List.of());
    private List<ServerFacts.Slot> slots = List.of();

    private TestReply(String address) {
        this.address = address;
    }

    /** A primary at an IP address, on port 5432. */
    static TestReply primary(String address) {
        return new TestReply(address);
    }

    /** A standby that streams timeline 1 from another address. */
    static TestReply standby(String address, String sender) {
        TestReply standby = new TestReply(address);
        standby.recovering = true;
        standby.stream = new ReplayState.Stream(sender + ":5432", 1);
        return standby;
    }

    TestReply on(int timeline, long fork) {
        ancestry = new TimelineHistory(timeline, List.of(new TimelineHistory.TimelineSwitch(timeline - 1, fork)));
        if (stream != null) {
            stream = new ReplayState.Stream(stream.sender(), timeline);
        }
        return this;
    }

    TestReply withoutStream() {
        stream = null;
        return this;
    }

    TestReply written(long lsn) {
        written = lsn;
        return this;
    }

    /** Sets the LSN at which the server's oldest WAL begins. */
    TestReply oldest(long lsn) {
        oldest = lsn;
        return this;
    }

    TestReply readOnly() {
        readOnly = true;
        return this;
    }

    TestReply waitingFor(String standby) {
        commits = new ServerFacts.Commits(3, 12, standby, "on", true);
        return this;
    }

    TestReply streamingTo(String... addresses) {
        standbys = List.of(addresses).stream()
                .map(each -> new ServerFacts.Standby(
                        ServerFacts.Receiver.STANDBY, "walreceiver", each, "", "async", null, 0.1))
                .toList();
        return this;
    }

    TestReply with(ServerFacts.Slot slot) {
        slots = List.of(slot);
        return this;
    }

    TestReply withTransactionAge(long age) {
        risks = new ServerRisks(
                List.of(new DatabaseAge("shop", true, false, age, 200_000_000)),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                ServerRisks.Survey.NONE,
                Set.of());
        return this;
    }

    ServerReply answer() {
        ServerFacts facts = new ServerFacts(
                new ServerIdentity("7", address.hashCode(), 5432, "/data", "", "postgres", "", 0, ""),
                "15.18",
                true,
                recovering,
                readOnly,
                ancestry,
                written,
                written,
                new ReplayState(stream, "", new ReplayState.Upstream("", "", " "), false, null, 0, null),
                commits,
                0,
                standbys,
                slots,
                new RewindCheck(true, false, true, oldest),
                limits,
                List.of(),
                null);
        return new ServerReply(member(address), facts, null, risks, List.of(InetAddress.ofLiteral(address)), 1, 0L);
    }

    /** A server that did not report its status. */
    static ServerReply failed(String address, Reachability contact, String message) {
        return new ServerReply(
                member(address),
                null,
                new ServerFailure(
                        contact,
                        message,
                        contact == Reachability.NO_ANSWER ? null : Suggestion.of("change the login"),
                        message.contains("refused")),
                ServerRisks.NONE,
                List.of(InetAddress.ofLiteral(address)),
                1,
                null);
    }

    private static Member member(String address) {
        return new Member(address + ":5432", address, URI.create("postgresql://%s:5432/app".formatted(address)));
    }
}
