package muster.postgres.status;

import java.util.List;
import muster.engine.command.Suggestion;
import muster.postgres.status.PostgresFinding.Kind;

/**
 * Finds subscriptions of a primary that receive nothing, and tables that refuse writes or soon will.
 *
 * @param steps the steps on the primary
 * @param findings receives the problems
 */
record TableDiagnosis(ServerSteps steps, FindingList findings) {

    /** By then a new subscription has started to copy its tables. */
    private static final double COPY_START_SECONDS = 10;

    /** One look shows no rate. So few values are gone within a day wherever nearly all were used. */
    private static final long LAST_VALUES = 1000;

    private static final int MOST_SEQUENCES = 3;

    void check() {
        ServerRisks risks = steps.server().risks();
        risks.subscriptions().forEach(this::subscription);
        for (DatabaseContents database : risks.survey().databases()) {
            database.sequences().stream()
                    .limit(MOST_SEQUENCES)
                    .forEach(sequence -> sequence(database.database(), sequence));
            if (!database.unidentified().isEmpty()) {
                unidentified(database);
            }
        }
    }

    private void subscription(Subscription subscription) {
        String subject = "the subscription %s at %s (database %s)"
                .formatted(subscription.name(), steps.server().name(), subscription.database());
        Double worker = subscription.workerSeconds();
        if (!subscription.enabled()) {
            Suggestion enable = steps.sqlIn(subscription.database(), AdminSql.enableSubscription(subscription.name()));
            boolean failed =
                    subscription.disablesOnError() && subscription.applyErrors() + subscription.syncErrors() > 0;
            findings.add(
                    Kind.SUBSCRIPTION,
                    subject + " is disabled: its tables become stale, and its publisher keeps WAL for it"
                            + (failed
                                    ? ". It disables itself on errors, and has had some: first correct what its log names"
                                    : ""),
                    failed ? Suggestion.of("%s; %s", steps.log(), enable) : enable);
        } else if (worker == null) {
            findings.add(
                    Kind.SUBSCRIPTION,
                    subject
                            + (subscription.applyErrors() > 0
                                    ? " fails: it has no worker, and %s to apply a change. Its log names the error, such as a row in conflict or a missing column: correct that here, and it resumes. Keep its slot"
                                            .formatted(failures(subscription.applyErrors()))
                                    : " has no worker. It may not reach its publisher, miss its slot, or have no worker process left; its log tells which. Keep its slot"),
                    steps.log());
        } else if (!subscription.copies() && (subscription.syncErrors() > 0 || worker > COPY_START_SECONDS)) {
            List<String> tables = steps.server().risks().survey().databases().stream()
                    .filter(database -> database.database().equals(subscription.database()))
                    .flatMap(database -> database.uncopied().stream())
                    .filter(table -> table.subscription().equals(subscription.name()))
                    .map(DatabaseContents.Uncopied::table)
                    .toList();
            if (!tables.isEmpty()) {
                findings.add(
                        Kind.SUBSCRIPTION,
                        "%s has not copied %s, and %s. Its log tells why, such as a row in conflict, a missing column, or no slot or worker left"
                                .formatted(
                                        subject,
                                        some(tables),
                                        subscription.syncErrors() > 0
                                                ? failures(subscription.syncErrors())
                                                : "no copy is under way"),
                        steps.log());
            }
        }
    }

    private static String failures(long count) {
        return count == 1 ? "has failed once" : "has failed %d times".formatted(count);
    }

    private static String some(List<String> tables) {
        return tables.size() == 1
                ? "the table " + tables.getFirst()
                : "%s and %d more tables".formatted(tables.getFirst(), tables.size() - 1);
    }

    private void sequence(String database, DatabaseContents.Sequence sequence) {
        boolean ends = sequence.remaining() == 0 || (sequence.remaining() <= LAST_VALUES && sequence.used() > 0.99);
        Kind kind = sequence.remaining() == 0 ? Kind.WRITES_REFUSED : ends ? Kind.SEQUENCE_ENDS : Kind.NEAR_LIMIT;
        String message = "the sequence %s at %s (database %s) %s, up to %d"
                .formatted(
                        sequence.name(),
                        steps.server().name(),
                        database,
                        sequence.remaining() == 0
                                ? "refuses inserts: it has used all values"
                                : "has %d values left (%.0f %% are used)"
                                        .formatted(sequence.remaining(), Math.floor(100 * sequence.used())),
                        sequence.last());
        if (sequence.last() == Long.MAX_VALUE || sequence.last() == Long.MIN_VALUE) {
            findings.add(kind, message + "; no type is wider, so restart it in a range that is not in use");
            return;
        }
        String widen = "ALTER SEQUENCE %s AS bigint NO %s"
                .formatted(sequence.name(), sequence.ascends() ? "MAXVALUE" : "MINVALUE");
        if (sequence.table().isEmpty()) {
            findings.add(kind, message, steps.sqlIn(database, widen));
        } else {
            findings.add(
                    kind,
                    "%s. Widening the column rewrites %s, and locks it meanwhile; widen the columns that refer to it too"
                            .formatted(message, sequence.table()),
                    steps.sqlIn(
                            database,
                            "ALTER TABLE %s ALTER %s TYPE bigint; %s"
                                    .formatted(sequence.table(), sequence.column(), widen)));
        }
    }

    private void unidentified(DatabaseContents database) {
        findings.add(
                Kind.NO_REPLICA_IDENTITY,
                "%s refuses UPDATE or DELETE of %s (database %s): published, without a primary key or another replica identity"
                        .formatted(steps.server().name(), some(database.unidentified()), database.database()),
                steps.sqlIn(
                        database.database(),
                        "ALTER TABLE %s REPLICA IDENTITY FULL"
                                .formatted(database.unidentified().getFirst())));
    }
}
