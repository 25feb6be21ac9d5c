package muster.postgres.status;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.command.Advice;
import muster.engine.command.Suggestion;
import muster.postgres.status.PostgresFinding.Kind;

/**
 * Explains which servers did not report their status, and why.
 *
 * @param cluster the servers
 * @param commands the commands to suggest
 * @param findings receives the problems
 */
record ReachDiagnosis(ClusterView cluster, OperatorCommands commands, FindingList findings) {

    /** @param role the role that was used */
    void check(String role) {
        for (ServerReply reply : cluster.replies()) {
            if (!reply.answers()) {
                explain(reply);
            }
        }
        duplicates();
        hidden(role);
        notAsked();
    }

    private void explain(ServerReply reply) {
        String name = reply.name();
        ServerFailure failure = reply.requireFailure();
        Optional<String> sender = cluster.link(reply).map(link -> link.sender().name());
        switch (failure.contact()) {
            case ANSWERS -> throw new IllegalArgumentException(name + " answers");
            case NO_ANSWER ->
                sender.ifPresentOrElse(
                        other -> findings.add(
                                PostgresFinding.Kind.NOT_ASKED,
                                "%s runs, because %s streams to it, but does not answer this machine: %s"
                                        .formatted(name, other, failure.message()),
                                Suggestion.of(
                                        "check that listen_addresses and the firewall allow this machine on port %d",
                                        reply.server().client().getPort())),
                        () -> down(reply, failure));
            case NOT_READY -> notReady(reply, failure.message(), sender);
            case FULL -> full(reply, failure.message());
            case FAILS ->
                findings.add(
                        PostgresFinding.Kind.NOT_READY,
                        "%s runs, but fails to report its status: %s".formatted(name, failure.message()),
                        commands.log(reply.server(), ""));
            case LOGIN_REFUSED ->
                add(
                        PostgresFinding.Kind.LOGIN_REFUSED,
                        "%s runs%s, but the login fails: %s"
                                .formatted(
                                        name,
                                        sender.map(other -> " and streams from " + other)
                                                .orElse(""),
                                        failure.message()),
                        failure);
            case POOLER ->
                add(
                        PostgresFinding.Kind.POOLER,
                        "%s is a connection pooler, not a PostgreSQL server; query the servers behind it instead (%s)"
                                .formatted(name, failure.message()),
                        failure);
        }
    }

    private void down(ServerReply reply, ServerFailure failure) {
        Suggestion remedy = failure.remedy();
        String causes = failure.refused() || remedy != null || !commands.onHosts()
                ? ""
                : "; it may be stopped, frozen, overloaded, or out of this machine's reach";
        String receiver = cluster.standbys().stream()
                .filter(standby -> standby.requireFacts().replay().stream() != null
                        && cluster.sender(standby).filter(reply::equals).isPresent())
                .map(standby -> "; %s still has a stream from it".formatted(standby.name()))
                .findFirst()
                .orElse("");
        findings.add(
                Kind.SERVER_DOWN,
                "%s: %s%s%s".formatted(reply.name(), failure.message(), causes, receiver),
                revive(reply));
    }

    /** Returns the step for a server that does not answer. */
    Advice revive(ServerReply reply) {
        ServerFailure failure = reply.requireFailure();
        if (failure.remedy() != null) {
            return Advice.of(failure.remedy());
        }
        if (!failure.refused()) {
            return commands.findSilent(reply.server());
        }
        // Without standby.signal, a former primary starts as a second one.
        boolean failedOver = cluster.primaries().stream()
                .anyMatch(primary -> primary.requireFacts().timeline() > 1);
        return failedOver ? commands.startAsStandby(reply.server()) : commands.start(reply.server());
    }

    /** Returns the command that queries the same servers and one more. */
    static Suggestion alsoQuery(ClusterView cluster, String address) {
        return Suggestion.of(
                "muster status --servers %s",
                Stream.concat(
                                cluster.replies().stream()
                                        .filter(reply -> reply.contact() != Reachability.POOLER)
                                        .map(reply -> reply.server().client().toString()),
                                Stream.of("postgresql://" + address))
                        .collect(Collectors.joining(",")));
    }

    private void add(PostgresFinding.Kind kind, String message, ServerFailure failure) {
        Suggestion remedy = failure.remedy();
        if (remedy == null) {
            findings.add(kind, message);
        } else {
            findings.add(kind, message, remedy);
        }
    }

