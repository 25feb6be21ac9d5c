package muster.lab;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.GuardConfig;
import muster.engine.cluster.ProgramHosts;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.RetainedData;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.command.ShellCommand;
import muster.engine.error.UserException;
import muster.engine.fault.PacketFilters;
import muster.engine.member.Member;
import muster.engine.member.StoreKind;
import muster.engine.member.Timers;
import org.jspecify.annotations.Nullable;

/** A lab that is up, as a site for one of its stores. It reaches its nodes from inside the lab and from outside alike. */
public final class LabSite implements Site {

    /** The store whose members are {@code m1}, {@code m2}, …. */
    public static final String ETCD = StoreKind.ETCD.id();

    /** The store whose servers are {@code p1}, {@code p2}, …. */
    public static final String POSTGRES = StoreKind.POSTGRES.id();

    /** The stores whose servers a lab installs and keeps running, by their names in a drill file. */
    public static final Set<String> STORES = Set.of(ETCD, POSTGRES);

    private static final Duration RETURNS_WITHIN = Duration.ofSeconds(10);

    private final LabFolder folder;
    private final LabFacts facts;
    private final LabService service;
    private final PacketFilters filters;
    private final MemberDisks disks;

    /**
     * @param lab a lab that is up
     * @param store its name in a drill file
     * @throws UserException if the lab has no such store, or an earlier version of Muster started it
     */
    public LabSite(Lab lab, String store) {
        this(lab, LabService.of(store).orElseThrow(() -> lab.without(store)));
    }

    /** Creates the site of one service, and refuses as {@link #LabSite(Lab, String)} does. */
    public LabSite(Lab lab, LabService service) {
        if (!lab.facts().spec().has(service)) {
            throw lab.without(service);
        }
        this.service = service;
        lab.folder().requireCurrentScripts(service == LabService.POSTGRES);
        this.folder = lab.folder();
        this.facts = lab.facts();
        this.filters = new PacketFilters(
                filterPlace(folder, service), () -> shell(members().getFirst().node()));
        this.disks = new MemberDisks(folder, facts.spec());
    }

    private static PacketFilters.FilterPlace filterPlace(LabFolder folder, LabService service) {
        String script = folder.filterScript().toString();
        return switch (service) {
            case ETCD -> filterPlace(ShellCommand.of("sh", script), 2380, 2379);
            case POSTGRES -> filterPlace(ShellCommand.of("sh", script), 5432, 5432);
            // The clients of a program use no port.
            case NODES ->
                filterPlace(ShellCommand.of("env", "MUSTER_DATAGRAMS=yes", "sh", script), LabAddresses.RELAY_PORT, 0);
        };
    }

    private static PacketFilters.FilterPlace filterPlace(ShellCommand command, int peerPort, int clientPort) {
        return new PacketFilters.FilterPlace(
                "the lab", command, peerPort, clientPort, member -> LabAddresses.of(member.name()), true);
    }

    @Override
    public String name() {
        return "lab";
    }

    @Override
    public List<Member> members() {
        return facts.members().stream()
                .filter(member -> member.service() == service)
                .map(member -> new Member(member.name(), member.node(), LabAddresses.client(member.name())))
                .toList();
    }

    @Override
    public List<String> nodes() {
        return facts.members().stream().map(LabFacts.LabMember::node).toList();
    }

    @Override
    public @Nullable Timers timers() {
        return service == LabService.ETCD ? facts.spec().profile().timers() : null;
    }

