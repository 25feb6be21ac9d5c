package muster.postgres.status;

import java.util.List;
import muster.engine.command.Advice;
import org.jspecify.annotations.Nullable;

/**
 * The status of a PostgreSQL cluster. Each server reports for itself, and at a slightly different time.
 *
 * @param site the site's name
 * @param version the servers' versions
 * @param summary the status in a few words, such as "healthy, 1 of 1 standby follows"
 * @param primary the only server that is not in recovery; null if there is none, or more than one
 * @param servers one row for each server
 * @param streams describes from which server each standby streams
 * @param commits describes what commits wait for, and how many are waiting now
 * @param tolerates describes what the loss of a server would cost
 * @param fork describes where two primaries diverged; null if there are not two
 * @param findings the problems, the most severe first
 * @param next the steps that change the problems, the most severe first; empty if the cluster is healthy
 * @param lastResorts the destructive steps that may follow them, each with its condition and its cost
 * @param notExamined what this look cannot see, as short noun phrases; it does not change the exit code
 * @param notChecked the parts that could not be checked and why, and then {@code notExamined}
 */
public record PostgresStatus(
        String site,
        String version,
        String summary,
        @Nullable String primary,
        List<Row> servers,
        String streams,
        String commits,
        String tolerates,
        @Nullable String fork,
        List<PostgresFinding> findings,
        List<String> next,
        List<Advice.LastResort> lastResorts,
        List<String> notExamined,
        List<String> notChecked) {

    public PostgresStatus {
        servers = List.copyOf(servers);
        findings = List.copyOf(findings);
        next = List.copyOf(next);
        lastResorts = List.copyOf(lastResorts);
        notExamined = List.copyOf(notExamined);
        notChecked = List.copyOf(notChecked);
    }

    /**
     * One server.
     *
     * @param server the server's name
     * @param endpoint the address that was queried
     * @param answers true if the server answered
     * @param state "primary", "standby", "subscriber", or why the server did not answer
     * @param systemIdentifier the system identifier of its cluster
     * @param timeline its current timeline
     * @param lsn the LSN up to which a primary has written, or a standby has replayed
     * @param received the LSN up to which a standby has received
     * @param lagBytes how far a standby's replay is behind the primary's WAL; null if there is not exactly one primary, or if the standby
     *     is on another branch
     * @param lagSeconds the replay lag that the primary last measured for this standby; null if there is none
     * @param lagAgeSeconds the time since the standby last reported to the primary
     * @param pastForkBytes how much of its WAL the primary does not have, or the other primary; null if there is no such WAL
     * @param sync how commits wait for it: "async", "sync", "quorum", "potential"
     * @param streamsFrom the server from which it streams
     * @param clients the number of client sessions
     * @param slots describes its replication slots
     * @param version its version
     * @param askedNanos the duration of the query
     * @param ageNanos the time since its last answer; null if it has never answered this command
     * @param contact how it answered
     * @param sameAs the name of a server in an earlier row that this address also leads to; null if there is none
     */
    public record Row(
            String server,
            String endpoint,
            boolean answers,
            String state,
            @Nullable String systemIdentifier,
            @Nullable Integer timeline,
            @Nullable String lsn,
            @Nullable String received,
            @Nullable Long lagBytes,
            @Nullable Double lagSeconds,
            @Nullable Double lagAgeSeconds,
            @Nullable Long pastForkBytes,
            @Nullable String sync,
            @Nullable String streamsFrom,
            @Nullable Integer clients,
            List<String> slots,
            @Nullable String version,
            long askedNanos,
            @Nullable Long ageNanos,
            Reachability contact,
            @Nullable String sameAs) {
        public Row {
            slots = List.copyOf(slots);
        }
    }

    /**
     * Returns the exit code: 0 if healthy, 1 if an operator must act, 2 if healthy as far as could be checked, 3 if no server reports its
     * status.
     */
    public int exit() {
        if (servers.stream().noneMatch(Row::answers)) {
            return 3;
        }
        if (has(PostgresFinding.Severity.PROBLEM)) {
            return 1;
        }
        return has(PostgresFinding.Severity.NOT_CHECKED) ? 2 : 0;
    }

    private boolean has(PostgresFinding.Severity severity) {
        return findings.stream().anyMatch(finding -> finding.kind().severity() == severity);
    }

    /** True if servers run, but none lets the role in. */
    public boolean refused() {
        return servers.stream().noneMatch(Row::answers)
                && servers.stream().anyMatch(row -> row.contact() == Reachability.LOGIN_REFUSED);
    }
}
