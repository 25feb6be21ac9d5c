package muster.cli.screen;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import muster.engine.member.Member;
import muster.sites.registry.SiteEntry;

/**
 * The servers of a K3s site on which a candidate takes the exam.
 *
 * @param site the site's configuration
 * @param etcd the members of etcd, at least one
 * @param postgres the PostgreSQL servers
 * @param pods the StatefulSet of the PostgreSQL servers
 * @param election how long the members of etcd may need to elect a leader
 * @param recovery when the nodes start stopped servers without Muster
 */
public record ExamServers(
        SiteEntry site, List<Member> etcd, List<Member> postgres, String pods, Duration election, Instant recovery) {

    public ExamServers {
        etcd = List.copyOf(etcd);
        postgres = List.copyOf(postgres);
    }
}
