package muster.cli.screen;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import muster.engine.member.Member;
import muster.sites.registry.SiteEntry;
import org.junit.jupiter.api.Test;

class ExamScreenTest {

    @Test
    void siteTasks_nameServersAndCommandsToCopy() {
        SiteEntry site = new SiteEntry("home", "/my files/kubeconfig", "default", "/ssh", null, null, null);
        List<Member> etcd = List.of(new Member("n1", "n1", URI.create("https://198.18.1.1:2379")));
        List<Member> postgres =
                List.of(new Member("postgres-0", "n2", URI.create("postgresql://127.0.0.1:5432/muster")));

        String tasks = new ExamScreen(new Style(false))
                .siteTasks(new ExamServers(
                        site, etcd, postgres, "muster-postgres/postgres", Duration.ofSeconds(10), Instant.EPOCH));

        assertThat(tasks)
                .contains("postgres-0 on n2 (muster-postgres/postgres)", "need up to 10 s to elect")
                .contains("\n  muster site shell home n1 ", "\n  muster site shell home postgres-0 ")
                .contains("\n  kubectl --kubeconfig '/my files/kubeconfig' --context default get pods -A\n")
                .contains("what you type inside psql");
    }
}
