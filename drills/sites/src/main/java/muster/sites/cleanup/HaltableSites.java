package muster.sites.cleanup;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import muster.engine.cluster.Site;
import muster.engine.error.UserException;
import muster.engine.fault.Ledger;
import muster.sites.RegisteredSite;
import muster.sites.SiteContext;

/** Opens all sites that may have open faults: the lab if it is up, the sites on which faults are allowed, and the sites in the ledger. */
public final class HaltableSites implements AutoCloseable {

    private final List<Site> sites = new ArrayList<>();

    private final List<String> failures = new ArrayList<>();

    /** Opens the sites. One that cannot be opened does not keep the others from being halted. */
    public HaltableSites(SiteContext context) {
        open("lab", () -> context.lab().map(_ -> context.labSite()));
        Set<String> withFaults = Ledger.openIn(context.state().ledger()).stream()
                .map(Ledger.Intent::site)
                .collect(Collectors.toSet());
        for (String name : context.registry().names()) {
            open(
                    name,
                    () -> withFaults.contains(name)
                                    || context.registry().find(name).allowance() != null
                            ? Optional.of(RegisteredSite.of(context, name).nodes())
                            : Optional.empty());
        }
    }

    private void open(String name, Supplier<Optional<Site>> site) {
        try {
            site.get().ifPresent(sites::add);
        } catch (UserException e) {
            failures.add("site %s: %s".formatted(name, e.getMessage()));
        }
    }

    /** Returns one line for each site that could not be opened, with its name and the reason. */
    public List<String> failures() {
        return List.copyOf(failures);
    }

    public List<Site> all() {
        return List.copyOf(sites);
    }

    @Override
    public void close() {
        sites.forEach(Site::close);
    }
}
