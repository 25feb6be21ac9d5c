package muster.kubernetes.doctor;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import muster.engine.cluster.Shell;
import muster.engine.command.Suggestion;
import muster.engine.run.monitor.ClusterStatus;
import muster.kubernetes.hosts.HostSurvey;

/** Checks whether plain hosts are ready for drills. Evaluates data that was collected earlier and performs no I/O. */
public final class HostChecks {

    private HostChecks() {}

    /** Returns the finding for a host that cannot be accessed. */
    public static SiteFinding unreachable(String host, String why) {
        return SiteFinding.unreachable(host, why, Suggestion.of("ssh %s true", host));
    }

    /** Returns the finding for a site without any access to its hosts. */
    public static SiteFinding noAccess(String site) {
        return SiteFinding.bad(
                "hosts",
                "access",
                "no SSH access is configured",
                Suggestion.of("muster site remove %s && muster site add %s … --ssh CONFIG", site, site));
    }

    /** Returns the findings for a host that was accessed. */
    public static List<SiteFinding> of(String host, NodeCheckup checkup) {
        List<SiteFinding> findings = new ArrayList<>();
        findings.add(
                checkup.user() == 0
                        ? SiteFinding.good(host, "access", "root access through ssh")
                        : SiteFinding.bad(
                                host,
                                "access",
                                "login as user %d, not as root".formatted(checkup.user()),
                                Suggestion.of("ssh %s true", host)));
        findings.add(SiteDoctor.clock(host, checkup.aheadSeconds(), Suggestion.of("on %s: timedatectl", host)));
        findings.add(NodeChecks.tools(host, checkup));
        return findings;
    }

    /** Returns the finding for a systemd unit. */
    public static SiteFinding unit(String host, String unit, HostSurvey survey) {
        String name = unit + ".service";
        if (survey.state().equals("active")) {
            return SiteFinding.good(
                    host, name, survey.pid() == null ? "active" : "active, process %d".formatted(survey.pid()));
        }
        return SiteFinding.bad(
                host,
                name,
                "it is " + survey.state(),
                survey.state().equals("not-found")
                        ? Suggestion.of("set its name with --etcd-unit or --postgres-unit of muster site add")
                        : Suggestion.of("ssh %s journalctl -u %s -n 50", host, unit));
    }

    /**
     * Returns the finding about faults in PostgreSQL. A server that allows none is no problem of the site.
     *
     * @param suits the result of the check on the host
     */
    public static SiteFinding postgresFaults(String host, Shell.Result suits) {
        return SiteFinding.good(
                host,
                "faults",
                suits.ok()
                        ? "PostgreSQL can be killed, stopped, paused and isolated"
                        : "none in PostgreSQL: " + suits.errorText());
    }

    /** Returns the findings for a site's etcd. */
    public static List<SiteFinding> etcd(ClusterStatus etcd) {
        List<SiteFinding> findings = new ArrayList<>();
        EtcdStatusRows rows = new EtcdStatusRows(etcd);
        String silent = etcd.members().stream()
                .filter(row -> !row.answers())
                .map(row -> "%s: %s".formatted(row.member(), row.state()))
                .collect(Collectors.joining("; "));
        findings.add(
                silent.isEmpty() && etcd.quorum().full()
                        ? SiteFinding.good("etcd", "members", etcd.summary())
                        : SiteFinding.bad(
                                "etcd", "members", silent.isEmpty() ? etcd.summary() : silent, rows.status()));
        if (!etcd.serving()) {
            findings.add(SiteFinding.bad(
                    "etcd",
                    "serves",
                    etcd.localReads().isEmpty() ? etcd.served() : String.join("; ", etcd.localReads()),
                    rows.status()));
        }
        int voters = etcd.quorum().voters();
        findings.add(
                !etcd.votersKnown()
                        ? SiteFinding.bad("etcd", "voters", "unknown: no member returns the member list", rows.status())
                        : voters % 2 == 1
                                ? SiteFinding.good("etcd", "voters", "%d".formatted(voters))
                                : SiteFinding.bad(
                                        "etcd",
                                        "voters",
                                        "%d, which tolerate no more than %d would".formatted(voters, voters - 1),
                                        "add a member"));
        String alarms = etcd.members().stream()
                .flatMap(row -> row.alarms().stream())
                .distinct()
                .collect(Collectors.joining("; "));
        findings.add(
                alarms.isEmpty()
                        ? SiteFinding.good("etcd", "alarms", "none")
                        : SiteFinding.bad("etcd", "alarms", alarms, rows.status()));
        findings.addAll(rows.others());
        return findings;
    }
}
