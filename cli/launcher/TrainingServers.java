import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Runs a command with two servers on the loopback interface that answer the queries of {@code muster status}: one like an etcd member, one like a
 * PostgreSQL server. The build uses it to create the startup cache. In the command's words, @etcd@ and @postgres@ stand for the servers' addresses.
 * The PostgreSQL messages follow its manual, "Frontend/Backend Protocol", version 3.0.
 */
public final class TrainingServers {

    private static final ResponseHeader HEADER = ResponseHeader.newBuilder()
            .setClusterId(1)
            .setMemberId(2)
            .setRevision(3)
            .setRaftTerm(4)
            .build();

    public static void main(String[] command) throws IOException, InterruptedException {
        Server etcd = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new Maintenance())
                .addService(new Cluster())
                .addService(new KeyValue())
                .build()
                .start();
        ServerSocket postgres = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Thread.ofPlatform().daemon().start(() -> servePostgres(postgres));
        List<String> words = Arrays.stream(command)
                .map(word -> word.replace("@etcd@", "http://127.0.0.1:" + etcd.getPort())
                        .replace("@postgres@", "postgresql://127.0.0.1:" + postgres.getLocalPort() + "/muster"))
                .toList();
        int exit = new ProcessBuilder(words).inheritIO().start().waitFor();
        System.exit(exit);
    }

    private static final class Maintenance extends MaintenanceGrpc.MaintenanceImplBase {
        @Override
        public void status(StatusRequest request, StreamObserver<StatusResponse> answer) {
            send(
                    answer,
                    StatusResponse.newBuilder()
                            .setHeader(HEADER)
                            .setVersion("3.4.23")
                            .setDbSize(20_480)
                            .setLeader(2)
                            .setRaftIndex(5)
                            .setRaftTerm(4)
                            .setRaftAppliedIndex(5)
                            .build());
        }
    }

    private static final class Cluster extends ClusterGrpc.ClusterImplBase {
        @Override
        public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> answer) {
            Member member = Member.newBuilder().setID(2).setName("m1").build();
            send(answer, MemberListResponse.newBuilder().setHeader(HEADER).addMembers(member).build());
        }
    }

    private static final class KeyValue extends KVGrpc.KVImplBase {
        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> answer) {
            send(answer, RangeResponse.newBuilder().setHeader(HEADER).build());
        }
    }

    private static <T> void send(StreamObserver<T> answer, T message) {
        answer.onNext(message);
        answer.onCompleted();
    }

    /** The column names and values of each answer, by the beginning of the query. A missing value is NULL. */
    private static final Map<String, String> ANSWERS = Map.of(
            "IDENTIFY_SYSTEM",
            "systemid=7 timeline=1 xlogpos=0/1000 dbname",
            "SELECT inet_server_port",
            "port=@port@",
            "SELECT current_setting",
            "version=15.1 recovering=f written=0/2000 replayed=0/2000 status sender_host sender_port received_tli waiters=0 longest=0"
                    + " clients=1 synchronous_names= commit_level=on hints_logged=on checksums=on full_page_writes=on"
                    + " segment_bytes=16777216 read_only=f monitors=t started=1 port=@port@ folder=/data cluster_name= superuser=postgres"
                    + " subscriptions flushes=t",
            "SELECT name, setting",
            "name=max_connections setting=100 fixed=f",
            "SELECT (SELECT count",
            "connected=1 idle=0 most=100 reserved=3 datname=postgres xid_age=1 freeze_age=200000000 segment_bytes=16777216"
                    + " max_wal_bytes=1073741824 archive_fails=f archive_unset=f read_only_database",
            "SELECT (SELECT string_agg",
            "sessions configured_by cluster_name= upstream",
            "SELECT r.application_name",
            "application_name=p2 address=127.0.0.2 slot_name=p2 sync_state=async lag reply_age kind=STANDBY",
            "SELECT s.slot_name",
            "slot_name=p2 active=t wal_status=reserved retained=0 excessive=f logical=f bounded=f",
            "SELECT ",
            "value");

    private static final List<List<String>> PARAMETERS = List.of(
            List.of("server_version", "15.1"),
            List.of("server_encoding", "UTF8"),
            List.of("client_encoding", "UTF8"),
            List.of("DateStyle", "ISO, MDY"),
            List.of("integer_datetimes", "on"),
            List.of("standard_conforming_strings", "on"),
            List.of("TimeZone", "UTC"));

    /** Serves one connection after another, because each command opens its own. */
    private static void servePostgres(ServerSocket socket) {
        while (!socket.isClosed()) {
            try (Socket client = socket.accept()) {
                talk(client);
            } catch (IOException e) {
                // The client has closed the connection, or the program ends.
                continue;
            }
        }
    }

    private static void talk(Socket client) throws IOException {
        DataInputStream in = new DataInputStream(client.getInputStream());
        DataOutputStream out = new DataOutputStream(client.getOutputStream());
        in.skipNBytes(in.readInt() - Integer.BYTES);
        greet(out);
        while (true) {
            byte type = in.readByte();
            byte[] body = in.readNBytes(in.readInt() - Integer.BYTES);
            if (type != 'Q') {
                return;
            }
            answer(out, new String(body, StandardCharsets.UTF_8), client.getLocalPort());
        }
    }

    private static void greet(DataOutputStream out) throws IOException {
        message(out, 'R', body -> body.writeInt(0));
        for (List<String> parameter : PARAMETERS) {
            message(out, 'S', body -> {
                text(body, parameter.getFirst());
                text(body, parameter.getLast());
            });
        }
        message(out, 'K', body -> body.writeLong(1));
        ready(out);
    }

    private static void answer(DataOutputStream out, String question, int port) throws IOException {
        String row = ANSWERS.entrySet().stream()
                .filter(each -> question.startsWith(each.getKey()))
                .max(Comparator.comparingInt(each -> each.getKey().length()))
                .orElseThrow(() -> new IOException("no answer to: " + question))
                .getValue();
        row(out, row.replace("@port@", String.valueOf(port)).split(" ", -1));
        message(out, 'C', body -> text(body, "SELECT 1"));
        ready(out);
    }

    private static void row(DataOutputStream out, String[] columns) throws IOException {
        message(out, 'T', body -> {
            body.writeShort(columns.length);
            for (String column : columns) {
                text(body, column.split("=", 2)[0]);
                body.writeInt(0);
                body.writeShort(0);
                // The type is text, with variable length, no modifier, and text format.
                body.writeInt(25);
                body.writeShort(-1);
                body.writeInt(-1);
                body.writeShort(0);
            }
        });
        message(out, 'D', body -> {
            body.writeShort(columns.length);
            for (String column : columns) {
                String[] parts = column.split("=", 2);
                byte[] bytes = parts.length == 1 ? new byte[0] : parts[1].getBytes(StandardCharsets.UTF_8);
                body.writeInt(parts.length == 1 ? -1 : bytes.length);
                body.write(bytes);
            }
        });
    }

    private static void ready(DataOutputStream out) throws IOException {
        message(out, 'Z', body -> body.writeByte('I'));
        out.flush();
    }

    private interface Body {
        void writeTo(DataOutputStream body) throws IOException;
    }

    private static void message(DataOutputStream out, char type, Body body) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        body.writeTo(new DataOutputStream(bytes));
        out.writeByte(type);
        out.writeInt(bytes.size() + Integer.BYTES);
        bytes.writeTo(out);
    }

    private static void text(DataOutputStream body, String text) throws IOException {
        body.write(text.getBytes(StandardCharsets.UTF_8));
        body.writeByte(0);
    }
}
