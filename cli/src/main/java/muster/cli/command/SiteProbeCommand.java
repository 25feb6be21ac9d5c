package muster.cli.command;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import muster.applications.probe.ProbeAddress;
import muster.applications.probe.ProbeCall;
import muster.applications.probe.ProbeNetwork;
import muster.cli.context.CliError;
import muster.cli.flags.OutputFlags;
import muster.cli.flags.ProbeDetailFlags;
import muster.engine.application.ProbeSettings;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.sites.registry.SiteEntry;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster site probe NAME PROBE=URL}. */
@Command(
        name = "probe",
        description = "Keep probes of your applications for every run on a site.",
        footer = {
            "",
            "A probe only reads. A site stores no secret: name an environment variable.",
            "",
            "  muster site probe home wiki=https://wiki.home/health --contains ok",
            "  muster site probe home mqtt=tcp://10.0.0.20:1883 --application home/mosquitto",
            "  muster site probe home dns=dns://10.0.0.53/wiki.home",
            "  muster site probe home api=https://api.home/ --header 'X-Key: $${API_KEY}'",
            "  muster site probe home --remove wiki"
        })
public final class SiteProbeCommand extends MusterCommand {

    @Parameters(index = "0", paramLabel = "NAME", description = "Site name (see: muster site list).")
    private String name = "";

    @Parameters(index = "1..*", paramLabel = "PROBE=URL", description = "Probe to add, or to replace.")
    private List<String> typed = new ArrayList<>();

    @Option(names = "--remove", paramLabel = "PROBE", description = "Probe to remove.")
    private List<String> removed = new ArrayList<>();

    @Mixin
    private ProbeDetailFlags details = new ProbeDetailFlags();

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() {
        SiteEntry site = sites().registry().find(name);
        Map<String, ProbeSettings> kept = new LinkedHashMap<>();
        site.keptProbes().forEach(probe -> kept.put(probe.name(), probe));
        for (String probe : removed) {
            if (kept.remove(probe) == null) {
                throw UserException.usage(
                        CliError.UNKNOWN_PROBE.with(name, probe), Suggestion.of("muster site show %s", name));
            }
        }
        for (ProbeSettings probe : details.probes(context(), typed)) {
            // The variables need to be set only for a run.
            var _ = ProbeCall.of(probe, ProbeAddress.of(probe, _ -> "1"), ProbeNetwork.DIRECT);
            ProbeSettings shown = probe.withoutSecrets();
            if (!probe.equals(shown)) {
                throw UserException.usage(
                        CliError.PROBE_WITH_SECRET.with(
                                probe.name(), (shown.url() + " " + String.join(" ", shown.headers())).strip()),
                        "write ${VARIABLE} in single quotes in its place, and export that variable");
            }
            kept.put(probe.name(), probe);
        }
        SiteEntry changed = site.keeping(List.copyOf(kept.values()));
        sites().registry().put(changed);
        return SiteCommand.show(context(), changed, format);
    }
}
