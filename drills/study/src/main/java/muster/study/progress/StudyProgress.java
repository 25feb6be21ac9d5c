package muster.study.progress;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import muster.study.history.PastRun;
import muster.study.history.RunHistory;

/**
 * The progress in the study plan. {@code muster progress -o json} prints this record.
 *
 * @param schema {@link #SCHEMA}
 * @param done the number of complete items
 * @param items all items, in the plan's order
 */
public record StudyProgress(String schema, long done, List<Item> items) {

    /** The name and version of this record's format. */
    public static final String SCHEMA = "muster.progress/1";

    private static final int LAST_DECIDED_EXIT = 1;

    public StudyProgress {
        items = List.copyOf(items);
    }

    /**
     * One item of the plan.
     *
     * @param id its name for {@code --tick}
     * @param title what to do
     * @param needed the number of runs or pages that complete it
     * @param evidence the runs or pages that count, with the date of a run
     * @param byHand true if a person ticked it
     * @param command the command that serves it
     */
    public record Item(String id, String title, int needed, List<String> evidence, boolean byHand, String command) {

        /** True if the evidence suffices, or if a person ticked the item. */
        public boolean done() {
            return byHand || evidence.size() >= needed;
        }
    }

    /**
     * Compares the plan with the evidence.
     *
     * @param history all runs; those that failed or are undecided do not count
     * @param pages the pages that a person has written
     * @param ticked the ids of the items that a person ticked
     */
    public static StudyProgress of(RunHistory history, StudyPages pages, List<String> ticked) {
        List<Item> items = Arrays.stream(StudyItem.values())
                .map(item -> new Item(
                        item.id(),
                        item.title(),
                        item.needed(),
                        evidence(item, history, pages),
                        ticked.contains(item.id()),
                        item.command()))
                .toList();
        return new StudyProgress(SCHEMA, items.stream().filter(Item::done).count(), items);
    }

    private static List<String> evidence(StudyItem item, RunHistory history, StudyPages pages) {
        return switch (item) {
            case RUNBOOKS -> pages.runbooks();
            case DECISION -> pages.decisions();
            case LOG -> pages.logs();
            case KILL_MEMBER,
                    LOSE_QUORUM,
                    REPLACE_MEMBER,
                    PARTITION,
                    FILL_DISK,
                    MAINTENANCE,
                    FAILOVER,
                    SPLIT_BRAIN,
                    DURABILITY,
                    REBUILD_STANDBY ->
                history.drills().stream()
                        .flatMap(drill -> drill.runs().stream())
                        .filter(run -> item.drills().contains(run.drill())
                                && run.exit() <= LAST_DECIDED_EXIT
                                && run.excluded() == null)
                        .map(StudyProgress::describe)
                        .distinct()
                        .toList();
        };
    }

    private static String describe(PastRun run) {
        return "%s, %s".formatted(run.drill(), LocalDate.ofInstant(run.started(), ZoneOffset.UTC));
    }
}
