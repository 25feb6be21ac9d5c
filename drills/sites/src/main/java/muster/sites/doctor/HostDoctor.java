package muster.sites.doctor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import muster.engine.cluster.Shell;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.engine.run.monitor.ClusterStatus;
import muster.kubernetes.NodeAccess;
import muster.kubernetes.doctor.HostChecks;
import muster.kubernetes.doctor.NodeCheckup;
import muster.kubernetes.doctor.SiteFinding;
import muster.kubernetes.hosts.HostSurvey;
import muster.kubernetes.status.SiteSnapshot;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.status.PostgresStatus;
import muster.postgres.status.ServerManager;
import muster.sites.HostEndpoints;
import muster.sites.SiteContext;
import muster.sites.hosts.HostManagers;
import muster.sites.hosts.HostServerScript;
import muster.sites.registry.PlainHosts;
import muster.sites.registry.SiteEntry;
import muster.sites.status.HostStatusCollector;
import muster.sites.status.HostsStatus;

/** Checks plain hosts for {@code muster doctor}. Read-only. */
public final class HostDoctor {

    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final SiteContext context;
    private final SiteEntry entry;
    private final PlainHosts hosts;

    public HostDoctor(SiteContext context, SiteEntry entry) {
        this.context = context;
        this.entry = entry;
        this.hosts = Objects.requireNonNull(entry.hosts());
    }

    public List<SiteFinding> findings() throws InterruptedException {
        List<SiteFinding> findings = new ArrayList<>();
        try (HostStatusCollector collector = new HostStatusCollector(context, entry)) {
            HostsStatus status = collector.inspect();
            NodeAccess access = collector.nodeAccess();
            if (access == null) {
                findings.add(HostChecks.noAccess(entry.name()));
            } else {
                HostStatusCollector.Units units = collector.units();
                for (String host : hosts.nodes()) {
                    host(host, access, units, findings);
                    for (PlainHosts.Server server : hosts.postgres()) {
                        if (server.node().equals(host) && findings.getLast().met()) {
                            findings.add(faults(server, access));
                        }
                    }
                }
            }
            ClusterStatus etcd = status.etcd();
            if (etcd != null) {
                findings.addAll(HostChecks.etcd(etcd));
            }
            postgres(status, findings);
        }
        return findings;
    }

    private static void host(
            String host, NodeAccess access, HostStatusCollector.Units units, List<SiteFinding> findings)
            throws InterruptedException {
        try {
            findings.addAll(HostChecks.of(host, NodeCheckup.of(host, access.shell(host), "")));
        } catch (UserException e) {
            findings.add(HostChecks.unreachable(host, e.getMessage() + SiteSnapshot.NEXT + e.remedy()));
            return;
        } catch (ClusterException e) {
            findings.add(HostChecks.unreachable(host, String.valueOf(e.getMessage())));
            return;
        }
        units.surveys().forEach((HostStatusCollector.HostUnit hostUnit, HostSurvey survey) -> {
            if (hostUnit.host().equals(host)) {
                findings.add(HostChecks.unit(host, hostUnit.unit(), survey));
            }
        });
    }

    private SiteFinding faults(PlainHosts.Server server, NodeAccess access) throws InterruptedException {
        Shell shell = access.shell(server.node());
        Member member =
                new HostEndpoints(access).members(List.of(server), _ -> true).getFirst();
        Optional<ServerManager> manager =
                HostManagers.find(shell, member, server.port(), PostgresAccess.ofEnvironment(context.environment()));
        if (manager.isPresent()) {
            return new SiteFinding(
                    server.node(),
                    "faults",
                    true,
                    "none in PostgreSQL: " + HostManagers.describe(member, manager.get()),
                    "");
        }
        Shell.Result result =
                shell.run(HostServerScript.command("supports-faults", member, String.valueOf(server.port())), DEADLINE);
        return HostChecks.postgresFaults(server.node(), result);
    }

    private void postgres(HostsStatus status, List<SiteFinding> findings) {
        if (hosts.postgres().isEmpty()) {
            return;
        }
        PostgresStatus postgres = status.postgres();
        boolean well = postgres != null && postgres.exit() == 0;
        String found = postgres == null ? String.join("; ", status.notChecked()) : postgres.summary();
        findings.add(new SiteFinding(
                "PostgreSQL", "servers", well, found, well ? "" : "muster status --site " + entry.name()));
    }
}
