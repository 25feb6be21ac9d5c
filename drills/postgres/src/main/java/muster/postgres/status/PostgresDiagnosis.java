package muster.postgres.status;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import muster.engine.command.Advice;
import muster.engine.command.DestructiveStep;
import muster.engine.command.Suggestion;
import muster.engine.storage.ByteSize;
import muster.postgres.status.PostgresFinding.Kind;
import muster.postgres.wal.Lsn;
import muster.postgres.wal.TimelineHistory;

/** Derives the problems of a cluster from the servers' answers. Each problem names the step that changes it. */
final class PostgresDiagnosis {

    private final ClusterView cluster;
    private final OperatorCommands commands;
    private final ForkWal.Source wal;
    private final FindingList findings = new FindingList();

    private PostgresDiagnosis(ClusterView cluster, OperatorCommands commands, ForkWal.Source wal) {
        this.cluster = cluster;
        this.commands = commands;
        this.wal = wal;
    }

    /**
     * Returns the findings, the most severe first.
     *
     * @param role the role that was used
     * @param site the commands to suggest
     * @param wal finds the WAL that pg_rewind needs
     */
    static List<PostgresFinding> of(ClusterView cluster, String role, OperatorCommands site, ForkWal.Source wal) {
        Optional<ServerManager> manager = cluster.manager();
        // In pods, the objects of Kubernetes have shown the manager already.
        OperatorCommands commands = site instanceof HostCommands hosts && manager.isPresent()
                ? new ManagedHostCommands(hosts, cluster, manager.get())
                : site;
        PostgresDiagnosis diagnosis = new PostgresDiagnosis(cluster, commands, wal);
        if (commands instanceof ManagedHostCommands managed) {
            diagnosis.findings.add(
                    PostgresFinding.Kind.MANAGED,
                    "%s manages these servers: start, promote and configure them only through it"
                            .formatted(managed.manager().title()));
        }
        cluster.subscribers()
                .forEach((subscriber, publisher) -> diagnosis.findings.add(
                        PostgresFinding.Kind.SUBSCRIBER,
                        "%s is a logical subscriber of %s: it has only the published tables, and is no standby"
                                .formatted(subscriber, publisher)));
        diagnosis.clusters();
        diagnosis.noPrimary();
        diagnosis.primaries();
        diagnosis.risks();
        new ReachDiagnosis(cluster, commands, diagnosis.findings).check(role);
        new StandbyDiagnosis(cluster, commands, wal, diagnosis.findings).check();
        new SlotDiagnosis(cluster, commands, diagnosis.findings).check();
        return diagnosis.findings.sorted();
    }

    private List<ServerReply> answering() {
        return cluster.servers().stream().filter(ServerReply::answers).toList();
    }

    private static String system(ServerReply server) {
        return server.requireFacts().identity().system();
    }

    private void clusters() {
        List<ServerReply> answering = answering();
        if (answering.stream().map(PostgresDiagnosis::system).distinct().count() > 1) {
            String first = system(answering.getFirst());
            findings.add(
                    PostgresFinding.Kind.DIFFERENT_CLUSTERS,
                    "these servers belong to different clusters; their system identifiers differ: "
                            + answering.stream()
                                    .map(server -> "%s has %s".formatted(server.name(), system(server)))
                                    .collect(Collectors.joining(", ")),
                    Suggestion.of(
                            "query one cluster at a time: muster status --servers %s",
                            answering.stream()
                                    .filter(server -> system(server).equals(first))
                                    .map(server -> server.server().client().toString())
                                    .collect(Collectors.joining(","))));
        }
    }

    private void noPrimary() {
        if (!cluster.lacksPrimary()) {
            return;
        }
        ServerReply best = cluster.standbys().stream()
                .max(Comparator.comparing(standby -> standby.requireFacts().written(), Long::compareUnsigned))
                .orElseThrow();
        List<ServerReply> silent =
                cluster.servers().stream().filter(server -> !server.answers()).toList();
        String message = "every server that answers is in recovery, and accepts no writes";
        Optional<ServerReply> unasked = cluster.standbys().stream()
                .filter(standby -> upstreamNotAsked(standby).isPresent())
                .findFirst();
        Optional<Suggestion> manager = commands.managerOverview();
        ServerSteps steps = new ServerSteps(commands, best);
        DestructiveStep promote = new DestructiveStep(
                steps.sql(AdminSql.PROMOTE),
                "commits that %s has not received are lost, and a primary that still runs makes a split brain"
                        .formatted(best.name()));
        if (manager.isPresent()) {
            findings.add(
                    Kind.NO_PRIMARY,
                    message
                            + "; promote none by hand: their manager does, once it reaches its own store and a server that it trusts",
                    manager.get());
        } else if (!silent.isEmpty()) {
            ServerReply first = silent.getFirst();
            findings.add(
                    Kind.NO_PRIMARY,
                    "%s; %s may be the primary, and does not answer".formatted(message, names(silent)),
                    Advice.afterCheck(
                            new ReachDiagnosis(cluster, commands, findings)
                                    .revive(first)
                                    .next(),
                            "%s is stopped for good; %s has the most WAL".formatted(names(silent), best.name()),
                            promote));
        } else if (unasked.isPresent()) {
            String upstream = upstreamNotAsked(unasked.get()).orElseThrow();
            findings.add(
                    Kind.NO_PRIMARY,
                    "%s; %s follows %s, which was not queried and may be the primary"
                            .formatted(message, unasked.get().name(), upstream),
                    ReachDiagnosis.alsoQuery(cluster, upstream));
        } else {
            // A standby does not know every server of its cluster.
            findings.add(
                    Kind.NO_PRIMARY,
                    cluster.isFedFromArchive(best)
                            ? "%s; the primary that fills the archive of %s was not queried"
                                    .formatted(message, best.name())
                            : "%s; %s has the most WAL, up to %s"
                                    .formatted(
                                            message,
                                            best.name(),
                                            Lsn.format(best.requireFacts().written())),
                    Advice.afterCheck(steps.log(), "no other server of this cluster runs as a primary", promote));
        }
    }

