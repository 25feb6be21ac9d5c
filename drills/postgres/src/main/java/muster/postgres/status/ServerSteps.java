package muster.postgres.status;

import java.util.List;
import muster.engine.command.Advice;
import muster.engine.command.DestructiveStep;
import muster.engine.command.Suggestion;
import muster.postgres.wal.Lsn;
import muster.postgres.wal.TimelineHistory;

/**
 * The steps on one server that has reported its status. A destructive one comes with the read-only command that tells whether it is safe.
 * Each works also if it was done already.
 *
 * @param commands the commands of the server's site
 * @param server the server
 */
record ServerSteps(OperatorCommands commands, ServerReply server) {

    /** About the last thirty lines. */
    private static final long LOG_BYTES = 3000;

    private ServerIdentity identity() {
        return server.requireFacts().identity();
    }

    Suggestion sql(String... statements) {
        return commands.sql(server.server(), identity().superuser(), List.of(statements));
    }

    Suggestion sqlIn(String database, String... statements) {
        return commands.sqlIn(server.server(), identity().superuser(), database, List.of(statements));
    }

    /** Shows the end of the log. A server without a log collector does not know the file's name, but can read what it has open. */
    Suggestion log() {
        long bytes = Math.min(LOG_BYTES, identity().stderrBytes());
        return commands.onHosts() && identity().log().isEmpty() && bytes > 0
                ? Suggestion.of("%s -XAt", sql(AdminSql.endOfStderr(bytes)))
                : commands.log(server.server(), identity().log());
    }

    Suggestion restart() {
        return commands.restart(server.server(), identity().folder(), identity().programs());
    }

    /** Lists the commits that the server has after a fork. */
    Suggestion commitsSince(TimelineHistory.Fork fork) {
        ServerFacts facts = server.requireFacts();
        return commands.onServer(
                server.server(),
                Suggestion.of(
                        "%s -r Transaction -p %s -t %d -s %s -e %s",
                        identity().programs().isEmpty()
                                ? HostCommands.program("pg_waldump", identity().folder())
                                : identity().programs() + "/pg_waldump",
                        folder() + "/pg_wal",
                        facts.timeline(),
                        Lsn.format(fork.lsn()),
                        Lsn.format(facts.replayed())));
    }

    /** Shows what takes the space in the data directory. */
    Suggestion diskUsage() {
        return commands.onServer(server.server(), Suggestion.of("du -hL -d 1 %s", folder()));
    }

    private String folder() {
        return identity().folder().isEmpty()
                ? HostCommands.UNKNOWN_FOLDER
                : identity().folder();
    }

    /** For a slot whose consumer Muster has not seen. */
    Advice dropSlot(ServerFacts.Slot slot) {
        String row = "FROM pg_replication_slots WHERE slot_name = " + AdminSql.literal(slot.name());
        String cost = slot.logical()
                ? "its subscriber or decoder never gets the changes since, and must copy all tables again"
                : "a standby or WAL archiver that uses it stops, and may need a new copy of the data";
        return Advice.afterCheck(
                Suggestion.of("%s -x", sql("SELECT * " + row)),
                slot.logical()
                        ? "no subscriber names this slot (pg_subscription.subslotname), and no decoder will read it again"
                        : "no standby names this slot (primary_slot_name), and no WAL archiver will read it again",
                new DestructiveStep(
                        sql("SELECT pg_drop_replication_slot(slot_name) %s AND NOT active".formatted(row)),
                        slot.lost() ? "its consumer cannot connect until it is set up again" : cost));
    }

    /** Replaces a physical slot that has lost its WAL by a new one of the same name. */
    DestructiveStep renewSlot(String slot) {
        return new DestructiveStep(
                sql(
                        ("SELECT pg_terminate_backend(active_pid, 5000), pg_drop_replication_slot(slot_name) FROM pg_replication_slots"
                                        + " WHERE slot_name = %s AND wal_status = 'lost'")
                                .formatted(AdminSql.literal(slot)),
                        AdminSql.createSlot(slot)),
                "its standby must connect again");
    }

    /** @param process a number */
    Advice endSession(String process) {
        return Advice.afterCheck(
                Suggestion.of(
                        "%s -x",
                        sql(
                                "SELECT usename, application_name, client_addr, state, xact_start, query FROM pg_stat_activity WHERE pid = "
                                        + process)),
                "its client cannot end that transaction",
                new DestructiveStep(
                        sql("SELECT pg_terminate_backend(%s)".formatted(process)),
                        "the session ends, and its uncommitted work is lost"));
    }

    Advice rollBack(HorizonHolder prepared) {
        return Advice.afterCheck(
                showPrepared(),
                "its transaction manager has not decided to commit it (if it has: COMMIT PREPARED)",
                new DestructiveStep(
                        sqlIn(prepared.database(), "ROLLBACK PREPARED " + AdminSql.literal(prepared.name())),
                        "its changes are lost here, even if other servers have committed theirs"));
    }

    Suggestion showPrepared() {
        return sql("SELECT * FROM pg_prepared_xacts ORDER BY prepared");
    }

    Suggestion showReceivers() {
        return sql(
                "SELECT pid, application_name, client_addr, state, sync_state, flush_lsn, backend_xmin, reply_time FROM pg_stat_replication WHERE state <> 'startup'");
    }

    /** Lets go of what holds vacuum back. */
    Advice release(HorizonHolder holder) {
        return switch (holder.type()) {
            case SLOT ->
                server.requireFacts().slots().stream()
                        .filter(slot -> slot.name().equals(holder.name()))
                        .findFirst()
                        .map(this::dropSlot)
                        .orElseGet(() -> Advice.of(sql("SELECT * FROM pg_replication_slots")));
            case RECEIVER -> Advice.of(showReceivers());
            case PREPARED -> rollBack(holder);
            case SESSION -> endSession(holder.name());
        };
    }
}
