package muster.postgres.status;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.member.Member;
import muster.engine.run.monitor.Endpoints;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.connection.PostgresConnections;
import muster.postgres.connection.PostgresOutcomes;
import muster.postgres.connection.RetentionSettings;
import muster.postgres.connection.ServerNames;
import org.jspecify.annotations.Nullable;

/**
 * Queries the status of a PostgreSQL cluster, and remembers when each server last answered. All servers are queried in parallel, so that a
 * query takes no longer than its slowest answer. A server that refuses the role hides no other server.
 */
public final class PostgresInspector implements AutoCloseable {

    private final Endpoints endpoints;
    private final List<Member> members;
    private final PostgresAccess access;
    private final PostgresConnections connections;
    private final RetentionSettings retention;
    private final OperatorCommands commands;
    private final ServerNames names;
    private final RiskQuery riskQuery;
    private final Map<Member, Connection> kept = new ConcurrentHashMap<>();
    private final ForkWal.Source wal = new ForkWalReader(kept);
    private final Map<Member, Long> lastResponseNanos = new HashMap<>();

    /**
     * Inspects servers that Muster knows by their addresses.
     *
     * @param endpoints the servers
     * @param access the credentials
     */
    public PostgresInspector(Endpoints endpoints, PostgresAccess access) {
        this(endpoints, access, RetentionSettings.BY_HAND, OperatorCommands.hosts(), ServerShells.NONE);
    }

    /**
     * @param endpoints the servers
     * @param access the credentials
     * @param retention settings that the servers do not report
     * @param commands the commands that the status suggests
     * @param shells the shells on the servers' machines
     */
    public PostgresInspector(
            Endpoints endpoints,
            PostgresAccess access,
            RetentionSettings retention,
            OperatorCommands commands,
            ServerShells shells) {
        this.endpoints = endpoints;
        this.members = endpoints.members().stream().distinct().toList();
        this.access = access;
        this.connections = new PostgresConnections(access);
        this.riskQuery = new RiskQuery(connections, shells);
        this.retention = retention;
        this.commands = commands;
        this.names = new ServerNames(members, retention);
    }

    /** A server's answer and its duration. */
    private record Answer(
            @Nullable ServerFacts facts,
            @Nullable ServerFailure failure,
            ServerRisks risks,
            List<InetAddress> addresses,
            long tookNanos) {}

    /**
     * Queries all servers.
     *
     * @param deadline the limit for each answer of each server
     * @throws InterruptedException if this thread is interrupted
     */
    public PostgresStatus inspect(Duration deadline) throws InterruptedException {
        return describe(askAll(deadline, true));
    }

    /** Returns only {@link PostgresStatus#tolerates}, which needs fewer queries. */
    public String tolerates(Duration deadline) throws InterruptedException {
        return describe(askAll(deadline, false)).tolerates();
    }

    private List<ServerReply> askAll(Duration deadline, boolean withRisks) throws InterruptedException {
        List<ServerReply> replies = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Answer>> answers = members.stream()
                    .map(member -> threads.submit(() -> ask(member, deadline, withRisks)))
                    .toList();
            for (int i = 0; i < answers.size(); i++) {
                replies.add(reply(members.get(i), answers.get(i).get()));
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("asking a server must not fail", e.getCause());
        }
        return replies;
    }

    private Answer ask(Member member, Duration deadline, boolean withRisks) throws InterruptedException {
        long before = System.nanoTime();
        ServerFacts facts = null;
        ServerFailure failure = null;
        boolean tlsFailed = false;
        Connection last = kept.get(member);
        try {
            facts = last == null ? queryAgain(member, deadline) : askAgain(member, last, deadline);
        } catch (SQLException e) {
            failure = ServerFailure.of(member, role(member), e, Duration.ofNanos(System.nanoTime() - before), commands);
            tlsFailed =
                    ServerFailure.aboutTls(e) || String.valueOf(e.getMessage()).contains("certificate");
        }
        long took = System.nanoTime() - before;
        ServerRisks risks = ServerRisks.NONE;
        if (withRisks && facts != null) {
            risks = riskQuery.ask(member, Objects.requireNonNull(kept.get(member)), facts, deadline);
        } else if (withRisks && tlsFailed) {
            risks = riskQuery.afterTlsFailure(member, deadline);
        }
        return new Answer(facts, failure, risks, addresses(member), took);
    }

