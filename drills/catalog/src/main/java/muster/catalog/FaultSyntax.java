package muster.catalog;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.Direction;
import muster.engine.fault.ChangedSettings;
import muster.engine.fault.ClockJump;
import muster.engine.fault.DataLoss;
import muster.engine.fault.DiskFull;
import muster.engine.fault.DiskLoss;
import muster.engine.fault.Fault;
import muster.engine.fault.LinkCut;
import muster.engine.fault.NetworkIsolation;
import muster.engine.fault.NodeDrain;
import muster.engine.fault.NodeLoss;
import muster.engine.fault.NodePartition;
import muster.engine.fault.NodeReboot;
import muster.engine.fault.PacketDelay;
import muster.engine.fault.PacketLoss;
import muster.engine.fault.PeerScope;
import muster.engine.fault.PodKill;
import muster.engine.fault.PowerCut;
import muster.engine.fault.ProcessKill;
import muster.engine.fault.ProcessPause;
import muster.engine.fault.ProcessStop;
import muster.engine.fault.QuotaFull;
import muster.engine.fault.RequestedSwitchover;
import muster.engine.fault.SecondPrimaryFault;
import muster.engine.fault.WalArchiving;
import muster.engine.shape.Choice;
import muster.engine.shape.Field;
import muster.engine.shape.FieldValues;
import muster.engine.shape.Fields;
import muster.engine.shape.FormattedShape;
import muster.engine.shape.IntegerShape;
import muster.engine.shape.Keyword;
import muster.engine.shape.QuantityFormat;

/** The syntax of faults in a drill file. */
final class FaultSyntax {

    private static final Choice<CutScope> SIDE = new Choice<>(
            "side",
            List.of(
                    new Keyword.WithoutValue<>("peers", "The other members.", CutScope.PEERS),
                    new Keyword.WithoutValue<>("clients", "Its clients.", CutScope.CLIENTS),
                    new Keyword.WithoutValue<>("both", "Members and clients.", CutScope.BOTH)));

    private static final Field<CutScope> ISOLATE_FROM =
            new Field<>("from", "Side that the member is cut off from.", SIDE);

    private static final Field<PeerScope> CUT_FROM = new Field<>(
            "from",
            "Peers to disconnect from the member.",
            new Choice<>(
                    "peer",
                    List.of(
                            new Keyword.WithoutValue<>(
                                    "one", "One unaffected member: the leader, if possible.", PeerScope.ONE),
                            new Keyword.WithoutValue<>("rest", "Every unaffected member.", PeerScope.REST))));

    private static final Field<Direction> DIRECTION = new Field<>(
            "direction",
            "Which packets are dropped, seen from the member.",
            new Choice<>(
                    "direction",
                    List.of(
                            new Keyword.WithoutValue<>("both", "Incoming and outgoing packets.", Direction.BOTH),
                            new Keyword.WithoutValue<>("in", "Incoming packets.", Direction.IN),
                            new Keyword.WithoutValue<>("out", "Outgoing packets.", Direction.OUT))),
            Optional.of(Direction.BOTH));

    private static final Field<CutScope> LOSS_TO = new Field<>("to", "Side of the link that loses packets.", SIDE);

    private static final Field<Integer> LOSS_PERCENT =
            new Field<>("percent", "How many packets are lost, at random.", new IntegerShape(1, 99));

    private static final Field<CutScope> DELAY_TO = new Field<>("to", "Side of the link that gets slower.", SIDE);

    private static final Field<Duration> LATENCY =
            new Field<>("latency", "How much longer a round trip takes.", QuantityFormat.DEADLINE);

    private static final Field<Duration> JITTER = new Field<>(
            "jitter",
            "Random variation of the delay; at most the latency.",
            QuantityFormat.DEADLINE,
            Optional.of(Duration.ZERO));

