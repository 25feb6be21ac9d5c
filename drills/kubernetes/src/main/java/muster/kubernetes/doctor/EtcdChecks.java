package muster.kubernetes.doctor;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import muster.engine.command.Suggestion;
import muster.engine.run.monitor.ClusterStatus;
import muster.kubernetes.ListedSnapshot;
import muster.kubernetes.status.Datastore;
import muster.kubernetes.status.ListedMember;

/** Checks a site's etcd: its members, voters, alarms and newest snapshot. */
final class EtcdChecks {

    private static final String ETCD = "etcd";

    private final SiteExamination examined;
    private final Instant now;
    private final List<SiteFinding> findings = new ArrayList<>();

    EtcdChecks(SiteExamination examined, Instant now) {
        this.examined = examined;
        this.now = now;
    }

    List<SiteFinding> all() {
        Datastore datastore = examined.snapshot().datastore();
        if (datastore.kind() == Datastore.Kind.UNKNOWN) {
            findings.add(SiteFinding.bad(ETCD, "datastore", datastore.description(), "see the rows above"));
            return findings;
        }
        findings.add(SiteFinding.good(ETCD, "datastore", datastore.title()));
        if (datastore.kind() != Datastore.Kind.EMBEDDED_ETCD) {
            return findings;
        }
        ClusterStatus etcd = examined.etcd();
        if (etcd == null) {
            findings.add(SiteFinding.bad(
                    ETCD,
                    "members",
                    "not queried: no server has a client certificate that can be read and is valid",
                    "see the findings on access and certificates above"));
            return findings;
        }
        members(etcd);
        votes(etcd);
        alarms(etcd);
        findings.addAll(new EtcdStatusRows(etcd).others());
        snapshot();
        return findings;
    }

    private void members(ClusterStatus etcd) {
        String silent = etcd.members().stream()
                .filter(row -> !row.answers())
                .map(row -> "%s: %s".formatted(row.member(), row.state()))
                .collect(Collectors.joining("; "));
        findings.add(
                silent.isEmpty() && etcd.quorum().full()
                        ? SiteFinding.good(ETCD, "members", etcd.summary())
                        : SiteFinding.bad(
                                ETCD,
                                "members",
                                silent.isEmpty() ? etcd.summary() : silent,
                                new EtcdStatusRows(etcd).status()));
    }

    private void votes(ClusterStatus etcd) {
        if (examined.listed().isEmpty()) {
            findings.add(SiteFinding.bad(
                    ETCD, "voters", "no member returns the member list", new EtcdStatusRows(etcd).status()));
            return;
        }
        List<String> learners = examined.listed().stream()
                .filter(ListedMember::learner)
                .map(member -> member.name().isEmpty() ? "one that never started" : member.name())
                .toList();
        int voters = examined.listed().size() - learners.size();
        findings.add(
                voters % 2 == 1
                        ? SiteFinding.good(ETCD, "voters", "%d, an odd number".formatted(voters))
                        : SiteFinding.bad(
                                ETCD,
                                "voters",
                                "%d tolerate no more losses than %d would".formatted(voters, Math.max(voters - 1, 0)),
                                "add a server. To retire one instead, take out only its etcd member, and keep its Node while its containers run"));
        if (!learners.isEmpty()) {
            findings.add(SiteFinding.bad(
                    ETCD,
                    "learners",
                    "%s: no vote yet".formatted(String.join(", ", learners)),
                    "wait until K3s promotes it, then check again; on that server: journalctl -u k3s"));
        }
    }

    private void alarms(ClusterStatus etcd) {
        String raised = etcd.members().stream()
                .filter(row -> !row.alarms().isEmpty())
                .map(row -> "%s: %s".formatted(row.member(), String.join(" ", row.alarms())))
                .collect(Collectors.joining("; "));
        findings.add(
                raised.isEmpty()
                        ? SiteFinding.good(ETCD, "alarms", "none raised")
                        : SiteFinding.bad(ETCD, "alarms", raised, new EtcdStatusRows(etcd).status()));
    }

    private void snapshot() {
        Suggestion remedy = examined.snapshot().nodes().stream()
                .filter(node -> examined.snapshot().member(node) != null)
                .findFirst()
                .map(node -> node.lastLayout().snapshotAdvice(node.name()))
                .orElse(Suggestion.of("on a server: k3s etcd-snapshot save"));
        Optional<NewestSnapshot> newest = NewestSnapshot.of(examined.checkups(), now);
        String text = newest.map(NewestSnapshot::describe).orElse("none on any queried server");
        findings.add(
                newest.filter(NewestSnapshot::fresh).isPresent()
                        ? SiteFinding.good(ETCD, "snapshot", text)
                        : SiteFinding.bad(ETCD, "snapshot", text + elsewhere(), remedy));
    }

    /** A recovery reads a snapshot from a server's own directory, so one in S3 or in another directory is only named. */
    private String elsewhere() {
        SnapshotListing listing = examined.snapshotListing();
        if (listing.failure() != null) {
            return "; K3s's own list was not read: " + listing.failure();
        }
        ListedSnapshot listed = listing.newest();
        return listed != null && new NewestSnapshot(listed.node(), Duration.between(listed.taken(), now)).fresh()
                ? "; K3s lists a recent one of %s at %s, but a drill needs one in a server's snapshot directory"
                        .formatted(listed.node(), listed.location())
                : "";
    }
}
