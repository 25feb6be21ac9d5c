package muster.postgres.connection;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;

/** Lets pgjdbc, which knows only {@link Socket}, reach a server through its Unix socket. pgjdbc loads this class by its name. */
public final class UnixSockets extends SocketFactory {

    private final String path;

    /** Creates sockets that connect to this file, whatever address they are given. */
    public UnixSockets(String path) {
        this.path = path;
    }

    @Override
    public Socket createSocket() throws IOException {
        return new UnixSocket(path);
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        return connected();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        return connected();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        return connected();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        return connected();
    }

    private Socket connected() throws IOException {
        Socket socket = createSocket();
        socket.connect(UnixDomainSocketAddress.of(path), 0);
        return socket;
    }

    /** The options of TCP go to the socket of the superclass, which is never connected. */
    private static final class UnixSocket extends Socket {

        private final String path;
        private final SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX);
        private final Selector selector = Selector.open();

        UnixSocket(String path) throws IOException {
            this.path = path;
        }

        @Override
        public void connect(SocketAddress ignored, int timeoutMillis) throws IOException {
            try {
                channel.configureBlocking(false);
                if (!channel.connect(UnixDomainSocketAddress.of(path))) {
                    await(SelectionKey.OP_CONNECT, timeoutMillis);
                    channel.finishConnect();
                }
            } catch (SocketException e) {
                close();
                throw new ConnectException("%s: %s".formatted(path, e.getMessage()));
            }
        }

        /** @param limitMillis 0 for no limit */
        private void await(int operation, int limitMillis) throws IOException {
            long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limitMillis);
            try {
                channel.register(selector, operation);
                while (selector.select(_ -> {}, limitMillis) == 0) {
                    if (Thread.currentThread().isInterrupted()) {
                        throw new InterruptedIOException();
                    }
                    if (limitMillis > 0 && System.nanoTime() - end >= 0) {
                        throw new SocketTimeoutException("Read timed out");
                    }
                }
            } catch (ClosedSelectorException e) {
                throw new IOException("Socket closed", e);
            }
        }

        @Override
        public boolean isConnected() {
            return channel.isConnected();
        }

        @Override
        public InputStream getInputStream() {
            return new InputStream() {
                @Override
                public int read() throws IOException {
                    byte[] one = new byte[1];
                    return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
                }

                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, length);
                    int count = channel.read(buffer);
                    while (count == 0 && length > 0) {
                        await(SelectionKey.OP_READ, getSoTimeout());
                        count = channel.read(buffer);
                    }
                    return count;
                }
            };
        }

        @Override
        public OutputStream getOutputStream() {
            return new OutputStream() {
                @Override
                public void write(int one) throws IOException {
                    write(new byte[] {(byte) one}, 0, 1);
                }

                @Override
                public void write(byte[] bytes, int offset, int length) throws IOException {
                    ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, length);
                    while (buffer.hasRemaining()) {
                        if (channel.write(buffer) == 0) {
                            await(SelectionKey.OP_WRITE, getSoTimeout());
                        }
                    }
                }
            };
        }

        @Override
        public void close() throws IOException {
            try (selector;
                    channel) {
                super.close();
            }
        }
    }
}
