package muster.sites.cleanup;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import muster.engine.cluster.Site;
import muster.engine.fault.Ledger;
import muster.sites.RegisteredSite;
import muster.sites.SiteContext;
import muster.sites.registry.SiteEntry;

/** Opens all sites that may have open faults: the lab if it is up, the sites on which faults are allowed, and the sites in the ledger. */
public final class HaltableSites implements AutoCloseable {

    private final List<Site> sites = new ArrayList<>();

    public HaltableSites(SiteContext context) {
        if (context.lab().isPresent()) {
            sites.add(context.labSite());
        }
        Set<String> names = new LinkedHashSet<>();
        for (SiteEntry entry : context.registry().all()) {
            if (entry.allowance() != null) {
                names.add(entry.name());
            }
        }
        for (Ledger.Intent intent : Ledger.openIn(context.state().ledger())) {
            if (context.registry().has(intent.site())) {
                names.add(intent.site());
            }
        }
        names.forEach(name -> sites.add(RegisteredSite.of(context, name).nodes()));
    }

    public List<Site> all() {
        return List.copyOf(sites);
    }

    @Override
    public void close() {
        sites.forEach(Site::close);
    }
}
