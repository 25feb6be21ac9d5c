package muster.nodes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import muster.engine.evidence.NodeEvent;
import muster.nodes.program.NodeMessage;
import muster.nodes.program.NodeMistake;
import org.jspecify.annotations.Nullable;

/** Muster's end of all relays. It initialises each process, answers for the services, passes replies to clients, and records the rest. */
final class NodeHub implements AutoCloseable {
    /** The client that sends {@code init}, and {@code topology} after a restart. */
    private static final String SETUP_CLIENT = "c0";

    private static final Pattern ANNOUNCEMENT = Pattern.compile("muster: leader term=(\\d{1,18})\\b");
    private static final Pattern CLIENT = Pattern.compile("c\\d+");
    private static final Duration LAST_WORDS = Duration.ofSeconds(1);
    private static final Duration END_LIMIT = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(10);

    /** A mistake with the program's last lines on standard error. */
    record Failure(NodeMistake mistake, List<String> log) {}

    private final List<String> names;
    private final MessageMeanings meanings;
    private final NodeEventLog events;
    private final NodeRoles roles;
    private final NodeServices services = new NodeServices(new Random(), this::note);
    private final ServerSocketChannel server;
    private final Set<RelayLink> links = ConcurrentHashMap.newKeySet();
    private final Map<String, RelayLink> ready = new ConcurrentHashMap<>();
    private final Map<String, Consumer<NodeMessage>> clients = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable Failure> failure = new AtomicReference<>();
    private final Map<String, ObjectNode> topologies = new ConcurrentHashMap<>();
    private final LateVoteRequests voteRequests = new LateVoteRequests();
    private volatile boolean started;
    private volatile boolean asksAgain;

    NodeHub(Path socket, List<String> names, MessageMeanings meanings, NodeEventLog events, NodeRoles roles)
            throws IOException {
        this.names = names;
        this.meanings = meanings;
        this.events = events;
        this.roles = roles;
        Files.deleteIfExists(socket);
        this.server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
        Thread.ofVirtual().name("relays").start(this::acceptAll);
    }

    /** Waits until every node listens, and then lets their messages flow; or until one has failed. */
    void awaitStart(Duration limit) throws InterruptedException {
        long giveUp = System.nanoTime() + limit.toNanos();
        while (ready.size() < names.size() && failure.get() == null) {
            if (System.nanoTime() > giveUp) {
                String late = names.stream()
                        .filter(name -> !ready.containsKey(name))
                        .findFirst()
                        .orElse(names.getFirst());
                failure.compareAndSet(null, new Failure(NodeMistake.silent(late, "init"), List.of()));
            }
            Thread.sleep(POLL);
        }
        started = true;
        ready.values().forEach(RelayLink::release);
    }

    /** Returns the first mistake of any node. */
    Optional<Failure> failure() {
        return Optional.ofNullable(failure.get());
    }

    /** Returns the link to a node whose program has answered {@code init}. */
    Optional<RelayLink> link(String node) {
        return Optional.ofNullable(ready.get(node));
    }

    /** Returns the name of a new client, whose messages go to the receiver. */
    synchronized String addClient(Consumer<NodeMessage> receiver) {
        String name = "c" + (clients.size() + 1);
        clients.put(name, receiver);
        return name;
    }

    /** Notes a node's {@code topology} request, which each later process of it gets too. */
    void repeatAtRestart(String node, ObjectNode topology) {
        topologies.put(node, topology.deepCopy().put("msg_id", 2));
    }

    /** From now on, a node that starts again first gets its {@link LateVoteRequests}. */
    void deliverLateVoteRequests() {
        asksAgain = true;
    }

    private void acceptAll() {
        try {
            while (true) {
                RelayLink link = new RelayLink(server.accept());
                links.add(link);
                // A flood of one node's messages must not take the threads on which the clients run.
                Thread.ofPlatform().daemon().name("relay").start(() -> serve(link));
            }
        } catch (IOException _) {
            // The hub was closed. Otherwise the nodes that cannot connect show as dead.
            links.forEach(RelayLink::end);
        }
    }

    private void serve(RelayLink link) {
        RelayLink.Line hello = link.read();
        try {
            if (hello != null) {
                String[] words = hello.text().split(" ", -1);
                new NodeProcess(words[0], link)
                        .run(new NodeEvent.Started(words[0], hello.atNanos(), !words[1].equals("0")));
            }
        } finally {
            links.remove(link);
            link.close();
        }
    }

    private void note(NodeEvent event) {
        roles.accept(event);
        events.add(event);
    }