    private static final Field<String> STANDBYS = new Field<>(
            "synchronous-standbys",
            "synchronous_standby_names: the standbys that must confirm a commit.",
            new FormattedShape<>(
                    "a list such as * or ANY 1 (p1, p2)", Pattern.compile("^(\\*|[A-Za-z0-9 ,()*]+)$"), Optional::of),
            Optional.of(""));

    static final Field<String> COMMIT = new Field<>(
            "synchronous-commit",
            "synchronous_commit: what a commit waits for.",
            new Choice<>(
                    "level",
                    List.of(
                            new Keyword.WithoutValue<>("off", "Nothing.", "off"),
                            new Keyword.WithoutValue<>("local", "The primary's own disk.", "local"),
                            new Keyword.WithoutValue<>(
                                    "remote-write",
                                    "The standby has written the WAL, but not flushed it.",
                                    "remote_write"),
                            new Keyword.WithoutValue<>("on", "The standby's disk.", "on"),
                            new Keyword.WithoutValue<>(
                                    "remote-apply", "The standby has replayed the WAL.", "remote_apply"))),
            Optional.of(""));

    private static final Field<Duration> ARCHIVE_TIMEOUT = new Field<>(
            "timeout",
            "archive_timeout; by default, only full segments are archived.",
            QuantityFormat.LENGTH,
            Optional.of(Duration.ZERO));

    private static final Field<Duration> APPLY_DELAY = new Field<>(
            "apply-delay",
            "recovery_min_apply_delay: how long a standby delays WAL replay.",
            QuantityFormat.LENGTH,
            Optional.of(Duration.ZERO));

    private static final Field<Duration> JUMP_BY = new Field<>("by", "How far forward.", QuantityFormat.LENGTH);