    /** Queries on the connection of the last query. The server may have ended it since then, and accept a new one. */
    private ServerFacts askAgain(Member member, Connection last, Duration deadline) throws SQLException {
        try {
            return ServerQuery.ask(last, names);
        } catch (SQLException e) {
            kept.remove(member);
            PostgresConnections.abandon(last);
            if (PostgresOutcomes.silent(e)) {
                throw e;
            }
            return queryAgain(member, deadline);
        }
    }

    private ServerFacts queryAgain(Member member, Duration deadline) throws SQLException {
        Connection connection = connections.openForStatus(member.client(), deadline);
        try {
            PoolerCheck.requireServer(connection, member.client().getPort());
            ServerFacts facts = ServerQuery.ask(connection, names);
            kept.put(member, connection);
            return facts;
        } catch (SQLException e) {
            PostgresConnections.abandon(connection);
            throw e;
        }
    }

    private String role(Member member) {
        return Objects.requireNonNullElse(member.client().getUserInfo(), access.user());
    }

    /** Returns the addresses by which other servers know this one. */
    private List<InetAddress> addresses(Member member) {
        List<InetAddress> addresses = new ArrayList<>();
        retention.addresses().forEach((address, name) -> {
            if (name.equals(member.name())) {
                ClusterView.parse(address).ifPresent(addresses::add);
            }
        });
        try {
            addresses.addAll(List.of(InetAddress.getAllByName(member.client().getHost())));
        } catch (UnknownHostException _) {
            // The failed connection reports the same error.
        }
        return addresses;
    }

    private ServerReply reply(Member member, Answer answer) {
        long now = System.nanoTime();
        if (answer.facts() != null) {
            lastResponseNanos.put(member, now);
        }
        Long lastResponse = lastResponseNanos.get(member);
        return new ServerReply(
                member,
                answer.facts(),
                answer.failure(),
                answer.risks(),
                answer.addresses(),
                answer.tookNanos(),
                lastResponse == null ? null : now - lastResponse);
    }

    private PostgresStatus describe(List<ServerReply> replies) {
        ClusterView cluster = new ClusterView(replies);
        List<PostgresFinding> findings = PostgresDiagnosis.of(cluster, access.user(), commands, wal);
        PostgresStatusText statusText = new PostgresStatusText(cluster, findings, retention.promoter());
        List<ServerReply> primaries = cluster.primaries();
        StatusRows rows = new StatusRows(cluster);
        String version = replies.stream()
                .filter(ServerReply::answers)
                .map(reply -> reply.requireFacts().version())
                .distinct()
                .collect(Collectors.joining(", "));
        List<String> notExamined = notExamined(cluster);
        return new PostgresStatus(
                endpoints.name(),
                version.isEmpty() ? "unknown" : version,
                statusText.summary(),
                primaries.size() == 1 ? primaries.getFirst().name() : null,
                replies.stream().map(rows::row).toList(),
                statusText.streams(),
                statusText.commits(),
                statusText.tolerates(),
                statusText.fork().orElse(null),
                findings,
                next(findings),
                findings.stream()
                        .map(PostgresFinding::lastResort)
                        .filter(Objects::nonNull)
                        .distinct()
                        .toList(),
                notExamined,
                Stream.concat(
                                findings.stream()
                                        .filter(finding ->
                                                finding.kind().severity() == PostgresFinding.Severity.NOT_CHECKED)
                                        .map(PostgresFinding::message),
                                notExamined.stream())
                        .toList());
    }

    /** Names a subject once, with its servers unless it concerns all that answer. */
    private static List<String> notExamined(ClusterView cluster) {
        List<ServerReply> answering =
                cluster.machines().stream().filter(ServerReply::answers).toList();
        Map<String, Set<String>> servers = new LinkedHashMap<>();
        for (ServerReply server : answering) {
            Stream.concat(server.risks().survey().notExamined().stream(), server.risks().notExamined().stream())
                    .forEach(subject -> servers.computeIfAbsent(subject, _ -> new LinkedHashSet<>())
                            .add(server.name()));
        }
        List<String> subjects = new ArrayList<>(List.of("backups"));
        servers.forEach((subject, where) -> subjects.add(
                RiskQuery.OF_EACH_SERVER.contains(subject) && where.size() < answering.size()
                        ? "%s at %s".formatted(subject, String.join(" and ", where))
                        : subject));
        if (cluster.primaries().isEmpty() && !answering.isEmpty()) {
            subjects.add("what can stop the primary's writes");
        }
        return subjects;
    }

    private static List<String> next(List<PostgresFinding> findings) {
        return findings.stream()
                .filter(finding -> finding.kind().severity().changesExit())
                .map(PostgresFinding::next)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    @Override
    public void close() {
        kept.values().forEach(PostgresConnections::abandon);
    }
}
