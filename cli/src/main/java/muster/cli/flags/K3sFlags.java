package muster.cli.flags;

import java.nio.file.Path;
import java.util.Optional;
import muster.cli.context.CliError;
import muster.engine.error.UserException;
import muster.lab.k3s.K3sLabSpec;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for a lab with K3s. */
public final class K3sFlags {

    @Option(
            names = "--k3s",
            paramLabel = "1|3",
            description = "Number of K3s servers; starts a K3s lab, site lab-k3s. Needs root.")
    private @Nullable Integer servers;

    @Option(names = "--k3s-program", paramLabel = "FILE", description = "k3s binary (default: k3s from PATH).")
    private @Nullable Path program;

    @Option(
            names = "--k3s-images",
            paramLabel = "DIR",
            description = "Directory of container image archives; the servers have no registry access.")
    private @Nullable Path images;

    /**
     * Returns the requested K3s lab; empty if none was requested.
     *
     * @throws UserException if the flags are incomplete, or if such a lab is impossible
     */
    public Optional<K3sLabSpec> spec() {
        if (servers != null) {
            return Optional.of(K3sLabSpec.of(servers, program, images));
        }
        if (program != null || images != null) {
            throw UserException.usage(CliError.K3S_FLAGS_NEED_K3S.with(), "muster lab up --k3s 3 --k3s-program FILE");
        }
        return Optional.empty();
    }

    /** True if a K3s lab was requested. */
    public boolean given() {
        return servers != null;
    }
}
