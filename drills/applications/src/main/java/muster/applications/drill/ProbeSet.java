package muster.applications.drill;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import muster.applications.impact.ImpactModel;
import muster.applications.impact.ProbeRoute;
import muster.applications.probe.ApplicationProbe;
import muster.applications.probe.ProbeAddress;
import muster.applications.probe.ProbeCall;
import muster.applications.probe.ProbeNetwork;
import muster.engine.application.PlannedImpact;
import muster.engine.application.ProbeSettings;
import muster.engine.drill.Drill;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.run.load.RunApplications;

/** The probes of a run on a site about whose applications nothing is known. */
public final class ProbeSet implements RunApplications {

    private final Map<ProbeSettings, ProbeAddress> addresses = new LinkedHashMap<>();
    private final List<Probe> probes = new ArrayList<>();

    /**
     * Checks the probes, and calls none yet. Of several with one name, the first counts.
     *
     * @throws UserException if one is invalid
     */
    public ProbeSet(List<ProbeSettings> settings, Map<String, String> environment, ProbeNetwork network) {
        Set<String> names = new HashSet<>();
        for (ProbeSettings probe : settings) {
            if (names.add(probe.name())) {
                ProbeAddress address = ProbeAddress.of(probe, environment::get);
                addresses.put(probe, address);
                probes.add(ApplicationProbe.of(probe, ProbeCall.of(probe, address, network)));
            }
        }
    }

    @Override
    public List<Probe> probes() {
        return probes;
    }

    @Override
    public Optional<PlannedImpact> plan(Drill drill, List<Member> members, LeadershipView view) {
        return probes.isEmpty()
                ? Optional.empty()
                : Optional.of(new PlannedImpact(List.of(), shown(), List.of(), List.of(), List.of()));
    }

    List<ProbeSettings> shown() {
        return addresses.keySet().stream().map(ProbeSettings::withoutSecrets).toList();
    }

    /** Follows each probe's address through a cluster. */
    Map<ProbeSettings, ProbeRoute> routes(ImpactModel model) {
        Map<ProbeSettings, ProbeRoute> routes = new LinkedHashMap<>();
        addresses.forEach((probe, address) -> {
            InetAddress resolved = new InetSocketAddress(address.host(), address.port()).getAddress();
            routes.put(
                    probe,
                    ProbeRoute.of(
                            model,
                            address,
                            resolved == null
                                    ? List.of(address.host())
                                    : List.of(address.host(), resolved.getHostAddress()),
                            probe.application()));
        });
        return routes;
    }
}
