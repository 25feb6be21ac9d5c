package muster.cli.flags;

import muster.cli.context.CliError;
import muster.cli.context.TypedArguments;
import muster.engine.error.UserException;
import muster.kubernetes.pods.PodSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flag that selects a PostgreSQL cluster in pods. */
public final class PodFlags {

    @Option(
            names = "--statefulset",
            paramLabel = "NAMESPACE/NAME",
            description =
                    "PostgreSQL cluster of the site: a StatefulSet, or a Patroni or CloudNativePG cluster (default: muster-postgres/postgres).")
    private @Nullable String set;

    /** Returns these flags, or others if this one was not given. */
    PodFlags or(PodFlags others) {
        return set == null ? others : this;
    }

    /** Returns the selected cluster. */
    public PodSet set() {
        return set == null ? PodSet.USUAL : PodSet.of(set);
    }

    /**
     * Rejects the flag for a command that runs in the lab.
     *
     * @throws UserException if the flag is given without a site
     */
    public void refuseWithoutSite(TypedArguments typed) {
        if (set != null) {
            throw UserException.usage(
                    CliError.STATEFULSET_NEEDS_SITE.with(),
                    typed.with("--site", "NAME").suggestion());
        }
    }
}