    @Override
    public Shell shell(String node) {
        return facts.members().stream()
                .filter(member -> member.node().equals(node))
                .map(member -> new LabShell(facts.first(), node, member.holderPid()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the lab has no node " + node));
    }

    @Override
    public Optional<String> latencyCaveat() {
        return LabFacts.TMPFS.equals(facts.dataOn())
                ? Optional.of("the members' data is in memory (tmpfs), where fsync costs nothing")
                : Optional.empty();
    }

    @Override
    public String instanceId() {
        InitProcess init = facts.first();
        return "%s:%d:%d".formatted(init.bootId(), init.pid(), init.startTicks());
    }

    @Override
    public ShellCommand script(ResolvedAction action) {
        if (service == LabService.POSTGRES) {
            return serverFaults().script(action);
        }
        return switch (action) {
            case ResolvedAction.Replace replace when service == LabService.ETCD -> replace("replace", replace.member());
            case ResolvedAction.Replace replace -> throw unknown(replace, "replace");
            case ResolvedAction.Promote promote -> throw unknown(promote, "promote");
            case ResolvedAction.Rejoin rejoin -> throw unknown(rejoin, "rejoin");
            case ResolvedAction.Rebuild rebuild -> throw unknown(rebuild, "rebuild");
            case ResolvedAction.CancelWaiting cancel -> throw unknown(cancel, "cancel-waiting");
            case ResolvedAction.Mark _ -> throw unknown(action, "mark");
            case ResolvedAction.DeleteRows _ -> throw unknown(action, "delete-rows");
            case ResolvedAction.RestoreToMark _ -> throw unknown(action, "restore to a mark");
            case ResolvedAction.Snapshot snapshot -> throw unknown(snapshot, "snapshot");
            case ResolvedAction.Recover recover -> throw unknown(recover, "recover");
            case ResolvedAction.Restore restore -> throw unknown(restore, "restore");
        };
    }

    private static UserException unknown(ResolvedAction action, String word) {
        return new UserException(
                LabError.ACTION_NOT_POSSIBLE.with(action.member().name(), word), "muster drills");
    }

    @Override
    public Optional<RetainedData> retainedData(Member member) {
        return service == LabService.POSTGRES ? Optional.of(serverFaults().retainedData(member)) : Optional.empty();
    }

    @Override
    public Optional<ProgramHosts> programHosts() {
        return service == LabService.NODES ? Optional.of(new LabNodeMachines(folder, facts, this)) : Optional.empty();
    }

    @Override
    public Optional<ShellCommand> serverLog(Member member, Duration past) {
        if (service == LabService.NODES) {
            // A program's log has no known format. Its store saves it whole.
            return Optional.empty();
        }
        return Optional.of(ShellCommand.of(
                "tail", "-c", "4000000", folder.log(member.name()).toString()));
    }

    @Override
    public GuardConfig guardConfig(String node) {
        String member = facts.members().stream()
                .filter(each -> each.node().equals(node))
                .map(LabFacts.LabMember::name)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the lab has no node " + node));
        String script = folder.guardScript().toString();
        String guard = folder.member(member).resolve("guard").toString();
        // The timer is detached, so that it ends only with the lab's init process.
        return new GuardConfig(
                ShellCommand.of("sh", script, guard), ShellCommand.script("""
                script=$1 guard=$2 verb=$3 fault=$4
                case $verb in
                    set) setsid sh "$script" "$guard" watch "$fault" </dev/null >/dev/null 2>&1 & ;;
                    shows) [ -e "$guard/harms/$fault/watch" ] && ! flock -n "$guard/harms/$fault/watch" true ;;
                    ring | clear) ;;
                esac
                """, script, guard), RETURNS_WITHIN);
    }

    @Override
    public FaultScripts scripts(ResolvedFault fault) {
        return switch (service) {
            case ETCD -> etcdScripts(fault);
            case POSTGRES -> serverFaults().scripts(fault, others(fault.member()));
            case NODES -> nodeScripts(fault);
        };
    }

    private FaultScripts nodeScripts(ResolvedFault fault) {
        Member member = fault.member();
        return switch (fault) {
            case ResolvedFault.Kill _ -> ending(member, "kill");
            case ResolvedFault.Terminate _ -> ending(member, "terminate");
            case ResolvedFault.Pause _ ->
                new FaultScripts(
                        command("pause", member),
                        command("is-paused", member),
                        command("resume", member),
                        command("runs", member));
            case ResolvedFault.Impair impair
            when impair.from() != CutScope.PEERS ->
                throw new UserException(
                        LabError.CLIENTS_NOT_CUT.with(member.name()), "write peers in that step of the drill");
            case ResolvedFault.Impair impair -> filters.impair(impair, others(member));
            case ResolvedFault.Cut cut -> filters.cut(cut);
            default -> throw LabService.NODES.faults().refusal(fault);
        };
    }

    private FaultScripts etcdScripts(ResolvedFault fault) {
        return switch (fault) {
            case ResolvedFault.Kill kill -> ending(kill.member(), "kill");
            case ResolvedFault.Terminate terminate -> ending(terminate.member(), "terminate");
            case ResolvedFault.Pause pause ->
                new FaultScripts(
                        command("pause", pause.member()),
                        command("is-paused", pause.member()),
                        command("resume", pause.member()),
                        command("answers", pause.member()));
            case ResolvedFault.Impair impair ->
                answering(impair.member(), filters.impair(impair, others(impair.member())));
            case ResolvedFault.Cut cut -> answering(cut.member(), filters.cut(cut));
            case ResolvedFault.LoseData lose ->
                new FaultScripts(
                        replace("lose", lose.member()),
                        replace("lost", lose.member()),
                        replace("rejoin-and-clean", lose.member()),
                        replace("is-voter", lose.member()));
            case ResolvedFault.FillQuota fill ->
                new FaultScripts(
                        quota("fill", fill.member()),
                        quota("full", fill.member()),
                        quota("free", fill.member()),
                        quota("has-space", fill.member()));
            case ResolvedFault.FillDisk fill -> disks.fill(fill.member());
            case ResolvedFault.Configure _,
                    ResolvedFault.LoseDisk _,
                    ResolvedFault.Reboot _,
                    ResolvedFault.PowerCut _,
                    ResolvedFault.LoseNode _,
                    ResolvedFault.PartNode _,
                    ResolvedFault.KillPod _,
                    ResolvedFault.Drain _,
                    ResolvedFault.Switchover _,
                    ResolvedFault.ByHand _,
                    ResolvedFault.SecondPrimary _,
                    ResolvedFault.Archive _,
                    ResolvedFault.ClockJump _ -> throw LabService.ETCD.faults().refusal(fault);
        };
    }

    /** The lab's nodes have no disks of their own. */
    static UserException noDisk(Member member) {
        return new UserException(LabError.FAULT_NEEDS_K3S.with(member.name()), "choose another drill: muster drills");
    }

    private LabServerFaults serverFaults() {
        return new LabServerFaults(folder, facts.spec(), filters, disks);
    }

    private ShellCommand replace(String verb, Member member) {
        return ShellCommand.of("sh", folder.replaceScript().toString(), verb, member.name());
    }

    /**
     * Returns a command for a PostgreSQL server's {@link #shell}. The verbs are listed in {@code server.sh}.
     *
     * @param arguments what follows the server's name
     */
    public ShellCommand serverCommand(String verb, String server, String... arguments) {
        return ShellCommand.of("sh", folder.serverScript().toString(), verb, server)
                .with(arguments);
    }

    private List<Member> others(Member member) {
        return members().stream().filter(other -> !other.equals(member)).toList();
    }

    private FaultScripts answering(Member member, FaultScripts filter) {
        return new FaultScripts(
                filter.inject(),
                filter.verifyInjected(),
                filter.recover(),
                command("answers", member).and(filter.verifyRecovered()));
    }

    private FaultScripts ending(Member member, String verb) {
        return new FaultScripts(
                command(verb, member), command("is-down", member), command("start", member), command("runs", member));
    }

    private ShellCommand quota(String verb, Member member) {
        return ShellCommand.of("sh", folder.quotaScript().toString(), verb, member.name());
    }

    private ShellCommand command(String verb, Member member) {
        return ShellCommand.of("sh", folder.script(service).toString(), verb, member.name());
    }

    /** There is nothing to release. */
    @Override
    public void close() {}
}
