package muster.study.progress;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import muster.engine.command.Suggestion;
import muster.study.exam.Drawings;
import muster.study.exam.Essays;
import muster.study.exam.Exercise;
import org.jspecify.annotations.Nullable;

/**
 * The progress in the study plan. {@code muster progress -o json} prints this record.
 *
 * @param schema {@link #SCHEMA}
 * @param done the number of complete items of the plan
 * @param total the number of items of the plan
 * @param items the items of the plan in its order, then the further drills, which neither number counts
 */
public record StudyProgress(String schema, long done, long total, List<Item> items) {

    /** The name and version of this record's format. */
    public static final String SCHEMA = "muster.progress/1";

    /** The pages for an etcd member that is down. Earlier versions wrote one for each drill. */
    private static final List<String> MEMBER_DOWN_PAGES =
            List.of("etcd-member-down", "k3s-server-down", "etcd-follower-kill", "etcd-leader-kill", "k3s-server-kill");

    // A page counts with this many words of the person's own. Muster does not judge them.
    private static final int CONCLUSION_WORDS = 100;
    private static final int REASON_WORDS = 30;
    private static final int NOTE_WORDS = 20;

    public StudyProgress {
        items = List.copyOf(items);
    }

    /**
     * One item of the plan.
     *
     * @param id its name for {@code --tick}
     * @param part where it stands in the plan
     * @param title what to do
     * @param needed the number of runs, results or pages that complete it
     * @param evidence those that count, the oldest first
     * @param byHand true if a person ticked it
     * @param missing what it lacks besides the command; null if the command is all
     * @param command the command that serves it next
     * @param pages the pages that are meant for it, also those that are too short, with the person's own words in each
     */
    public record Item(
            String id,
            StudyItem.Part part,
            String title,
            int needed,
            List<String> evidence,
            boolean byHand,
            @Nullable String missing,
            String command,
            List<StudyPages.Written> pages) {
        /** True if the evidence suffices, or if a person ticked the item. */
        public boolean done() {
            return byHand || evidence.size() >= needed;
        }
    }

    /** What counts for an item, and how to go on. */
    private record Found(
            List<String> evidence, @Nullable String missing, String command, List<StudyPages.Written> pages) {
        Found(List<String> evidence, @Nullable String missing, String command) {
            this(evidence, missing, command, List.of());
        }
    }

    /** One of the things that an item needs. */
    private record Piece(Optional<String> evidence, String command) {}

    /**
     * Compares the plan with the evidence.
     *
     * @param ticked the ids of the items that a person ticked
     * @param folder the folder into which the suggested commands write runbooks, as it is typed in a shell
     */
    public static StudyProgress of(StudyEvidence evidence, List<String> ticked, Suggestion folder) {
        List<Item> items = new ArrayList<>();
        for (StudyItem item : StudyItem.values()) {
            Found found = find(item, evidence, folder);
            boolean byHand = ticked.contains(item.id());
            items.add(new Item(
                    item.id(),
                    item.part(),
                    item.title(),
                    item.needed(),
                    found.evidence(),
                    byHand,
                    byHand || found.evidence().size() >= item.needed() ? null : found.missing(),
                    found.command(),
                    found.pages()));
        }
        ticked.stream()
                .filter(id -> Arrays.stream(StudyItem.values())
                        .noneMatch(item -> item.id().equals(id)))
                .forEach(id -> items.add(new Item(
                        id, StudyItem.Part.FURTHER, id, 1, List.of(), true, null, "muster progress", List.of())));
        List<Item> plan = items.stream()
                .filter(item -> item.part() != StudyItem.Part.FURTHER)
                .toList();
        return new StudyProgress(SCHEMA, plan.stream().filter(Item::done).count(), plan.size(), items);
    }

