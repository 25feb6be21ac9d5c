package muster.nodes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import muster.nodes.reference.ClockNode;
import muster.nodes.reference.Envelope;
import muster.nodes.reference.GossipNode;
import muster.nodes.reference.LocalNode;
import muster.nodes.reference.ProtocolNode;
import muster.nodes.reference.RaftNode;
import muster.nodes.reference.SharedLogNode;

/** The reference nodes, each with one mistake that a drill must find and name. */
public final class PlantedBugs {
    private static final Path DISK = Path.of("raft.jsonl");

    /** Read before a node exists, because a node creates the file. */
    private static final boolean RESTARTED = Files.exists(DISK);

    private PlantedBugs() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        if (arguments[0].equals("forgets-at-restart")) {
            Files.deleteIfExists(DISK);
        }
        if (arguments[0].equals("forgets-vote") && Files.exists(DISK)) {
            Files.writeString(DISK, Files.readString(DISK).replaceAll("\"vote\":\"\\w+\"", "\"vote\":\"\""));
        }
        node(arguments[0]).run();
    }

    /** Sends each element of its own clients to every other node this often, and never again. */
    private static ProtocolNode tellsAll(int copies) {
        return new GossipNode(false) {
            @Override
            protected void receive(Envelope message) {
                super.receive(message);
                for (int copy = 0; copy < copies && message.type().equals("broadcast"); copy++) {
                    peers().forEach(peer -> send(peer, "gossip", "elements", List.of(message.number("message"))));
                }
            }

            @Override
            protected void tick() {}
        };
    }

    private static ProtocolNode node(String bug) throws IOException {
        return switch (bug) {
            case "forgets-at-restart", "forgets-vote" -> new RaftNode();
            case "votes-twice" ->
                new RaftNode() {
                    @Override
                    protected boolean mayVoteFor(String candidate) {
                        return true;
                    }
                };
            case "no-majority" ->
                new RaftNode() {
                    @Override
                    protected int votesNeeded() {
                        return 2;
                    }
                };
            case "isolated-reads" ->
                new RaftNode() {
                    @Override
                    protected void serve(Envelope request) throws IOException {
                        if (leads() && request.type().equals("read")) {
                            execute(request, true);
                        } else {
                            super.serve(request);
                        }
                    }
                };
            case "elects-once" ->
                new RaftNode() {
                    private boolean hadLeader;

                    @Override
                    protected void receive(Envelope message) throws IOException {
                        hadLeader |= message.type().equals("append_entries");
                        super.receive(message);
                    }

                    @Override
                    protected void standForElection() throws IOException {
                        if (!hadLeader) {
                            super.standForElection();
                        }
                    }
                };
            case "never-resends" -> tellsAll(1);
            case "mod-n" ->
                new ProtocolNode() {
                    @Override
                    protected void receive(Envelope message) {
                        reply(
                                message,
                                "node",
                                nodes.get(Math.floorMod(message.text("key").hashCode(), nodes.size())));
                    }
                };
            case "ignores-clocks" ->
                new ClockNode() {
                    @Override
                    protected void observe(long received) {}
                };
            case "echoes-first" ->
                new ProtocolNode() {
                    private String first = "";

                    @Override
                    protected void receive(Envelope message) {
                        first = first.isEmpty() ? message.text("echo") : first;
                        reply(message, "echo", first);
                    }
                };
            case "counts-in-memory" ->
                new LocalNode() {
                    @Override
                    protected String prefix() {
                        return id;
                    }
                };
            case "tells-all-twice" -> tellsAll(2);
            case "own-offsets", "own-registers" ->
                new SharedLogNode() {
                    @Override
                    protected void receive(Envelope message) {
                        serve(message);
                    }
                };
            case "local-reads" ->
                new SharedLogNode() {
                    @Override
                    protected void receive(Envelope message) {
                        if (message.type().equals("txn")
                                && message.list("txn").stream().allMatch(step -> ((List<?>) step).contains("r"))) {
                            serve(message);
                        } else {
                            super.receive(message);
                        }
                    }
                };
            case "right-counter" -> new ServiceCounter(true, true);
            case "stale-counter" -> new ServiceCounter(true, false);
            case "no-cas" -> new ServiceCounter(false, true);
            case "fades" ->
                new RaftNode() {
                    private final long fadesAt = now() + (RESTARTED ? 0 : 20_000);
                    private int requests;

                    @Override
                    protected void receive(Envelope message) throws IOException {
                        if (!message.src().startsWith("c") || now() < fadesAt || ++requests % 3 != 0) {
                            super.receive(message);
                        }
                    }
                };
            case "gives-up" ->
                new ProtocolNode() {
                    @Override
                    protected void start() {
                        peers().forEach(peer -> send(peer, "request_vote", "term", 1));
                    }

                    @Override
                    protected void receive(Envelope message) {}
                };
            case "dies" ->
                new ProtocolNode() {
                    @Override
                    protected void receive(Envelope message) {
                        System.err.print("looking for a handler\n".repeat(20) + "no handler for " + message.type());
                        System.exit(1);
                    }
                };
            case "floods" ->
                new RaftNode() {
                    @Override
                    protected void tick() throws IOException {
                        super.tick();
                        IntStream.range(0, 1_000).forEach(_ -> send(peers().getFirst(), "ping_ok"));
                    }
                };
            default -> throw new IllegalArgumentException(bug);
        };
    }
}
