package muster.nodes.ring;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import muster.engine.error.UserException;
import muster.nodes.program.NodeMessage;
import muster.nodes.program.NodeMistake;
import muster.nodes.program.NodeProgram;

/** One process of a ring's program, which is asked for one key at a time. It runs as the user. */
final class RingProcess implements AutoCloseable {
    private static final String CLIENT = "c1";
    private static final int LINE_LIMIT = 65_536;
    private static final int LAST_LINES = 8;
    private static final int LOG_LINE_LENGTH = 300;
    private static final Duration LAST_WORDS = Duration.ofSeconds(1);

    private static final Duration END_LIMIT = Duration.ofSeconds(5);

    /** One line of its output; {@code ended} is false for text before the end of the output or the limit. */
    private record Output(String text, boolean ended) {}

    private final String node;
    private final Process process;
    private final BlockingQueue<Output> output = new ArrayBlockingQueue<>(16);
    private final Deque<String> log = new ConcurrentLinkedDeque<>();
    private final Thread outputReader;
    private final Thread logReader;
    private long lastId = 1;

    RingProcess(NodeProgram program, String node) throws IOException {
        this.node = node;
        ProcessBuilder builder = new ProcessBuilder(
                "perl", "-e", NodeProgram.reaper() + "run_and_reap(@ARGV);", "--", "/bin/sh", "-c", program.command());
        builder.environment().clear();
        builder.environment().putAll(program.environment());
        this.process = builder.start();
        this.outputReader = Thread.ofPlatform().daemon().start(this::readOutput);
        this.logReader = Thread.ofPlatform().daemon().start(this::readLog);
    }

    /** @throws UserException if the program does not answer as the protocol says */
    void init(List<String> nodes) throws InterruptedException {
        var _ = ask(NodeMessage.init(CLIENT, node, nodes));
    }

    /**
     * Returns the owner that the program names.
     *
     * @throws UserException if it does not answer as the protocol says
     */
    String owner(String key) throws InterruptedException {
        NodeMessage reply = ask(new NodeMessage(
                CLIENT, node, NodeMessage.body("owner").put("msg_id", ++lastId).put("key", key)));
        return reply.body().path("node").asText("");
    }

    private NodeMessage ask(NodeMessage request) throws InterruptedException {
        try {
            process.outputWriter(StandardCharsets.UTF_8)
                    .append(request.line())
                    .append('\n')
                    .flush();
        } catch (IOException _) {
            // What it wrote before it ended says more than the broken pipe.
            process.waitFor(LAST_WORDS);
        }
        long giveUp = System.nanoTime() + NodeMistake.INIT_LIMIT.toNanos();
        while (true) {
            Output line =
                    System.nanoTime() > giveUp ? null : output.poll(giveUp - System.nanoTime(), TimeUnit.NANOSECONDS);
            if (line == null) {
                throw silent(request.type());
            }
            if (!line.ended()) {
                throw refusal(
                        line.text().isBlank() && process.waitFor(LAST_WORDS)
                                ? NodeMistake.ended(node, process.exitValue())
                                : NodeMistake.noLineEnd(node, line.text()));
            }
            NodeMessage reply = NodeMessage.parse(line.text()).orElse(null);
            if (reply == null) {
                throw refusal(NodeMistake.noMessage(node, line.text()));
            }
            if (reply.destination().equals(CLIENT)) {
                if (reply.type().equals(request.type() + "_ok") && reply.answers(lastId)) {
                    return reply;
                }
                throw refusal(NodeMistake.wrongReply(
                        node, request.type(), reply.body().toString()));
            }
        }
    }

    /** The end of its input makes most programs exit, and so shows an answer that waited in a buffer. */
    private UserException silent(String request) throws InterruptedException {
        try {
            process.getOutputStream().close();
        } catch (IOException _) {
            return refusal(NodeMistake.silent(node, request));
        }
        Output last = Objects.requireNonNullElse(
                output.poll(LAST_WORDS.toNanos(), TimeUnit.NANOSECONDS), new Output("", false));
        return refusal(
                last.text().isBlank()
                        ? NodeMistake.silent(node, request)
                        : last.ended()
                                ? NodeMistake.notFlushed(node, request)
                                : NodeMistake.noLineEnd(node, last.text()));
    }

    private UserException refusal(NodeMistake mistake) throws InterruptedException {
        if (!process.isAlive()) {
            logReader.join(LAST_WORDS);
        }
        return mistake.refusal(List.copyOf(log));
    }

    private void readOutput() {
        try (Reader reader = process.inputReader(StandardCharsets.UTF_8)) {
            Output line;
            do {
                line = line(reader);
                if (!line.ended() || !line.text().isBlank()) {
                    output.put(line);
                }
            } while (line.ended());
        } catch (IOException | InterruptedException _) {
            // The process was closed, and nobody waits for its output.
            output.clear();
        }
    }

    private void readLog() {
        try (Reader reader = process.errorReader(StandardCharsets.UTF_8)) {
            for (Output line = line(reader); line.ended() || !line.text().isEmpty(); line = line(reader)) {
                if (!line.text().isBlank()) {
                    log.add(line.text()
                            .substring(0, Math.min(LOG_LINE_LENGTH, line.text().length())));
                }
                if (log.size() > LAST_LINES) {
                    log.removeFirst();
                }
            }
        } catch (IOException e) {
            log.add("(stderr cannot be read: %s)".formatted(e.getMessage()));
        }
    }

    private static Output line(Reader reader) throws IOException {
        StringBuilder text = new StringBuilder();
        for (int next = reader.read(); next >= 0 && text.length() < LINE_LIMIT; next = reader.read()) {
            if (next == '\n') {
                return new Output(text.toString(), true);
            }
            text.append((char) next);
        }
        return new Output(text.toString(), false);
    }

    @Override
    public void close() {
        // The reaper ends every process of the program first.
        process.toHandle().destroy();
        process.onExit()
                .completeOnTimeout(process, END_LIMIT.toSeconds(), TimeUnit.SECONDS)
                .join();
        outputReader.interrupt();
    }
}