    private static Found find(StudyItem item, StudyEvidence evidence, Suggestion folder) {
        StudyPages pages = evidence.pages();
        return switch (item) {
            case RAFT_ELECTION ->
                ownProgram(item, evidence.passedByOwnProgram("node-election"), "muster run node-election");
            case HASH_RING -> ownProgram(item, evidence.passedRings(), "muster node ring");
            case LAMPORT_CLOCK -> ownProgram(item, evidence.passedByOwnProgram("node-clock"), "muster run node-clock");
            case TABLES -> passed(item, evidence, Drawings.TABLES);
            case JEPSEN ->
                new Found(
                        List.of(),
                        offer(evidence, "To repeat the analysis of PostgreSQL", StudyItem.LIST_APPEND) + "; "
                                + offer(evidence, "to repeat the finding on etcd 3.4.3", StudyItem.FENCING),
                        item.command());
            case EXACTLY_ONCE ->
                new Found(
                        passed(item, evidence, Essays.EXACTLY_ONCE).evidence(),
                        offer(evidence, "For evidence", StudyItem.IDEMPOTENCY),
                        item.command());
            case CAP_IN_DEPTH -> passed(item, evidence, Drawings.CAP_IN_DEPTH);
            case COMPARISON ->
                written(
                        pages.comparisons(),
                        CONCLUSION_WORDS,
                        "Write a conclusion of %d words into the page of:".formatted(CONCLUSION_WORDS),
                        item.command());
            case RUNBOOKS ->
                all(
                        runbook(pages, List.of("postgres-failover"), "postgres-failover", folder),
                        runbook(pages, MEMBER_DOWN_PAGES, "etcd-leader-kill", folder));
            case DECISION ->
                written(
                        pages.decisions(),
                        REASON_WORDS,
                        "Give your reason in %d words, and set \"status: accepted\", in the page of:"
                                .formatted(REASON_WORDS),
                        item.command());
            case LOG ->
                written(
                        pages.logs(),
                        NOTE_WORDS,
                        "Write %d words into each page of:".formatted(NOTE_WORDS),
                        item.command());
            case EXIT_TEST ->
                all(
                        new Piece(evidence.build(), item.command()),
                        new Piece(evidence.passed("articulate", List.of(Essays.BILLING)), "muster exam articulate"),
                        new Piece(evidence.passed("whiteboard", Drawings.EXIT_TEST), "muster exam whiteboard"));
            case PATTERNS -> patterns(item, pages);
            default -> new Found(evidence.runsOf(item.drills()), null, item.command());
        };
    }

    /** Names the newest run that supports an item without completing it, or the command that makes one. */
    private static String offer(StudyEvidence evidence, String purpose, StudyItem drill) {
        List<String> runs = evidence.runsOf(drill.drills());
        return runs.isEmpty() ? "%s: %s".formatted(purpose, drill.command()) : "Your evidence: " + runs.getLast();
    }

    private static Found ownProgram(StudyItem item, List<String> passed, String command) {
        return new Found(
                passed, "Pass \"%s\" with your own --program. To begin one:".formatted(command), item.command());
    }

    private static Found passed(StudyItem item, StudyEvidence evidence, Exercise exercise) {
        return all(new Piece(evidence.passed(exercise.id(), List.of(exercise)), item.command()));
    }

    private static Piece runbook(StudyPages pages, List<String> names, String drill, Suggestion folder) {
        return new Piece(
                names.stream()
                        .flatMap(name -> Optional.ofNullable(pages.runbooks().get(name)).stream())
                        .findFirst(),
                Suggestion.of("muster runbook %s --out %s", drill, folder).text());
    }

    private static Found all(Piece... pieces) {
        return new Found(
                Arrays.stream(pieces)
                        .flatMap(piece -> piece.evidence().stream())
                        .toList(),
                null,
                Arrays.stream(pieces)
                        .filter(piece -> piece.evidence().isEmpty())
                        .findFirst()
                        .orElse(pieces[0])
                        .command());
    }

    private static Found patterns(StudyItem item, StudyPages pages) {
        List<String> open = StudyPattern.ids().stream()
                .filter(pattern -> !longEnough(pages.patterns(), NOTE_WORDS).contains(pattern))
                .toList();
        return written(
                pages.patterns(),
                NOTE_WORDS,
                open.stream()
                        .collect(Collectors.joining(
                                ", ",
                                "One file NAME.md of %d words in your notes for each of: ".formatted(NOTE_WORDS),
                                "")),
                open.isEmpty() ? item.command() : "muster drills --teaches " + open.getFirst());
    }

    private static Found written(List<StudyPages.Written> pages, int words, String missing, String command) {
        return new Found(longEnough(pages, words), missing, command, pages);
    }

    private static List<String> longEnough(List<StudyPages.Written> pages, int words) {
        return pages.stream()
                .filter(page -> page.words() >= words)
                .map(StudyPages.Written::name)
                .toList();
    }
}
