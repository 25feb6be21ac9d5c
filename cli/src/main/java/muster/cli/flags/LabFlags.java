package muster.cli.flags;

import muster.cli.context.CliError;
import muster.cli.context.TypedArguments;
import muster.engine.drill.Drill;
import muster.engine.error.UserException;
import muster.engine.fault.ClockJump;
import muster.engine.fault.DiskFull;
import muster.engine.fault.Fault;
import muster.lab.DiskLimit;
import muster.lab.LabService;
import muster.lab.LabSpec;
import muster.lab.TimerProfile;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that specify a lab. */
public final class LabFlags {

    @Option(
            names = "--timers",
            paramLabel = "stock|k3s",
            description = "Heartbeat and election timeout: stock 100/1000 ms (default), k3s 500/5000 ms.")
    private @Nullable TimerProfile timers;

    @Option(names = "--etcd", paramLabel = "0|3|5", description = "Number of etcd members (default: 3).")
    private @Nullable Integer members;

    @Option(
            names = "--postgres",
            paramLabel = "0|2|3",
            description = "Number of PostgreSQL servers, one of them primary (default: 0).")
    private @Nullable Integer servers;

    @Option(
            names = "--disk-limit",
            paramLabel = "SIZE",
            description = "Size of each member's own data file system, such as 512M or 1G.")
    private @Nullable String disk;

    @Option(names = "--clocks", description = "Make the clocks of PostgreSQL servers adjustable (libfaketime).")
    private boolean clocks;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            description = "Number of nodes for your own program, 1 to 25 (default: 5 if needed).")
    private @Nullable Integer nodes;

    /** True if nodes for a program were requested. */
    public boolean hasNodes() {
        return nodes != null;
    }

    /** Returns the requested lab; the defaults apply to everything else. */
    public LabSpec spec() {
        return spec(LabSpec.USUAL);
    }

    /** Returns the requested lab; the drill's requirements determine everything else. */
    public LabSpec spec(Drill drill) {
        LabSpec base = drill.workload()
                .usualNodes()
                .map(LabSpec::ofNodes)
                .or(() -> LabService.of(drill.store()).map(LabSpec::of))
                .orElse(LabSpec.USUAL);
        LabSpec withDisks = injects(drill, DiskFull.class) ? base.with(DiskLimit.USUAL) : base;
        return spec(injects(drill, ClockJump.class) && base.postgres() > 0 ? withDisks.withClocks() : withDisks);
    }

    private static boolean injects(Drill drill, Class<? extends Fault> fault) {
        return drill.injects().stream().anyMatch(inject -> fault.isInstance(inject.fault()));
    }

    /**
     * Checks these flags against the running lab.
     *
     * @throws UserException if the running lab differs from the requested one
     */
    public void refuseOther(LabSpec up) {
        LabSpec asked = spec(up);
        if (!asked.equals(up)) {
            throw new UserException(
                    CliError.LAB_HAS_ANOTHER_SHAPE.with(up.describe(), asked.describe()), "muster lab down");
        }
    }

    /**
     * Rejects these flags for a command that starts no lab.
     *
     * @throws UserException if any of these flags is combined with {@code flag}
     */
    public void refuseWith(String flag, TypedArguments typed) {
        if (timers != null || members != null || servers != null || disk != null || clocks || nodes != null) {
            throw UserException.usage(
                    CliError.LAB_FLAGS_WITH_OTHER.with(flag),
                    typed.without("--timers", "--etcd", "--postgres", "--disk-limit", "--nodes")
                            .withoutSwitch("--clocks")
                            .suggestion());
        }
    }

    /** Returns the requested lab; everything else is as in this one. */
    public LabSpec spec(LabSpec base) {
        return new LabSpec(
                members == null ? base.etcd() : members,
                timers == null ? base.profile() : timers,
                servers == null ? base.postgres() : servers,
                disk == null ? base.disk() : DiskLimit.of(disk),
                clocks || base.clocks(),
                nodes == null ? base.nodes() : nodes);
    }
}