    /** Returns when no process of the program is left, unless a relay is suspended. */
    @Override
    public void close() throws IOException {
        server.close();
        links.forEach(RelayLink::end);
        long giveUp = System.nanoTime() + END_LIMIT.toNanos();
        while (!links.isEmpty() && System.nanoTime() < giveUp) {
            LockSupport.parkNanos(POLL.toNanos());
        }
        links.forEach(RelayLink::close);
    }

    /** One process of the program on one node. */
    private final class NodeProcess {
        private final String node;
        private final RelayLink link;
        private final List<String> log = new CopyOnWriteArrayList<>();
        private final AtomicBoolean failed = new AtomicBoolean();
        private volatile boolean initialised;
        private volatile boolean overdue;

        NodeProcess(String node, RelayLink link) {
            this.node = node;
            this.link = link;
        }

        void run(NodeEvent.Started start) {
            note(start);
            link.deliver(NodeMessage.init(SETUP_CLIENT, node, names));
            Thread timer = Thread.ofVirtual().start(this::awaitInit);
            for (RelayLink.Line line = link.read(); line != null; line = link.read()) {
                accept(line);
            }
            timer.interrupt();
            ready.remove(node, link);
            if (!ready.containsKey(node)) {
                roles.ended(node);
            }
        }

        /** The end of its input makes most programs exit, and so shows an answer that waited in a buffer. */
        private void awaitInit() {
            try {
                Thread.sleep(NodeMistake.INIT_LIMIT.plus(Duration.ofSeconds(names.size() / 5)));
                if (!initialised) {
                    overdue = true;
                    link.closeInput();
                    Thread.sleep(LAST_WORDS);
                    fail(NodeMistake.silent(node, "init"));
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }

        private void accept(RelayLink.Line line) {
            switch (line.letter()) {
                case 'S' ->
                    NodeMessage.parse(line.text())
                            .ifPresentOrElse(
                                    message -> route(message, line),
                                    () -> fail(NodeMistake.noMessage(node, line.text())));
                case 'R' -> {
                    String[] origin = line.text().split(" ", -1);
                    note(new NodeEvent.Received(node, line.atNanos(), origin[0], Long.parseLong(origin[1])));
                }
                case 'E' ->
                    ANNOUNCEMENT
                            .matcher(line.text())
                            .results()
                            .forEach(found -> note(
                                    new NodeEvent.Announced(node, line.atNanos(), Long.parseLong(found.group(1)))));
                case 'L' -> log.add(line.text());
                case 'U' -> fail(NodeMistake.noLineEnd(node, line.text()));
                case 'X' ->
                    fail(
                            overdue
                                    ? NodeMistake.silent(node, "init")
                                    : NodeMistake.ended(node, Integer.parseInt(line.text())));
                default -> throw new IllegalStateException("the relay sent " + line);
            }
        }

        private void route(NodeMessage message, RelayLink.Line line) {
            String to = message.destination();
            if (names.contains(to) || NodeServices.NAMES.contains(to)) {
                NodeEvent.Sent sent = meanings.read(node, line.atNanos(), message);
                note(sent);
                if (!names.contains(to)) {
                    link.deliver(services.answer(node, line.atNanos(), message));
                } else if (asksAgain) {
                    voteRequests.add(sent, line.text());
                }
            } else if (!CLIENT.matcher(to).matches()) {
                fail(NodeMistake.unknownDestination(node, to));
            } else if (to.equals(SETUP_CLIENT) && !initialised) {
                answeredInit(message);
            } else {
                clients.getOrDefault(to, _ -> {}).accept(message);
            }
        }

        private void answeredInit(NodeMessage reply) {
            if (!reply.type().equals("init_ok") || !reply.answers(1)) {
                fail(NodeMistake.wrongReply(node, "init", reply.body().toString()));
                return;
            }
            if (overdue) {
                fail(NodeMistake.notFlushed(node, "init"));
                return;
            }
            initialised = true;
            voteRequests.to(node).forEach(request -> link.deliverLate(request.sent(), request.line()));
            Optional.ofNullable(topologies.get(node))
                    .ifPresent(body -> link.deliver(new NodeMessage(SETUP_CLIENT, node, body)));
            var _ = link.listen().thenAccept(listens -> {
                if (listens) {
                    ready.put(node, link);
                    if (started) {
                        link.release();
                    }
                }
            });
        }

        /** Only the first mistake of a process is recorded: the others mostly follow from it. */
        private void fail(NodeMistake mistake) {
            if (failed.compareAndSet(false, true)) {
                note(new NodeEvent.Failed(
                        node,
                        System.nanoTime(),
                        mistake.what(),
                        mistake.advice().text(),
                        log));
                failure.compareAndSet(null, new Failure(mistake, List.copyOf(log)));
            }
        }
    }
}
