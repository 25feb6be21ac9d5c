package muster.postgres.status;

import java.util.List;
import java.util.Optional;
import muster.engine.command.Suggestion;
import muster.postgres.status.PostgresFinding.Kind;

/**
 * Finds a primary that runs out of transaction IDs or multixact IDs, and what keeps vacuum from preventing it.
 *
 * @param steps the steps on the primary
 * @param findings receives the problems
 */
record VacuumDiagnosis(ServerSteps steps, FindingList findings) {

    /** Since version 14, PostgreSQL assigns no more IDs three million before 2^31. */
    private static final long LAST_AGE = Integer.MAX_VALUE - 3_000_000L;

    /** The default of {@code vacuum_failsafe_age}, from which on PostgreSQL itself treats the age as an emergency. */
    private static final long FAILSAFE_AGE = 1_600_000_000L;

    /** A transaction manager ends a prepared transaction within moments. */
    private static final double PREPARED_SECONDS = 10;

    private static final double OPEN_SECONDS = 3600;

    private static final int MOST_DATABASES = 5;

    void check() {
        ServerRisks risks = steps.server().risks();
        List<DatabaseAge> old = risks.ages().stream()
                .filter(each -> each.age() > Math.min(FAILSAFE_AGE, 2 * each.freezeAge()))
                .toList();
        if (!old.isEmpty()) {
            wraparound(old, risks.holders());
        } else if (risks.waits().isEmpty()) {
            risks.holders().stream()
                    .filter(VacuumDiagnosis::forgotten)
                    .findFirst()
                    .ifPresent(this::oldTransaction);
        }
    }

    private void wraparound(List<DatabaseAge> old, List<HorizonHolder> holders) {
        String server = steps.server().name();
        DatabaseAge oldest = old.getFirst();
        String ids = oldest.multixact() ? "multixact ID" : "transaction ID";
        if (oldest.age() >= LAST_AGE) {
            findings.add(
                    Kind.WRITES_REFUSED,
                    "%s refuses %s now: it has used up its %ss"
                            .formatted(server, oldest.multixact() ? "writes that share a row lock" : "writes", ids));
        }
        Kind kind = oldest.age() > FAILSAFE_AGE ? Kind.WRAPAROUND : Kind.NEAR_LIMIT;
        // Any transaction that was open when the multixacts were used up keeps them.
        Optional<HorizonHolder> holder = holders.stream()
                .filter(each -> oldest.multixact()
                        ? forgotten(each)
                        : each.age() > Math.min(oldest.freezeAge(), oldest.age() / 2))
                .findFirst();
        holder.ifPresent(each -> findings.add(
                kind,
                "at %s, %s %s: it needs a transaction ID of age %d"
                        .formatted(
                                server,
                                each.describe(),
                                oldest.multixact() ? "may hold vacuum back" : "holds vacuum back",
                                each.age()),
                steps.release(each)));
        List<Suggestion> vacuums = old.stream()
                .filter(DatabaseAge::connectable)
                .map(DatabaseAge::database)
                .distinct()
                .limit(MOST_DATABASES)
                .map(database -> steps.sqlIn(database, "VACUUM"))
                .toList();
        findings.add(
                kind,
                "%s: the database %s has a %s age of %d, and writes stop at %d; %s"
                        .formatted(
                                server,
                                oldest.database(),
                                ids,
                                oldest.age(),
                                LAST_AGE,
                                vacuums.isEmpty()
                                        ? "only autovacuum can reach it, so watch that"
                                        : (holder.isPresent() ? "once nothing holds it back, " : "")
                                                + "VACUUM, without FULL or FREEZE"),
                vacuums.stream()
                        .reduce((first, second) -> Suggestion.of("%s && %s", first, second))
                        .orElseGet(() -> steps.sql("SELECT * FROM pg_stat_progress_vacuum")));
    }

    private static boolean forgotten(HorizonHolder holder) {
        return switch (holder.type()) {
            case PREPARED -> holder.seconds() > PREPARED_SECONDS;
            case SESSION -> holder.idleWithLock() || holder.seconds() > OPEN_SECONDS;
            case SLOT, RECEIVER -> false;
        };
    }

    private void oldTransaction(HorizonHolder holder) {
        findings.add(
                Kind.OLD_TRANSACTION,
                "at %s, %s has been open for %.0f s: %s"
                        .formatted(
                                steps.server().name(),
                                holder.describe(),
                                holder.seconds(),
                                holder.idleWithLock()
                                        ? "it is idle, and has locked a table against writes"
                                        : "it keeps its locks, and can hold vacuum back"),
                steps.release(holder));
    }
}