    /** One fault. */
    static final Choice<Fault> SHAPE = new Choice<>(
            "fault",
            List.of(
                    new Keyword.WithoutValue<>(
                            "kill",
                            "The process is killed (SIGKILL) and stays dead until the recovery.",
                            new ProcessKill()),
                    new Keyword.WithoutValue<>(
                            "stop",
                            "The process shuts down cleanly (SIGTERM), as for a restart, and stays down until the recovery.",
                            new ProcessStop()),
                    new Keyword.WithoutValue<>(
                            "pause",
                            "The process is suspended (SIGSTOP) until recovery: its connections stay open, but it does not respond.",
                            new ProcessPause()),
                    new Keyword.WithoutValue<>(
                            "reboot",
                            "The member's node reboots cleanly, and comes back by itself. K3s only.",
                            new NodeReboot()),
                    new Keyword.WithoutValue<>(
                            "power-cut",
                            "The member's node is switched off and on by hand, as the terminal asks. K3s only.",
                            new PowerCut()),
                    new Keyword.WithoutValue<>(
                            "node-loss", "The member's node fails, with all its pods. K3s only.", new NodeLoss()),
                    new Keyword.WithoutValue<>(
                            "pod-kill", "A pod is deleted with a grace period of 1 s. K3s only.", new PodKill()),
                    new Keyword.WithoutValue<>(
                            "drain",
                            "The node is cordoned until the recovery, and its pods are evicted. K3s only.",
                            new NodeDrain()),
                    new Keyword.WithoutValue<>(
                            "node-partition",
                            "The member's whole node is isolated, and its processes keep running. PostgreSQL in pods only.",
                            new NodePartition()),
                    new Keyword.WithoutValue<>(
                            "switchover",
                            "Requests a switchover from Patroni or CloudNativePG. Only for PostgreSQL that one of them manages.",
                            new RequestedSwitchover()),
                    new Keyword.WithoutValue<>(
                            "lose-data",
                            "The process dies (SIGKILL) and its data is gone; the recovery puts an empty member in its place.",
                            new DataLoss()),
                    new Keyword.WithoutValue<>(
                            "lose-disk",
                            "The process dies (SIGKILL) and its disk becomes unavailable; the recovery restores it, unless the cluster was rebuilt without it. K3s only.",
                            new DiskLoss()),
                    new Keyword.WithValue<>(
                            "isolate",
                            "A packet filter on the member's node isolates it from its peers, its clients or both.",
                            new Fields<Fault>(
                                    List.of(ISOLATE_FROM, DIRECTION),
                                    values -> Optional.of(
                                            new NetworkIsolation(values.get(ISOLATE_FROM), values.get(DIRECTION)))),
                            fault -> fault),
                    new Keyword.WithValue<>(
                            "cut",
                            "A packet filter on the member's node cuts its link to one peer, or to all unaffected peers.",
                            new Fields<Fault>(
                                    List.of(CUT_FROM, DIRECTION),
                                    values -> Optional.of(new LinkCut(values.get(CUT_FROM), values.get(DIRECTION)))),
                            fault -> fault),
                    new Keyword.WithValue<>(
                            "loss",
                            "A packet filter on the member's node drops some packets at random.",
                            new Fields<Fault>(
                                    List.of(LOSS_TO, LOSS_PERCENT),
                                    values ->
                                            Optional.of(new PacketLoss(values.get(LOSS_TO), values.get(LOSS_PERCENT)))),
                            fault -> fault),
                    new Keyword.WithValue<>(
                            "delay",
                            "Delays the member's outgoing packets.",
                            new Fields<Fault>(List.of(DELAY_TO, LATENCY, JITTER), FaultSyntax::delay),
                            fault -> fault),
                    new Keyword.WithValue<>(
                            "settings",
                            "Overrides settings of a PostgreSQL server.",
                            new Fields<Fault>(List.of(STANDBYS, COMMIT, APPLY_DELAY), FaultSyntax::settings),
                            fault -> fault),
                    new Keyword.WithValue<>(
                            WalArchiving.ID,
                            "Restarts a PostgreSQL server of the lab with a WAL archive.",
                            new Fields<Fault>(
                                    List.of(ARCHIVE_TIMEOUT),
                                    values -> Optional.of(new WalArchiving(values.get(ARCHIVE_TIMEOUT)))),
                            fault -> fault),
                    new Keyword.WithoutValue<>(
                            "disk-full",
                            "Fills the member's disk until it crashes. Its data must be on a separate file system.",
                            new DiskFull()),
                    new Keyword.WithoutValue<>(
                            "quota-full",
                            "etcd's space quota is full: every member refuses writes until the recovery.",
                            new QuotaFull()),
                    new Keyword.WithValue<>(
                            "clock-jump",
                            "Moves the server's clock forward. Not supported for etcd.",
                            new Fields<Fault>(
                                    List.of(JUMP_BY), values -> Optional.of(new ClockJump(values.get(JUMP_BY)))),
                            fault -> fault),
                    new Keyword.WithoutValue<>(
                            "second-primary",
                            "Promotes a standby beside its primary; the recovery discards what it accepted. Only in the lab.",
                            new SecondPrimaryFault())),
            Map.of(),
            Optional.empty());

    private FaultSyntax() {}

    private static Optional<Fault> delay(FieldValues values) {
        Duration latency = values.get(LATENCY);
        Duration jitter = values.get(JITTER);
        if (jitter.compareTo(latency) > 0) {
            values.refuse(values.position(JITTER), "the jitter is more than the latency");
            return Optional.empty();
        }
        return Optional.of(new PacketDelay(values.get(DELAY_TO), latency, jitter));
    }

    private static Optional<Fault> settings(FieldValues values) {
        String standbys = values.get(STANDBYS);
        String commit = values.get(COMMIT);
        Duration delay = values.get(APPLY_DELAY);
        if (standbys.isEmpty() && commit.isEmpty() && delay.isZero()) {
            values.refuse(
                    values.position(STANDBYS),
                    "no setting is named: add synchronous-standbys, synchronous-commit or apply-delay");
            return Optional.empty();
        }
        return Optional.of(new ChangedSettings(standbys, commit, delay));
    }
}
