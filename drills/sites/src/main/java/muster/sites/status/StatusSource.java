package muster.sites.status;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.engine.command.Suggestion;
import muster.engine.fault.Ledger;
import muster.engine.member.Member;
import muster.engine.run.monitor.Endpoints;
import muster.etcd.EtcdAccess;
import muster.etcd.EtcdInspector;
import muster.etcd.EtcdStore;
import muster.kubernetes.pods.PodSet;
import muster.kubernetes.status.SiteDiagnosis;
import muster.lab.Lab;
import muster.lab.LabSite;
import muster.lab.LabSpec;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.connection.RetentionSettings;
import muster.postgres.status.OperatorCommands;
import muster.postgres.status.PostgresInspector;
import muster.postgres.status.ServerShells;
import muster.sites.K3sCluster;
import muster.sites.OpenCluster;
import muster.sites.SiteContext;
import muster.sites.recovery.SshServers;
import muster.sites.registry.SiteEntry;
import org.jspecify.annotations.Nullable;

/** The status of one site, which can be read repeatedly. */
public interface StatusSource extends AutoCloseable {

    /**
     * Reads the status.
     *
     * @param deadline how long a member may take for each response
     * @throws InterruptedException if this thread is interrupted
     */
    StatusDocument read(Duration deadline) throws InterruptedException;

    @Override
    void close();

    /** Reads from the running lab. */
    static StatusSource lab(SiteContext context) {
        List<AutoCloseable> opened = new ArrayList<>();
        Lab lab = Lab.require(context.state().lab());
        LabSpec spec = lab.facts().spec();
        if (LabSite.STORES.stream().noneMatch(spec::has)) {
            throw lab.without(LabSite.ETCD).withRemedy(Suggestion.of("muster lab status"));
        }
        EtcdInspector etcd = null;
        if (spec.has(LabSite.ETCD)) {
            OpenCluster cluster = context.cluster(LabSite.ETCD);
            opened.add(cluster);
            etcd = new EtcdInspector(
                    Endpoints.of(cluster.site()), (EtcdStore) cluster.store(), EtcdSiteCommands.lab(context, lab));
        }
        PostgresInspector postgres = null;
        if (spec.has(LabSite.POSTGRES)) {
            OpenCluster cluster = context.cluster(LabSite.POSTGRES);
            opened.add(cluster);
            postgres = new PostgresInspector(
                    Endpoints.of(cluster.site()),
                    PostgresAccess.lab(),
                    RetentionSettings.BY_HAND,
                    OperatorCommands.lab(
                            spec.command(),
                            () -> !Ledger.openIn(context.state().ledger()).isEmpty()),
                    server -> Optional.of(cluster.site().shell(server.node())));
            opened.add(postgres);
        }
        return new OfStores("lab", new StoreStatusCollector(etcd, postgres, opened));
    }

    /**
     * Reads from servers that are given by their addresses.
     *
     * @param endpoints the members of etcd; may be empty
     * @param access how to connect to them
     * @param servers the PostgreSQL servers; may be empty
     */
    static StatusSource addresses(
            SiteContext context, List<Member> endpoints, EtcdAccess access, List<Member> servers) {
        List<AutoCloseable> opened = new ArrayList<>();
        EtcdInspector etcd = null;
        if (!endpoints.isEmpty()) {
            Endpoints addresses = new Endpoints("endpoints", endpoints, null);

            EtcdStore store = new EtcdStore(addresses.members(), access);
            opened.add(store);
            etcd = new EtcdInspector(addresses, store, EtcdSiteCommands.endpoints(context, access));
        }
        PostgresInspector postgres = null;
        if (!servers.isEmpty()) {
            Endpoints addresses = new Endpoints("servers", servers, null);
            postgres = new PostgresInspector(
                    addresses,
                    PostgresAccess.ofEnvironment(context.environment()),
                    RetentionSettings.BY_HAND,
                    SshServers.suggestion(addresses.members().stream()
                                    .map(Member::client)
                                    .toList())
                            .map(OperatorCommands::hosts)
                            .orElseGet(OperatorCommands::hosts),
                    ServerShells.LOCAL);
            opened.add(postgres);
        }
        return new OfStores("addresses", new StoreStatusCollector(etcd, postgres, opened));
    }

    /** Reads from plain hosts. */
    static StatusSource hosts(SiteContext context, SiteEntry entry) {
        HostStatusCollector collector = new HostStatusCollector(context, entry);
        return new StatusSource() {
            @Override
            public StatusDocument read(Duration deadline) throws InterruptedException {
                return StatusDocument.of(collector.inspect(deadline));
            }

            @Override
            public void close() {
                collector.close();
            }
        };
    }

    /**
     * Reads from a K3s cluster.
     *
     * @param credentialsFor the PostgreSQL cluster that PGUSER and PGPASSWORD belong to; null if they are for none
     */
    static StatusSource k3s(SiteContext context, K3sCluster k3s, @Nullable PodSet credentialsFor) {
        SiteStatusCollector collector = new SiteStatusCollector(context, k3s);
        PodStatusCollector pods = new PodStatusCollector(context, k3s, credentialsFor, collector.nodeAccess());
        return new StatusSource() {
            @Override
            public StatusDocument read(Duration deadline) throws InterruptedException {
                SiteStatusCollector.CollectedStatus collected = collector.seen(deadline);
                return pods.report(
                        collected.snapshot(),
                        SiteDiagnosis.of(collected.snapshot(), collected.etcd(), collected.listed()));
            }

            @Override
            public void close() {
                pods.close();
                collector.close();
            }
        };
    }

    /** Reads from the members themselves. */
    record OfStores(String site, StoreStatusCollector stores) implements StatusSource {

        @Override
        public StatusDocument read(Duration deadline) throws InterruptedException {
            return StatusDocument.of(site, stores.inspect(deadline));
        }

        @Override
        public void close() {
            stores.close();
        }
    }
}
