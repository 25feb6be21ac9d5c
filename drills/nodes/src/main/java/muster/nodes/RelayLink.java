package muster.nodes;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import muster.engine.evidence.NodeEvent;
import muster.nodes.program.NodeMessage;
import org.jspecify.annotations.Nullable;

/** The connection to one relay, for the life of one process of the program. {@code node-relay.pl} lists its lines. Thread-safe. */
final class RelayLink {
    /** One line from the relay. */
    record Line(char letter, long atNanos, String text) {}

    private final SocketChannel channel;
    private final BufferedReader reader;
    private final BlockingQueue<String> outgoing = new LinkedBlockingQueue<>();
    private final Queue<CompletableFuture<Boolean>> pings = new ArrayDeque<>();
    private final Thread writer;
    private boolean closed;

    RelayLink(SocketChannel channel) {
        this.channel = channel;
        this.reader =
                new BufferedReader(new InputStreamReader(Channels.newInputStream(channel), StandardCharsets.UTF_8));
        // A paused relay does not read, and must not block those who write to it.
        this.writer = Thread.ofVirtual().name("relay-writer").start(this::writeAll);
    }

    /** Waits for the next line; null once the relay has ended. Answers to pings are not returned. */
    @Nullable
    Line read() {
        try {
            for (String line = readLine(); line != null; line = readLine()) {
                String[] parts = line.split(" ", 3);
                if (!parts[0].equals("P")) {
                    return new Line(parts[0].charAt(0), Long.parseLong(parts[1]), parts[2]);
                }
                answered();
            }
            return null;
        } catch (IOException _) {
            // The connection of a killed relay is reset.
            return null;
        }
    }

    /** Unlike {@link BufferedReader#readLine}, this ends no line at a carriage return, and drops one that a kill has cut short. */
    private @Nullable String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = reader.read(); next >= 0; next = reader.read()) {
            if (next == '\n') {
                return line.toString();
            }
            line.append((char) next);
        }
        return null;
    }

    void deliver(NodeMessage message) {
        outgoing.add("M " + message.line());
    }

    /** Delivers the line of a peer's earlier message, which the relay reports like any other arrival. */
    void deliverLate(NodeEvent.Sent sent, String line) {
        outgoing.add("D %s %d %s".formatted(sent.node(), sent.atNanos(), line));
    }

    /** Lets the program's messages to its peers leave. */
    void release() {
        outgoing.add("G");
    }

    void closeInput() {
        outgoing.add("Z");
    }

    /** Lets the relay take messages from its peers; completes like {@link #ping}. */
    CompletableFuture<Boolean> listen() {
        return ask("B");
    }

    /** Completes with true when the relay answers, and with false if it ends first. */
    CompletableFuture<Boolean> ping() {
        return ask("P");
    }

    private synchronized CompletableFuture<Boolean> ask(String line) {
        CompletableFuture<Boolean> answer = new CompletableFuture<>();
        if (closed) {
            answer.complete(false);
        } else {
            pings.add(answer);
            outgoing.add(line);
        }
        return answer;
    }

    private void answered() {
        CompletableFuture<Boolean> oldest;
        synchronized (this) {
            oldest = pings.poll();
        }
        if (oldest != null) {
            oldest.complete(true);
        }
    }

    private void writeAll() {
        try {
            while (true) {
                ByteBuffer bytes = StandardCharsets.UTF_8.encode(outgoing.take() + "\n");
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
            }
        } catch (IOException | InterruptedException _) {
            // The relay has ended. The reader finds that out too, after it has read the relay's last lines.
            outgoing.clear();
        }
    }

    /** Asks the relay to end with all processes of its program. {@link #read} returns null once they are gone. */
    void end() {
        try {
            channel.shutdownOutput();
        } catch (IOException _) {
            close();
        }
    }

    /** Ends the connection, at which the relay kills its process group. */
    void close() {
        List<CompletableFuture<Boolean>> open;
        synchronized (this) {
            closed = true;
            open = List.copyOf(pings);
            pings.clear();
        }
        open.forEach(ping -> ping.complete(false));
        writer.interrupt();
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