    /** Before version 14, a standby without reads reports the same error as a server that starts. */
    private void notReady(ServerReply reply, String message, Optional<String> sender) {
        boolean closed = message.toLowerCase(Locale.ROOT).contains("hot standby mode is disabled");
        if (sender.isPresent()) {
            findings.add(
                    PostgresFinding.Kind.NOT_READABLE,
                    "%s streams from %s and serves no reads: %s".formatted(reply.name(), sender.get(), message));
        } else {
            findings.add(
                    cluster.awaitsPrimary() && !closed
                            ? PostgresFinding.Kind.NO_PRIMARY
                            : PostgresFinding.Kind.NOT_READY,
                    closed
                            ? "%s runs as a standby without reads, and no queried server streams to it: %s"
                                    .formatted(reply.name(), message)
                            : "%s runs, but is not ready: %s".formatted(reply.name(), message),
                    closed
                            ? commands.log(reply.server(), "")
                            : Suggestion.of(
                                    "wait until it is ready; its log has the progress: %s",
                                    commands.log(reply.server(), "")));
        }
    }

    private void full(ServerReply reply, String message) {
        if (message.contains("max_wal_senders")) {
            findings.add(
                    PostgresFinding.Kind.NOT_ASKED,
                    "%s runs, but has no WAL sender left for this query: %s".formatted(reply.name(), message),
                    Suggestion.of("raise max_wal_senders of %s and restart it", reply.name()));
        } else {
            findings.add(
                    PostgresFinding.Kind.NOT_READY,
                    "%s runs, but has no connection left: %s".formatted(reply.name(), message),
                    WriteDiagnosis.endIdleSessions(commands, reply, ServerFailure.ANY_SUPERUSER));
        }
    }

    private void duplicates() {
        cluster.duplicates()
                .forEach((name, known) -> findings.add(
                        PostgresFinding.Kind.SAME_SERVER,
                        name.equals(known)
                                ? "%s was given twice, and counts once".formatted(name)
                                : "%s and %s are one server, which counts once".formatted(known, name)));
    }

    private void hidden(String role) {
        List<ServerReply> servers = cluster.servers().stream()
                .filter(server -> server.answers() && !server.requireFacts().monitors())
                .toList();
        if (servers.isEmpty()) {
            return;
        }
        // Only a primary accepts the statement, and its standbys receive the change.
        String grant = AdminSql.allowMonitoring(role);
        findings.add(
                PostgresFinding.Kind.NOT_ASKED,
                "role %s is not a member of pg_monitor: %s hide their replication status from it"
                        .formatted(role, servers.stream().map(ServerReply::name).collect(Collectors.joining(", "))),
                cluster.primaries().stream()
                        .findFirst()
                        .map(primary -> commands.sql(
                                primary.server(),
                                primary.requireFacts().identity().superuser(),
                                List.of(grant)))
                        .orElseGet(() -> Suggestion.of("on the primary, as a superuser: psql -c %s", grant)));
    }

    /** Reports a primary that only the standbys know. */
    private void notAsked() {
        for (ServerReply standby : cluster.standbys()) {
            ServerFacts facts = standby.requireFacts();
            ReplayState.Stream stream = facts.replay().stream();
            if (stream == null || cluster.sender(standby).isPresent()) {
                continue;
            }
            Suggestion all = alsoQuery(cluster, stream.sender());
            Optional<ServerReply> primary = cluster.primaryOf(facts);
            if (primary.isEmpty() && cluster.primaries().isEmpty()) {
                findings.add(
                        PostgresFinding.Kind.NOT_ASKED,
                        "%s streams from %s, which was not queried".formatted(standby.name(), stream.sender()),
                        all);
            } else if (primary.isPresent()
                    && stream.timeline() > primary.get().requireFacts().timeline()) {
                findings.add(
                        PostgresFinding.Kind.SPLIT_BRAIN,
                        "%s accepts writes on timeline %d, but %s streams the newer timeline %d from %s, which was not queried"
                                .formatted(
                                        primary.get().name(),
                                        primary.get().requireFacts().timeline(),
                                        standby.name(),
                                        stream.timeline(),
                                        stream.sender()),
                        all);
            }
        }
    }
}
