package muster.postgres.status;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import muster.engine.member.Member;

/** Speaks PostgreSQL's protocol like a pooler or a busy server: it rejects every login, or answers queries from a table. */
final class PooledServer implements AutoCloseable {

    private static final int TLS_REQUEST_BYTES = 8;

    private final ServerSocket socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    private interface Session {
        void serve(DataInputStream in, DataOutputStream out) throws IOException;
    }

    private PooledServer(Session session) throws IOException {
        Thread.ofVirtual().start(() -> {
            while (!socket.isClosed()) {
                try (Socket client = socket.accept()) {
                    DataInputStream in = new DataInputStream(client.getInputStream());
                    DataOutputStream out = new DataOutputStream(client.getOutputStream());
                    int length = in.readInt();
                    if (length == TLS_REQUEST_BYTES) {
                        in.readInt();
                        out.write('N');
                        length = in.readInt();
                    }
                    in.skipNBytes(length - 4L);
                    session.serve(in, out);
                } catch (IOException _) {
                    // The client has disconnected, or the test has ended.
                }
            }
        });
    }

    /** Rejects every login with an error. */
    static PooledServer rejecting(String state, String message) throws IOException {
        return new PooledServer((_, out) -> send(out, 'E', error("FATAL", state, message)));
    }

    /** Accepts every login, and answers queries that are in the table. Other queries fail as in an ordinary session. */
    static PooledServer answering(Map<String, String> answers) throws IOException {
        return new PooledServer((in, out) -> {
            send(out, 'R', "\0\0\0\0");
            send(out, 'S', "server_version\00015.18\0");
            send(out, 'S', "client_encoding\0UTF8\0");
            send(out, 'S', "standard_conforming_strings\0on\0");
            send(out, 'Z', "I");
            while (in.read() == 'Q') {
                String query = new String(in.readNBytes(in.readInt() - 4), StandardCharsets.UTF_8).replace("\0", "");
                String answer = answers.get(query);
                if (answer == null) {
                    send(out, 'E', error("ERROR", query.startsWith("SHOW") ? "42704" : "42601", "at " + query));
                } else {
                    send(out, 'T', "\0\1x\0\0\0\0\0\0\0\0\0\0\31\u00ff\u00ff\u00ff\u00ff\u00ff\u00ff\0\0");
                    send(out, 'D', "\0\1\0\0\0" + (char) answer.length() + answer);
                    send(out, 'C', "SELECT 1\0");
                }
                send(out, 'Z', "I");
            }
        });
    }

    private static String error(String severity, String state, String message) {
        return "S%s\0V%1$s\0C%s\0M%s\0\0".formatted(severity, state, message);
    }

    private static void send(DataOutputStream out, char type, String content) throws IOException {
        byte[] bytes = content.getBytes(StandardCharsets.ISO_8859_1);
        out.write(type);
        out.writeInt(4 + bytes.length);
        out.write(bytes);
        out.flush();
    }

    Member member() {
        return new Member(
                "db", "db", URI.create("postgresql://127.0.0.1:%d/postgres".formatted(socket.getLocalPort())));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
