package muster.cli.flags;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import muster.applications.probe.ProbeAddress;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.engine.application.ProbeSecrets;
import muster.engine.application.ProbeSettings;
import muster.engine.error.UserException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags that describe one probe beyond its URL. */
public final class ProbeDetailFlags {

    @Option(
            names = "--application",
            paramLabel = "NS/NAME",
            description = "Application behind the probe, and the one that a drill hits (see: muster impact).")
    private @Nullable String application;

    @Option(names = "--contains", paramLabel = "TEXT", description = "Text that the probe's HTTP body must have.")
    private @Nullable String contains;

    @Option(
            names = "--status",
            paramLabel = "CODE",
            description = "HTTP status that the probe expects (default: 200 to 299).")
    private @Nullable Integer status;

    @Option(names = "--header", paramLabel = "HEADER", description = "HTTP header of the probe, as 'Name: value'.")
    private List<String> headers = new ArrayList<>();

    @Option(names = "--ca", paramLabel = "FILE", description = "Certificates that an HTTPS probe trusts (PEM).")
    private @Nullable Path ca;

    @Mixin
    private StartWithinFlag startWithin = new StartWithinFlag();

    @Nullable
    String application() {
        return application;
    }

    /**
     * Reads probes as {@code NAME=URL}. The details of HTTP need exactly one, so that no header goes to the wrong application.
     *
     * @throws UserException if a name or a flag is invalid
     */
    public List<ProbeSettings> probes(CliContext context, List<String> typed) {
        if (typed.size() != 1 && (contains != null || status != null || ca != null || !headers.isEmpty())) {
            throw UserException.usage(
                    CliError.PROBE_DETAILS_NEED_ONE.with(), "keep each probe by itself: muster site probe --help");
        }
        if (application != null
                && !ProbeSettings.APPLICATION.matcher(application).matches()) {
            throw UserException.usage(
                    CliError.INVALID_APPLICATION.with(application),
                    "kubectl get deployments,statefulsets,daemonsets -A");
        }
        Map<String, ProbeSettings> probes = new LinkedHashMap<>();
        for (String each : typed) {
            String[] parts = each.strip().split("=", 2);
            if (parts.length < 2 || !ProbeSettings.NAME.matcher(parts[0]).matches()) {
                throw ProbeAddress.invalid(
                        ProbeSecrets.hideInUrl(each),
                        "write NAME=URL, with a name of lowercase letters, digits and hyphens");
            }
            if (status != null && (status < 200 || status > 599)) {
                throw ProbeAddress.invalid(parts[0], "--status must be from 200 to 599");
            }
            ProbeSettings probe = new ProbeSettings(
                    parts[0],
                    parts[1],
                    typed.size() == 1 ? application : null,
                    contains,
                    status,
                    headers,
                    ca == null ? null : ca.toAbsolutePath().normalize().toString(),
                    ProbeSettings.RATE,
                    ProbeSettings.DEADLINE,
                    startWithin.value(context));
            if (probes.put(probe.name(), probe) != null) {
                throw ProbeAddress.invalid(probe.name(), "two probes have this name");
            }
        }
        return List.copyOf(probes.values());
    }
}