    private Optional<String> upstreamNotAsked(ServerReply standby) {
        return Optional.ofNullable(standby.requireFacts().replay().upstream())
                .map(ReplayState.Upstream::sender)
                .filter(sender -> commands instanceof HostCommands && !sender.isEmpty() && !cluster.wasAsked(sender));
    }

    private void risks() {
        for (ServerReply server : cluster.machines()) {
            ServerSteps steps = new ServerSteps(commands, server);
            new MachineDiagnosis(steps, findings).check();
            new VacuumDiagnosis(steps, findings).check();
            new LockDiagnosis(steps, findings).check();
            new TableDiagnosis(steps, findings).check();
        }
    }

    private static String names(List<ServerReply> servers) {
        return servers.stream().map(ServerReply::name).collect(Collectors.joining(" or "));
    }

    private void primaries() {
        List<ServerReply> primaries = cluster.primaries();
        if (primaries.size() > 1
                && primaries.stream().map(PostgresDiagnosis::system).distinct().count() == 1) {
            splitBrain(primaries);
        }
        for (ServerReply primary : primaries) {
            new WriteDiagnosis(cluster, commands, findings).check(primary);
            List<String> lacks = primary.requireFacts().rewind().lacks();
            if (primaries.size() == 1 && !lacks.isEmpty()) {
                findings.add(
                        PostgresFinding.Kind.NO_REWIND,
                        "%s could not be rewound after a failover: %s"
                                .formatted(primary.name(), String.join("; ", lacks)));
            }
        }
    }

    private void splitBrain(List<ServerReply> primaries) {
        String who = primaries.stream()
                .map(primary -> "%s on timeline %d%s"
                        .formatted(
                                primary.name(),
                                primary.requireFacts().timeline(),
                                primary.requireFacts().readOnly() ? " (read-only)" : ""))
                .collect(Collectors.joining(" and "));
        Optional<TimelineHistory.Fork> fork = cluster.fork();
        findings.add(
                PostgresFinding.Kind.SPLIT_BRAIN,
                fork.map(at -> "%s both accept writes since %s; past it, %s"
                                .formatted(
                                        who,
                                        at,
                                        primaries.stream()
                                                .map(primary -> "%s wrote %s"
                                                        .formatted(
                                                                primary.name(),
                                                                ByteSize.describe(primary.requireFacts()
                                                                                .written()
                                                                        - at.lsn())))
                                                .collect(Collectors.joining(" and "))))
                        .orElseGet(() -> "%s both accept writes; their timeline histories show no fork".formatted(who)),
                commands.reconcile()
                        .map(Advice::of)
                        .orElseGet(() -> commands instanceof ManagedHostCommands managed
                                ? managed.manager().endSplitBrain()
                                : fence(primaries)));
        fork.ifPresent(at -> {
            checkRewind(primaries.getFirst(), primaries.getLast(), at);
            checkRewind(primaries.getLast(), primaries.getFirst(), at);
        });
    }

    private void checkRewind(ServerReply loser, ServerReply winner, TimelineHistory.Fork fork) {
        List<String> obstacles = RejoinPlan.of(loser, winner, fork, wal).obstacles();
        if (!obstacles.isEmpty()) {
            findings.add(
                    PostgresFinding.Kind.NO_REWIND,
                    "if %s is to follow %s, it needs a new copy of the data, not pg_rewind: %s"
                            .formatted(loser.name(), winner.name(), String.join("; ", obstacles)));
        }
    }

    /**
     * Stops the writes on the primary with fewer clients, or else with less WAL. This can be undone, and keeps both branches for a
     * comparison. After that, suggests to make the same server a standby.
     */
    private Advice fence(List<ServerReply> primaries) {
        Optional<ServerReply> fenced = primaries.stream()
                .filter(primary -> primary.requireFacts().readOnly())
                .findFirst();
        if (fenced.isEmpty()) {
            ServerReply lesser = primaries.stream()
                    .min(Comparator.comparingInt((ServerReply primary) ->
                                    primary.requireFacts().clients())
                            .thenComparing(primary -> primary.requireFacts().written(), Long::compareUnsigned))
                    .orElseThrow();
            return Advice.of(
                    new ServerSteps(commands, lesser).sql(AdminSql.set(AdminSql.READ_ONLY, "on"), AdminSql.RELOAD));
        }
        ServerReply kept = primaries.stream()
                .filter(primary -> !primary.equals(fenced.get()))
                .findFirst()
                .orElseThrow();
        ServerSteps steps = new ServerSteps(commands, fenced.get());
        Optional<TimelineHistory.Fork> fork = kept.requireFacts()
                .ancestry()
                .forkFrom(fenced.get().requireFacts().ancestry());
        return fork.map(at -> RejoinPlan.of(fenced.get(), kept, at, wal))
                .orElseGet(RejoinPlan::withoutFork)
                .step(
                        fenced.get(),
                        kept,
                        commands,
                        fork.map(steps::commitsSince).orElseGet(steps::log));
    }
}
