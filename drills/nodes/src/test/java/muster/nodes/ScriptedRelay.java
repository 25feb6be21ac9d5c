package muster.nodes;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;

/** The relay's end of a connection, which a test speaks line by line. */
final class ScriptedRelay implements Closeable {
    private final SocketChannel channel;
    private final BufferedReader reader;

    ScriptedRelay(Path socket) throws IOException {
        channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
        reader = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
    }

    /** Writes a text in which single quotes stand for double ones. */
    void write(String text) throws IOException {
        channel.write(StandardCharsets.UTF_8.encode(text.replace('\'', '"')));
    }

    String read() throws IOException {
        return Objects.requireNonNullElse(reader.readLine(), "the end");
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
