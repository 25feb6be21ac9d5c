package muster.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import muster.engine.check.Check;
import muster.engine.drill.DecisionOption;
import muster.engine.drill.Drill;
import muster.engine.drill.DrillDecision;
import muster.engine.drill.Runbook;
import muster.engine.drill.RunbookStep;
import muster.engine.drill.Step;
import muster.engine.workload.ComparedWorkload;
import muster.engine.workload.Variant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ShippedDrillsTest {

    static List<Path> shipped() {
        return Samples.shipped();
    }

    static Stream<Path> onServers() {
        return shipped().stream().filter(file -> !DrillReader.read(file).drill().onProgram());
    }

    static Stream<Path> readsAndWrites() {
        return shipped().stream()
                .filter(file -> DrillReader.read(file).drill().program().isEmpty());
    }

    static Stream<Path> withVariants() {
        return shipped().stream().filter(file -> DrillReader.read(file).drill().workload() instanceof ComparedWorkload);
    }

    @Test
    void shippedDrills_areExactlyThese() {
        assertThat(new DrillFolder(Samples.SHIPPED).list().drills())
                .extracting(sourced -> sourced.drill().name())
                .containsExactlyInAnyOrder(
                        "cnpg-switchover",
                        "k3s-cold-start",
                        "k3s-node-drain",
                        "k3s-node-outage",
                        "k3s-pod-kill",
                        "dynamo-cart",
                        "dynamo-failure-detector",
                        "dynamo-quorums",
                        "dynamo-siblings",
                        "dynamo-wall-clocks",
                        "node-broadcast-cost",
                        "node-broadcast",
                        "node-clock",
                        "node-counter",
                        "node-echo",
                        "node-election-restart",
                        "node-election",
                        "node-kafka",
                        "node-kv-restart",
                        "node-kv",
                        "node-set",
                        "node-txn",
                        "node-unique-ids",
                        "etcd-asymmetric-link",
                        "etcd-lock-fencing",
                        "etcd-lossy-link",
                        "etcd-slow-link",
                        "postgres-slow-standby",
                        "etcd-disk-full",
                        "etcd-follower-kill",
                        "etcd-leader-isolate",
                        "etcd-leader-kill",
                        "etcd-leader-pause",
                        "etcd-leader-stop",
                        "etcd-member-replace",
                        "etcd-partition-halves",
                        "etcd-quorum-loss",
                        "etcd-quota-full",
                        "etcd-rolling-restart",
                        "k3s-api-outage",
                        "k3s-api-register",
                        "k3s-controller-failover",
                        "k3s-lease-failover",
                        "k3s-node-loss",
                        "k3s-node-partition",
                        "k3s-quorum-loss",
                        "k3s-quorum-loss-permanent",
                        "k3s-server-kill",
                        "k3s-server-reboot",
                        "k3s-snapshot-restore",
                        "patroni-switchover",
                        "postgres-cascading-lag",
                        "postgres-clock-jump",
                        "postgres-disk-full",
                        "postgres-durability",
                        "postgres-2pc-vs-saga",
                        "postgres-isolation-levels",
                        "postgres-list-append",
                        "postgres-list-append-failover",
                        "postgres-retry-idempotency",
                        "postgres-retry-storm",
                        "postgres-failover",
                        "postgres-pitr",
                        "postgres-replica-rebuild",
                        "postgres-restore",
                        "postgres-split-brain",
                        "postgres-switchover",
                        "postgres-sync-standby-lost",
                        "postgres-zombie-primary");
    }

    @ParameterizedTest
    @MethodSource("shipped")
    void shippedDrill_startsWithSchemaReference(Path file) {
        assertThat(DrillReader.read(file).text()).startsWith("# yaml-language-server: $schema=drill.schema.json\n");
    }

    @ParameterizedTest
    @MethodSource("withVariants")
    void shippedDrillWithVariants_isShortAndHasThemAsOptions(Path file) {
        Drill drill = DrillReader.read(file).drill();

        assertThat(drill.length()).isLessThanOrEqualTo(Duration.ofMinutes(1));
        assertThat(drill.decision().options().stream().map(DecisionOption::variant))
                .doesNotHaveDuplicates()
                .isSubsetOf(drill.program().orElseThrow().variants().stream()
                        .map(Variant::name)
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("readsAndWrites")
    void shippedDrill_isSteadyAtBothEndsAndAwaitsRedundancy(Path file) {
        Drill drill = DrillReader.read(file).drill();
        assertThat(drill.timeline().getFirst()).isInstanceOf(Step.Steady.class);
        assertThat(drill.timeline().getLast()).isInstanceOf(Step.Steady.class);
        assertThat(drill.timeline()).hasAtLeastOneElementOfType(Step.AwaitRedundancy.class);
        // Five failovers, one after the other, take as long as five drills.
        long most = switch (drill.name()) {
            case "postgres-durability" -> 120;
            // K3s promotes learners only every 15 s, and the server has to start first.
            case "etcd-member-replace" -> 60;
            // Every server is stopped, one is copied and reset, and two learners are promoted one after the other. The
            // drill ends as soon as that is done.
            case "k3s-quorum-loss-permanent", "k3s-snapshot-restore" -> 200;
            // A node becomes NotReady after the node monitor's grace period of 40 s to 55 s.
            case "k3s-node-loss", "k3s-node-partition" -> 90;
            // Pods must end and start; on a lost node, only after their toleration of 300 s.
            case "k3s-pod-kill", "k3s-node-drain" -> 135;
            case "k3s-node-outage" -> 495;
            // These too end as soon as the restore is done.
            case "postgres-restore", "postgres-pitr" -> 200;
            default -> 35;
        };
        assertThat(drill.length()).isLessThanOrEqualTo(Duration.ofSeconds(most));
    }

    @ParameterizedTest
    @MethodSource("readsAndWrites")
    void shippedDrill_checksForLostWrites(Path file) {
        Drill drill = DrillReader.read(file).drill();
        Stream<String> words = drill.expect().stream().map(Check::id);
        if (drill.name().equals("k3s-snapshot-restore")) {
            // The restore discards on purpose what was acknowledged after the snapshot, so the rest is not the history
            // of one register.
            assertThat(words).contains("restored-to-snapshot");
        } else if (drill.store().equals("etcd") && !drill.teaches().contains("applications")) {
            assertThat(words).contains("lost-writes", "linearizable", "write-gap", "elections");
        } else {
            // An asynchronous standby may lack acknowledged writes, and there is no leader election.
            assertThat(words)
                    .containsAnyOf("lost-writes", "losses-salvaged", "restored-to-archive", "restored-to-mark");
        }
    }

    @ParameterizedTest
    @MethodSource("onServers")
    void shippedDrill_measuresAnOptionOfItsDecision(Path file) {
        Drill drill = DrillReader.read(file).drill();
        DrillDecision decision = drill.decision();
        assertThat(decision.question()).contains("{site}").endsWith("?");
        assertThat(decision.tradeOff()).isNotEmpty();
        assertThat(decision.options())
                .noneMatch(option ->
                        option.guarantee().isEmpty() || option.drawback().isEmpty());
        assertThat(decision.options().size() + decision.alternatives().size()).isGreaterThan(1);
        assertThat(decision.options()).anyMatch(option -> option.drills().contains(drill.name()));
        assertThat(new DrillFolder(Samples.SHIPPED).names())
                .containsAll(decision.options().stream()
                        .flatMap(option -> option.drills().stream())
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("onServers")
    void shippedRunbook_isCompleteAndNeedsNoMuster(Path file) {
        Runbook runbook = DrillReader.read(file).drill().runbook();
        List<RunbookStep> steps = Stream.of(runbook.first(), runbook.mitigate(), runbook.verify())
                .flatMap(List::stream)
                .toList();
        assertThat(runbook.first()).anyMatch(step -> !step.command().isEmpty());
        assertThat(Stream.concat(runbook.first().stream(), runbook.verify().stream())
                        .filter(RunbookStep::changes))
                .allMatch(
                        step -> step.action().contains("write") || step.action().contains("snapshot"));
        assertThat(runbook.decide())
                .hasSizeGreaterThan(2)
                .allMatch(row -> !row.see().isEmpty());
        assertThat(runbook.mitigate()).isNotEmpty();
        assertThat(runbook.after()).isNotEmpty();
        assertThat(steps)
                .noneMatch(step -> step.toString().toLowerCase(Locale.ROOT).contains("muster"));
        assertThat(runbook.pager() + runbook.decide() + runbook.after()).doesNotContainIgnoringCase("muster");
    }
}
