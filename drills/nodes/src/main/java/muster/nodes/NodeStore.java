package muster.nodes;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import muster.engine.call.Outcome;
import muster.engine.call.RecoveredWrite;
import muster.engine.cluster.Client;
import muster.engine.cluster.ProgramHosts;
import muster.engine.cluster.ProgramStore;
import muster.engine.error.UserException;
import muster.engine.evidence.RunFolder;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.engine.member.StoreKind;
import muster.nodes.program.NodeError;
import muster.nodes.program.NodeProgram;
import org.jspecify.annotations.Nullable;

/** A program of Maelstrom's protocol as a store. Only a workload's own client program can call it, and nothing is read back. */
public final class NodeStore implements ProgramStore {
    static final String ONLY_ITS_REQUESTS = "a program is sent only the requests that its workload names";

    private static final Duration START_LIMIT = Duration.ofSeconds(30);

    private final StoreKind kind;
    private final ProgramHosts hosts;
    private final NodeProgram program;
    private final MessageMeanings meanings;
    private final NodeEventLog events = new NodeEventLog(NodeEventLog.MESSAGE_LIMIT);
    private final NodeRoles roles = new NodeRoles();
    private volatile @Nullable NodeHub hub;

    /**
     * Starts nothing yet.
     *
     * @param leaderTypes the types of message that only a leader sends; empty for {@code append_entries} and {@code heartbeat}
     */
    public NodeStore(StoreKind kind, ProgramHosts hosts, NodeProgram program, List<String> leaderTypes) {
        this.kind = kind;
        this.hosts = hosts;
        this.program = program;
        this.meanings = new MessageMeanings(leaderTypes);
    }

    @Override
    public String name() {
        return kind.id();
    }

    @Override
    public List<String> instrument() {
        return List.of(
                "each node's relay sends its messages as UDP packets and never repeats one; no fault cuts off a client or a service",
                "a message has the times at which its relays read it from stdout and wrote it to stdin",
                "roles are inferred from the messages: the program is sent no request that its workload does not name");
    }

    @Override
    public void start() throws InterruptedException {
        try (InputStream relay = Objects.requireNonNull(NodeStore.class.getResourceAsStream("node-relay.pl"))) {
            NodeHub opened = new NodeHub(
                    hosts.socket(), hosts.members().stream().map(Member::name).toList(), meanings, events, roles);
            hub = opened;
            hosts.start(
                    NodeProgram.reaper() + new String(relay.readAllBytes(), StandardCharsets.UTF_8),
                    program.command(),
                    program.environment(),
                    program.files());
            opened.awaitStart(START_LIMIT);
            Optional<NodeHub.Failure> failure = opened.failure();
            if (failure.isPresent()) {
                throw failure.get().mistake().refusal(failure.get().log());
            }
        } catch (IOException e) {
            throw new UserException(NodeError.NODES_UNREACHABLE.with(e), "muster lab down", e);
        }
    }

    @Override
    public Closeable record(RunFolder folder, long zeroNanos) throws IOException {
        events.open(folder.messages(), zeroNanos);
        return () -> {
            events.close();
            for (Member member : hosts.members()) {
                try (OutputStream saved = Files.newOutputStream(folder.programLog(member.name()))) {
                    for (Path log :
                            hosts.logs(member).stream().filter(Files::exists).toList()) {
                        Files.copy(log, saved);
                    }
                }
            }
        };
    }

    @Override
    public void deliverLateVoteRequests() {
        Objects.requireNonNull(hub, "the program was not started").deliverLateVoteRequests();
    }

    @Override
    public boolean failed() {
        return Optional.ofNullable(hub).flatMap(NodeHub::failure).isPresent();
    }

    @Override
    public boolean flooded() {
        return events.truncated();
    }

    @Override
    public boolean leaderSeen() {
        return kind.leader() != StoreKind.Leader.NONE && roles.leaderSeen();
    }

    @Override
    public Client open(String run, Member member) {
        return new NodeSession(Objects.requireNonNull(hub, "the program was not started"), member.name());
    }

    @Override
    public StatusSample inspect(Member member, long zeroNanos, Duration deadline) throws InterruptedException {
        long asked = System.nanoTime() - zeroNanos;
        StatusSample.Response response = status(member.name(), deadline);
        return new StatusSample(member.name(), asked, System.nanoTime() - zeroNanos, response);
    }

    private StatusSample.Response status(String node, Duration deadline) throws InterruptedException {
        Optional<RelayLink> link = Optional.ofNullable(hub).flatMap(open -> open.link(node));
        try {
            if (link.isEmpty() || !link.get().ping().get(deadline.toNanos(), TimeUnit.NANOSECONDS)) {
                return new StatusSample.ConnectionRefused("the program does not run");
            }
        } catch (TimeoutException | ExecutionException _) {
            return new StatusSample.TimedOut("its relay does not answer");
        }
        return (kind.leader() == StoreKind.Leader.NONE ? new NodeRoles() : roles).sample(node, program.label());
    }

    @Override
    public Outcome serve(Member member, Duration deadline) {
        return Outcome.Refused.notSent(ONLY_ITS_REQUESTS);
    }

    @Override
    public Outcome serveLocally(Member member, Duration deadline) {
        return serve(member, deadline);
    }

    /** Each run starts with empty folders. */
    @Override
    public void prepare(String run, Duration deadline) {}

    @Override
    public List<RecoveredWrite> readBack(String run, Duration deadline) {
        throw new UnsupportedOperationException("%s cannot read back".formatted(kind));
    }

    /** The data ends with the program, and its folders are emptied at the next start. */
    @Override
    public Removal remove(String run, Duration deadline) {
        return new Removal(0, 0);
    }

    @Override
    public void close() {
        NodeHub open = hub;
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
