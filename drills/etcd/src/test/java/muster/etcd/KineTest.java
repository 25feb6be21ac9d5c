package muster.etcd;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberListResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.StatusRequest;
import io.etcd.jetcd.api.StatusResponse;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import muster.engine.drill.Drill;
import muster.engine.drill.LoadSettings;
import muster.engine.drill.Runbook;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.fault.ProcessKill;
import muster.engine.fault.ScriptedSite;
import muster.engine.member.LeadershipView;
import muster.engine.member.StatusSample;
import muster.engine.plan.Planner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests against a fake kine: it speaks etcd's gRPC, has one member called kine, and reports 0 for leader, term and index. */
final class KineTest {

    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final MemberQuery query = new MemberQuery(null, new MemberNames());
    private Server server;
    private muster.engine.member.Member member;

    @BeforeEach
    void serve() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new Maintenance())
                .addService(new Cluster())
                .build()
                .start();
        member = new muster.engine.member.Member("n1", "n1", URI.create("http://127.0.0.1:" + server.getPort()));
    }

    @AfterEach
    void end() {
        query.close();
        server.shutdownNow();
    }

    @Test
    void kine_isReportedAndHasNoQuorumToLose() throws InterruptedException {
        assertThat(query.list(member, DEADLINE).listed())
                .extracting(ListedEtcdMember::name)
                .containsExactly("kine");

        StatusSample sample = query.inspect(member, System.nanoTime(), DEADLINE);

        assertThat(sample.response())
                .isInstanceOfSatisfying(
                        StatusSample.InvalidResponse.class,
                        invalid -> assertThat(invalid.why()).contains("kine"));
        assertThatThrownBy(() ->
                        new Planner(ScriptedSite.working(1)).plan(quorumLoss(), new LeadershipView(List.of(sample))))
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.CLUSTER_UNHEALTHY).containing("reason", "n1 is kine, not etcd"));
    }

    private static Drill quorumLoss() {
        Step kill = new Step.Inject(new ProcessKill(), new Target.QuorumOfMembers(), Duration.ofSeconds(15), List.of());
        return new Drill(
                "quorum-loss",
                "Two of three die",
                "No writes.",
                List.of(),
                "etcd",
                new LoadSettings(3, 20, 4, 50, 0, Duration.ofSeconds(1)),
                List.of(kill),
                List.of(),
                new Runbook("s", "f", "d", "v"));
    }

    /** Reports only the size of its database. */
    private static final class Maintenance extends MaintenanceGrpc.MaintenanceImplBase {
        @Override
        public void status(StatusRequest request, StreamObserver<StatusResponse> answer) {
            answer.onNext(StatusResponse.newBuilder()
                    .setHeader(ResponseHeader.getDefaultInstance())
                    .setDbSize(4_096)
                    .build());
            answer.onCompleted();
        }
    }

    private static final class Cluster extends ClusterGrpc.ClusterImplBase {
        @Override
        public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> answer) {
            answer.onNext(MemberListResponse.newBuilder()
                    .setHeader(ResponseHeader.getDefaultInstance())
                    .addMembers(Member.newBuilder().setName("kine").addClientURLs("unix:///kine.sock"))
                    .build());
            answer.onCompleted();
        }
    }
}
