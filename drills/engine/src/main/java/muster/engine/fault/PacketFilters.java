package muster.engine.fault;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.Direction;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.Impairment;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.member.Member;

/**
 * Builds the scripts of network faults. Each fault has one nftables table, which is created and deleted atomically, by a name that
 * tells what it drops. Other rules and loopback traffic are not affected. Every kind of node uses the same script.
 */
public final class PacketFilters {

    private static final Duration LIMIT = Duration.ofSeconds(5);

    /** Checks that the kernel supports such a table. Changes nothing. */
    private static final ShellCommand TRIAL = ShellCommand.script("""
            nft --check -f - <<'END'
            create table inet muster_trial
            add chain inet muster_trial arriving { type filter hook input priority -10 ; policy accept ; }
            add rule inet muster_trial arriving iifname != "lo" tcp dport 2380 counter drop
            END
            """);

    /** Checks that the kernel can delay packets. */
    private static final ShellCommand NETEM_TRIAL = ShellCommand.script("""
            unshare --net sh -ec '
                tc qdisc add dev lo root handle 1: htb
                tc class add dev lo parent 1: classid 1:2 htb rate 100gbit quantum 60000
                tc qdisc add dev lo parent 1:2 netem delay 1ms
            '
            """);

    private final FilterPlace location;
    private final Supplier<Shell> shell;
    private boolean tried;

    /**
     * Where packets are dropped.
     *
     * @param name in a sentence: "the lab"
     * @param command takes a verb of the script
     * @param peerPort the port on which members reach each other
     * @param clientPort the port on which a member serves its clients
     * @param address the address at which the others reach a member
     * @param delaysWithoutNetem true if {@code delay-packets.pl} is beside the script
     */
    public record FilterPlace(
            String name,
            ShellCommand command,
            int peerPort,
            int clientPort,
            Function<Member, String> address,
            boolean delaysWithoutNetem) {

        /** Creates a location that needs netem to delay packets. */
        public FilterPlace(
                String name, ShellCommand command, int peerPort, int clientPort, Function<Member, String> address) {
            this(name, command, peerPort, clientPort, address, false);
        }
    }

    /**
     * Does not contact the node yet.
     *
     * @param location where packets are dropped
     * @param shell a shell on some node
     */
    public PacketFilters(FilterPlace location, Supplier<Shell> shell) {
        this.location = location;
        this.shell = shell;
    }

    /** The script, for a site to put on its nodes. */
    public static String script() {
        return NodeScript.read("filter.sh");
    }

    /** @throws UserException if the node's kernel rejects packet filters; includes its error */
    private synchronized void require() {
        if (!tried) {
            tryOut(
                    TRIAL,
                    "drop packets",
                    Suggestion.of(
                            "as root: modprobe nf_tables, and install nftables; or choose a drill without isolate and cut: muster drills"));
            tried = true;
        }
    }

    /** @throws UserException if the node's kernel cannot delay packets, and nothing else there can */
    private void requireDelay() {
        if (!location.delaysWithoutNetem()) {
            tryOut(
                    NETEM_TRIAL,
                    "delay packets, which needs the kernel modules sch_netem and sch_htb",
                    Suggestion.of(
                            "as root on its nodes: modprobe -a sch_netem sch_htb; Ubuntu has them in linux-modules-extra-$(uname -r), Fedora in kernel-modules-extra"));
        }
    }

    private void tryOut(ShellCommand trial, String ability, Suggestion remedy) {
        try {
            Shell.Result result = shell.get().run(trial, LIMIT);
            if (!result.ok()) {
                throw new UserException(
                        EngineError.PACKET_FILTER_FAILED.with(location.name(), ability, result.describe()), remedy);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UserException(EngineError.CANCELLED.with(), "start again", e);
        }
    }

    /**
     * Returns the scripts that drop or delay packets between the member and its peers, its clients or both.
     *
     * @param others the other members; connections to them verify the filter
     * @throws UserException if the node's kernel does not support it; includes its error
     */
    public FaultScripts impair(ResolvedFault.Impair impair, List<Member> others) {
        require();
        Impairment impairment = impair.impairment();
        if (impairment instanceof Impairment.Delay) {
            requireDelay();
        }
        String table = "muster_%s_%s_%s"
                .formatted(impairment.id(), lowerCase(impair.from()), lowerCase(impairment.direction()));
        return scripts(impair.member(), table, lowerCase(impair.from()), impairment, "any", others);
    }

    /**
     * Returns the scripts that drop packets between the member and the given peers.
     *
     * @throws UserException if the node's kernel does not support it; includes its error
     */
    public FaultScripts cut(ResolvedFault.Cut cut) {
        require();
        String ends = cut.from().stream().map(Member::name).collect(Collectors.joining("_"));
        String table = "muster_cut_%s_%s".formatted(ends.replaceAll("[^A-Za-z0-9_]", "_"), lowerCase(cut.direction()));
        return scripts(
                cut.member(),
                table,
                lowerCase(CutScope.PEERS),
                new Impairment.Drop(cut.direction(), 100),
                "named",
                cut.from());
    }

    /**
     * Returns the scripts that drop all packets between the member's node and other machines, including pod traffic. The SSH port
     * stays open.
     *
     * @param others the other members; connections to them verify the filter
     * @throws UserException if the node's kernel does not support it; includes its error
     */
    public FaultScripts isolateNode(Member member, List<Member> others) {
        require();
        return scripts(member, "muster_node_alone", "all", new Impairment.Drop(Direction.BOTH, 100), "any", others);
    }

    private FaultScripts scripts(
            Member member, String table, String side, Impairment impairment, String reach, List<Member> peers) {
        List<String> arguments = new ArrayList<>(List.of(
                member.name(),
                table,
                side,
                lowerCase(impairment.direction()),
                impairment.effect(),
                reach,
                String.valueOf(location.peerPort()),
                String.valueOf(location.clientPort())));
        for (Member peer : peers) {
            arguments.add("%s=%s".formatted(peer.name(), location.address().apply(peer)));
        }
        return new FaultScripts(
                command("inject", arguments),
                command("injected", arguments),
                command("delete", arguments),
                command("open", arguments));
    }

    private ShellCommand command(String verb, List<String> arguments) {
        return location.command().with(verb).with(arguments);
    }

    private static String lowerCase(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
