package muster.study.site;

import java.io.IOException;
import java.io.Writer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import muster.engine.cluster.Site;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.member.Member;
import muster.lab.Lab;
import muster.lab.LabProcess;
import muster.lab.ProcessSignal;
import muster.postgres.connection.PostgresAccess;
import muster.postgres.connection.PostgresConnections;
import muster.study.error.StudyError;
import muster.study.exam.Incident;
import org.jspecify.annotations.Nullable;

/**
 * Causes incidents in the lab without a trace that names them: no file and no argument of a process does. For a packet filter, {@code nft}
 * runs for some milliseconds.
 */
public final class IncidentInjector {

    private static final Duration SILENCE = Duration.ofSeconds(5);

    private static final String FILTER = """
            add table inet filter
            add chain inet filter input { type filter hook input priority 0; }
            add rule inet filter input tcp dport 2380 drop
            add rule inet filter input tcp sport 2380 drop
            """;

    /** The first line makes the second succeed on a node without a filter. */
    private static final String NO_FILTER = """
            add table inet filter
            delete table inet filter
            """;

    private final Lab lab;
    private final Map<String, URI> servers;
    private volatile @Nullable String cutOff;
    private final PostgresConnections connections = new PostgresConnections(PostgresAccess.lab());

    /**
     * @param lab a lab with both stores
     * @param postgres the lab as a site for PostgreSQL
     */
    public IncidentInjector(Lab lab, Site postgres) {
        this.lab = lab;
        this.servers = postgres.members().stream().collect(Collectors.toMap(Member::name, Member::client));
    }

    /**
     * Returns the name of the standby.
     *
     * @throws ClusterException if there is none
     */
    public String standby() {
        return servers.keySet().stream()
                .sorted()
                .filter(server ->
                        query(server, "SELECT pg_is_in_recovery()::text").equals("true"))
                .findFirst()
                .orElseThrow(() -> new ClusterException(StudyError.NO_STANDBY.with()));
    }

    /**
     * Causes the incident.
     *
     * @throws InterruptedException if this thread is interrupted
     */
    public void inject(Incident incident) throws InterruptedException {
        switch (incident.kind()) {
            case ENDED -> lab.signal(incident.member(), ProcessSignal.KILL);
            case SUSPENDED -> lab.signal(incident.member(), ProcessSignal.STOP);
            case REPLAY_PAUSED -> query(incident.member(), "SELECT pg_wal_replay_pause()::text");
            case SECOND_PRIMARY -> query(incident.member(), "SELECT pg_promote()::text");
            case CUT_OFF -> {
                cutOff = incident.member();
                filter(incident.member(), FILTER);
            }
        }
    }

    /**
     * Returns the members that an incident still affects; empty if both clusters are whole.
     *
     * @throws InterruptedException if this thread is interrupted
     */
    public List<String> affected() throws InterruptedException {
        List<String> affected = lab.unhealthy();
        if (!affected.isEmpty()) {
            return affected;
        }
        return servers.keySet().stream()
                .sorted()
                .filter(server -> query(
                                server,
                                "SELECT (pg_is_in_recovery() AND pg_get_wal_replay_pause_state() <> 'not paused')::text")
                        .equals("true"))
                .toList();
    }

    /** Recovers both clusters from any incident, also if somebody has recovered them already. */
    public void recover() throws InterruptedException {
        String member = cutOff;
        if (member != null) {
            filter(member, NO_FILTER);
        }
        lab.recover();
        for (String server : servers.keySet()) {
            query(server, "SELECT CASE WHEN pg_is_in_recovery() THEN pg_wal_replay_resume()::text END");
        }
    }

    private void filter(String member, String rules) throws InterruptedException {
        try {
            Process nft = LabProcess.builder(lab.enter(member, ShellCommand.of("nft", "-f", "-")))
                    .redirectErrorStream(true)
                    .start();
            try (Writer input = nft.outputWriter()) {
                input.write(rules);
            }
            String errorText = new String(nft.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (nft.waitFor() != 0) {
                throw new ClusterException(StudyError.PACKET_FILTER_FAILED.with(member, errorText));
            }
        } catch (IOException e) {
            throw new ClusterException(StudyError.PROGRAM_NOT_STARTED.with(member, e), e);
        }
    }

    private String query(String server, String sql) {
        try (Connection connection = connections.open(
                        Objects.requireNonNull(servers.get(server)), PostgresConnections.Purpose.ADMIN, SILENCE);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            rows.next();
            return String.valueOf(rows.getString(1));
        } catch (SQLException e) {
            throw new ClusterException(StudyError.FAULT_FAILED.with(server, e.getMessage()), e);
        }
    }
}
