package muster.kubernetes.site;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.GuardConfig;
import muster.engine.cluster.Procedure;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.RetainedData;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.fault.PacketFilters;
import muster.engine.member.Member;
import muster.engine.member.Timers;
import muster.kubernetes.NodeAccess;
import org.jspecify.annotations.Nullable;

/**
 * PostgreSQL servers on plain hosts, each a systemd service. A fault never leaves a server stopped or suspended, and its recovery never creates a
 * second primary: a former primary becomes a standby of the new one, and its data is retained.
 */
public final class HostPostgresSite extends NodeSite {

    /** The socket of the server that runs on a retained copy of a server's data. */
    public static final String RETAINED_SOCKET = "/run/muster-remains/.s.PGSQL.1";

    private static final String SCRIPT = "host-postgres.sh";
    private static final Duration FORGET_LIMIT = Duration.ofSeconds(5);

    private final List<PostgresHost> hosts;
    private final FaultPolicy policy;
    private final HostPreparation preparation;
    private final Duration copying;
    private final PacketFilters filters;
    private final List<String> prepared = new ArrayList<>();

    /**
     * What a drill adds to the servers.
     *
     * @param policy the permitted faults
     * @param preparation prepares the hosts before the first fault
     * @param copying how long it may take to replace the data of a former primary
     */
    public record DrillSettings(FaultPolicy policy, HostPreparation preparation, Duration copying) {

        /** The settings for commands that inject no fault. */
        public static final DrillSettings NONE =
                new DrillSettings(FaultPolicy.inspecting(), (site, node) -> {}, Duration.ZERO);
    }

    /**
     * Creates the site. It connects at the first request.
     *
     * @param identity the cluster's name, id and hosts
     * @param hosts the hosts with a PostgreSQL server, in a stable order; at least one, and all with the same port
     * @param access the access to the hosts; closed with this object
     */
    public HostPostgresSite(
            ServerSite.Identity identity, List<PostgresHost> hosts, NodeAccess access, DrillSettings settings) {
        super(identity, access);
        this.hosts = List.copyOf(hosts);
        this.policy = settings.policy();
        this.preparation = settings.preparation();
        this.copying = settings.copying();
        int port = this.hosts.getFirst().server().client().getPort();
        this.filters = new PacketFilters(
                new PacketFilters.FilterPlace(
                        identity.name(),
                        nodeScripts().command("filter.sh"),
                        port,
                        port,
                        member -> host(member).server().address()),
                () -> access.shell(this.hosts.getFirst().server().node()));
    }

    @Override
    public List<Member> members() {
        return hosts.stream().map(host -> host.server().member()).toList();
    }

    /** PostgreSQL elects no leader. */
    @Override
    public @Nullable Timers timers() {
        return null;
    }

    @Override
    public void prepare(String node) throws InterruptedException {
        super.prepare(node);
        prepared.add(node);
        preparation.prepare(this, node);
    }

    @Override
    public GuardConfig guardConfig(String node) {
        GuardConfig usual = super.guardConfig(node);
        return new GuardConfig(
                usual.command(), usual.alarm(), usual.returnsWithin().plus(copying));
    }

    @Override
    public FaultScripts scripts(ResolvedFault fault) {
        Member member = fault.member();
        policy.require(member.node(), fault.id());
        return switch (fault) {
            case ResolvedFault.Kill _ -> scripts(member, "kill", "is-down");
            case ResolvedFault.Terminate _ -> scripts(member, "terminate", "is-down");
            case ResolvedFault.Pause _ -> scripts(member, "pause", "is-paused");
            case ResolvedFault.Impair impair -> answering(member, filters.impair(impair, others(member)));
            case ResolvedFault.Cut cut -> answering(member, filters.cut(cut));
            case ResolvedFault.ByHand _,
                    ResolvedFault.FillQuota _,
                    ResolvedFault.FillDisk _,
                    ResolvedFault.Configure _,
                    ResolvedFault.SecondPrimary _,
                    ResolvedFault.Archive _,
                    ResolvedFault.ClockJump _,
                    ResolvedFault.Reboot _,
                    ResolvedFault.PowerCut _,
                    ResolvedFault.LoseNode _,
                    ResolvedFault.PartNode _,
                    ResolvedFault.KillPod _,
                    ResolvedFault.Drain _,
                    ResolvedFault.LoseData _,
                    ResolvedFault.LoseDisk _,
                    ResolvedFault.Switchover _ -> throw ServerSupport.HOST_POSTGRES.refusal(fault);
        };
    }

    private FaultScripts scripts(Member member, String inject, String effective) {
        return new FaultScripts(
                command(inject, member),
                command(effective, member),
                command("return", member),
                command("returned", member));
    }

    private FaultScripts answering(Member member, FaultScripts filter) {
        return new FaultScripts(
                filter.inject(),
                filter.verifyInjected(),
                filter.recover(),
                command("answers", member).and(filter.verifyRecovered()));
    }

    @Override
    public ShellCommand script(ResolvedAction action) {
        throw ServerSite.unsupported("%s: for PostgreSQL on plain hosts, promote is the only action"
                .formatted(action.member().name()));
    }

    @Override
    public Optional<Procedure> procedure(ResolvedAction action) {
        return action instanceof ResolvedAction.Promote promote
                ? Optional.of(new HostPromotion(promote.member(), others(promote.member()), this::command))
                : Optional.empty();
    }

    @Override
    public Optional<RetainedData> retainedData(Member member) {
        return Optional.ofNullable(host(member).retainedServer())
                .map(retainedData -> new RetainedData(
                        new Member(member.name(), member.node(), retainedData),
                        since -> command("kept", member).with(since),
                        copy -> command("serve", member).with(copy, Objects.requireNonNull(retainedData.getUserInfo())),
                        command("end-serve", member)));
    }

    private ShellCommand command(String verb, Member member) {
        return nodeScripts().command(SCRIPT).with(verb, member.name());
    }

    private List<Member> others(Member member) {
        return members().stream().filter(other -> !other.equals(member)).toList();
    }

    private PostgresHost host(Member member) {
        return hosts.stream()
                .filter(host -> host.server().node().equals(member.node()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no server " + member.node()));
    }

    /** Deletes what the preparation recorded, and closes the access to the hosts. */
    @Override
    public void close() {
        boolean interrupted = Thread.interrupted();
        for (Member member : members()) {
            try {
                if (prepared.contains(member.node())) {
                    var _ = shell(member.node()).run(command("forget", member), FORGET_LIMIT);
                }
            } catch (ClusterException _) {
                // Only root can read the records, and the next drill replaces them.
            } catch (InterruptedException _) {
                interrupted = true;
            }
        }
        super.close();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
