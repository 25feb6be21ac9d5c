package muster.nodes;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import muster.engine.evidence.NodeEvent;
import muster.engine.json.Json;
import muster.engine.storage.ChecksummedLog;
import org.jspecify.annotations.Nullable;

/** Keeps the events of the nodes until a run has a folder, and then writes them there. Thread-safe. */
final class NodeEventLog implements Closeable {
    /** A report holds all of them in memory. */
    static final int MESSAGE_LIMIT = 400_000;

    private final int limit;

    private final List<NodeEvent> early = new ArrayList<>();
    private @Nullable ChecksummedLog file;
    private @Nullable IOException failure;
    private long zeroNanos;
    private int messages;
    private boolean closed;

    /** @param limit the most sends and arrivals that it keeps */
    NodeEventLog(int limit) {
        this.limit = limit;
    }

    /** True if a message was not kept. */
    synchronized boolean truncated() {
        return messages > limit;
    }

    /** @param event with the times of {@link System#nanoTime()} */
    synchronized void add(NodeEvent event) {
        boolean message = !(event instanceof NodeEvent.Started || event instanceof NodeEvent.Failed);
        if (closed || (message && truncated())) {
            return;
        }
        NodeEvent kept = message && ++messages > limit ? new NodeEvent.Truncated(event.node(), event.atNanos()) : event;
        if (file == null) {
            early.add(kept);
        } else {
            write(file, kept);
        }
    }

    synchronized void open(Path path, long zero) throws IOException {
        ChecksummedLog opened = ChecksummedLog.open(path);
        file = opened;
        zeroNanos = zero;
        early.forEach(event -> write(opened, event));
        early.clear();
    }

    private void write(ChecksummedLog log, NodeEvent event) {
        long at = event.atNanos() - zeroNanos;
        NodeEvent timed = switch (event) {
            case NodeEvent.Started started -> new NodeEvent.Started(event.node(), at, started.files());
            case NodeEvent.Sent sent ->
                new NodeEvent.Sent(
                        sent.node(),
                        at,
                        sent.to(),
                        sent.type(),
                        sent.term(),
                        sent.meaning(),
                        sent.id(),
                        sent.replyTo(),
                        sent.clock());
            case NodeEvent.Received received ->
                new NodeEvent.Received(event.node(), at, received.from(), received.sentNanos() - zeroNanos);
            case NodeEvent.Announced announced -> new NodeEvent.Announced(event.node(), at, announced.term());
            case NodeEvent.Failed failed ->
                new NodeEvent.Failed(event.node(), at, failed.what(), failed.advice(), failed.log());
            case NodeEvent.Served served ->
                new NodeEvent.Served(event.node(), at, served.service(), served.key(), served.hazard());
            case NodeEvent.Truncated _ -> new NodeEvent.Truncated(event.node(), at);
        };
        try {
            log.add(Json.write(timed));
        } catch (IOException e) {
            failure = e;
            closed = true;
        }
    }

    /** @throws IOException also if an earlier event could not be written */
    @Override
    public synchronized void close() throws IOException {
        closed = true;
        try (ChecksummedLog log = file) {
            if (failure != null) {
                throw failure;
            }
            if (log != null) {
                log.force();
            }
        }
    }
}
