package muster.sites.doctor;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.IntStream;
import muster.engine.error.UserException;
import muster.engine.member.Quorum;
import muster.engine.run.monitor.ClusterStatus;
import muster.etcd.ListedEtcdMember;
import muster.sites.error.SiteError;
import muster.sites.registry.PlainHosts;
import muster.sites.status.HostsStatus;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The reasons for which plain hosts are not added, without real hosts. */
final class HostRefusalTest {

    private static final List<String> IDENTITIES = List.of("a1", "a2", "a3");

    private final HostRefusal refusal = new HostRefusal("old", hosts("/home/ca.pem"), true);

    private static PlainHosts hosts(@Nullable String authority) {
        List<PlainHosts.Server> servers = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> new PlainHosts.Server(
                        "e" + number, "https://e%d:2379".formatted(number), "10.0.0." + number, null, null))
                .toList();
        return new PlainHosts(servers, "etcd", 2380, authority, null, null, List.of(), "postgresql");
    }

    private static List<ListedEtcdMember> listed(String... urls) {
        return IntStream.range(0, 3)
                .mapToObj(each -> new ListedEtcdMember(
                        IDENTITIES.get(each),
                        "e" + each,
                        false,
                        List.of(urls[each]),
                        List.of("https://e%d:2380".formatted(each))))
                .toList();
    }

    private static HostsStatus status(boolean answers, String state, List<ClusterStatus.Finding> findings) {
        List<ClusterStatus.Row> rows = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> new ClusterStatus.Row(
                        "e" + number,
                        null,
                        "",
                        answers,
                        state,
                        state,
                        null,
                        null,
                        null,
                        null,
                        null,
                        List.of(),
                        1L,
                        null))
                .toList();
        ClusterStatus etcd = new ClusterStatus(
                "old",
                "etcd",
                "3.5",
                null,
                new Quorum(3, answers ? 3 : 0),
                answers,
                "",
                null,
                rows,
                "",
                "no",
                false,
                List.of(),
                findings,
                List.of(),
                List.of(),
                List.of(),
                List.of());
        return new HostsStatus("old", List.of(), etcd, null, List.of(), List.of(), List.of(), List.of());
    }

    @Test
    void commonError_isReportedOnceWithTheFlagsOfSiteAdd() {
        assertThatThrownBy(() -> refusal.requireAnswers(
                        status(false, "its certificate is not signed by the CA in --cacert", List.of())))
                .asInstanceOf(InstanceOfAssertFactories.type(UserException.class))
                .satisfies(refused -> {
                    assertThat(refused.getMessage())
                            .endsWith(
                                    "https://e1:2379, https://e2:2379, https://e3:2379: its certificate is not signed by the CA in --etcd-cacert");
                    assertThat(refused.remedy()).contains("--cacert /home/ca.pem endpoint status");
                });
    }

    @Test
    void etcdWithAuthentication_isRefused() {
        ClusterStatus.Finding denied = new ClusterStatus.Finding("reads-denied", false, "authentication is on", null);
        assertThatThrownBy(() -> refusal.requireReadable(status(true, "follower", List.of(denied))))
                .satisfies(error(SiteError.SITE_WITH_AUTHENTICATION));
        assertThatCode(() -> refusal.requireReadable(status(true, "no leader", List.of())))
                .doesNotThrowAnyException();
    }

    @Test
    void duplicateOrForeignMember_isRefused() {
        List<ListedEtcdMember> listed = listed("https://e1:2379", "https://e2:2379", "https://e3:2379");
        assertThatCode(() -> refusal.requireAll("https://e1:2379", listed, IDENTITIES))
                .doesNotThrowAnyException();
        assertThatCode(() -> refusal.requireAll("https://e1:2379", listed, List.of("a1", "", "a3")))
                .as("one that is down")
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> refusal.requireAll("https://e1:2379", listed, List.of("a1", "a2", "a1")))
                .satisfies(error(SiteError.SAME_MEMBER_TWICE)
                        .with("first", "https://e1:2379")
                        .with("second", "https://e3:2379"));
        assertThatThrownBy(() -> refusal.requireAll("https://e1:2379", listed, List.of("a1", "a2", "b9")))
                .satisfies(error(SiteError.MEMBER_OF_ANOTHER_CLUSTER)
                        .with("url", "https://e3:2379")
                        .with("other", "https://e1:2379"));
    }

    @Test
    void missingMembers_withEqualUrlsSuggestMemberList() {
        List<ListedEtcdMember> listed =
                listed("http://127.0.0.1:2379", "http://127.0.0.1:2379", "http://127.0.0.1:2379");
        assertThatThrownBy(() -> refusal.requireAll("https://e1:2379", listed, List.of("a1", "a2")))
                .asInstanceOf(InstanceOfAssertFactories.type(UserException.class))
                .satisfies(refused -> {
                    assertThat(refused.getMessage()).contains("etcd has 3 members, but --etcd lists 2");
                    assertThat(refused.remedy()).endsWith("member list");
                });
    }
}
