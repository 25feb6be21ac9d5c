package muster.nodes.ring;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import muster.checker.verdict.VerdictKind;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.command.ForeignText;
import muster.engine.error.UserException;
import muster.engine.report.Findings;
import muster.engine.report.RingResult;
import muster.nodes.program.NodeError;
import muster.nodes.program.NodeProgram;

/**
 * Asks a ring for the owners of the same keys with all nodes, without some, and with one more.
 *
 * @param nodes the number of nodes at first
 * @param failing how many of them fail
 */
public record RingTrial(int nodes, int failing) {
    static final int KEYS = 5_000;

    private static final int MOST_NODES = 100;

    /** With three or more nodes, one with this share of the keys is no bad luck. */
    private static final double NOT_SPREAD = 0.9;

    /** Answers as a new process of a ring does. */
    interface Owners {
        /** Returns the owner of each key in the order of {@link RingTrial#key}. */
        List<String> of(String asked, List<String> members) throws IOException, InterruptedException;
    }

    /** The members at one time, and the owner of each key. */
    private record Assignment(List<String> members, List<String> owners) {
        Map<String, Integer> count(IntPredicate keys) {
            Map<String, Integer> counts = new LinkedHashMap<>();
            members.forEach(member -> counts.put(member, 0));
            IntStream.range(0, KEYS)
                    .filter(keys)
                    .forEach(key -> counts.computeIfPresent(owners.get(key), (_, count) -> count + 1));
            return counts;
        }
    }

    /** @throws UserException if the numbers make no trial */
    public RingTrial {
        if (nodes > MOST_NODES || failing < 1 || failing >= nodes) {
            throw UserException.usage(
                    NodeError.INVALID_RING_SIZE.with(nodes, failing, MOST_NODES),
                    "give numbers such as --nodes 5 --fail 1");
        }
    }

    static String key(int number) {
        return "key-" + number;
    }

    /** Runs the trial, and throws a {@link UserException} if the program breaks the protocol. */
    public RingResult run(NodeProgram program) throws IOException, InterruptedException {
        return run(program.label(), (asked, members) -> {
            try (RingProcess process = new RingProcess(program, asked)) {
                process.init(members);
                List<String> owners = new ArrayList<>();
                for (int key = 0; key < KEYS; key++) {
                    owners.add(process.owner(key(key)));
                }
                return owners;
            }
        });
    }

    RingResult run(String program, Owners ring) throws IOException, InterruptedException {
        List<String> all =
                IntStream.range(0, nodes).mapToObj(number -> "n" + number).toList();
        Assignment first = new Assignment(all, ring.of(all.getFirst(), all));
        List<String> again = ring.of(all.getLast(), all);
        Map<String, Integer> load = first.count(_ -> true);
        // Those with keys fail first. The last node does not: a ring that numbers its nodes by their place in the list
        // would hide behind that.
        List<String> gone = all.subList(0, nodes - 1).stream()
                .sorted(Comparator.comparing(node -> load.getOrDefault(node, 0) == 0))
                .limit(failing)
                .toList();
        List<String> left = all.stream().filter(node -> !gone.contains(node)).toList();
        List<String> more = Stream.concat(all.stream(), Stream.of("n" + nodes)).toList();
        Assignment failed = new Assignment(left, ring.of(left.getFirst(), left));
        Assignment joined = new Assignment(more, ring.of(more.getFirst(), more));
        List<RingResult.Change> changes = List.of(
                change(
                        (failing > 3 ? failing + " nodes" : String.join(", ", gone))
                                + (failing == 1 ? " fails" : " fail"),
                        first,
                        failed,
                        KEYS * failing / nodes),
                change(more.getLast() + " joins", first, joined, KEYS / more.size()));
        List<Findings.CheckResult> verdicts = List.of(
                result("owner-is-member", "only nodes of node_ids", members(List.of(first, failed, joined))),
                result("nodes-agree", "the same owner from each process", agreement(first, again)),
                result(
                        "survivors-keep",
                        "no key moves between two that stay",
                        stability(changes, first, List.of(failed, joined))),
                result("keys-spread", "no node has nearly all keys", spread(load, changes.getLast())));
        VerdictKind kind = VerdictKind.worst(
                verdicts.stream().map(Findings.CheckResult::verdict).toList());
        Findings.CheckResult worst = verdicts.stream()
                .filter(each -> kind != VerdictKind.HOLDS && each.verdict() == kind)
                .findFirst()
                .orElse(verdicts.get(2));
        return new RingResult(program, Instant.now(), kind.exit(), worst.why(), KEYS, load, changes, verdicts);
    }

    private static RingResult.Change change(String title, Assignment before, Assignment after, int ideal) {
        IntPredicate moved =
                key -> !before.owners().get(key).equals(after.owners().get(key));
        return new RingResult.Change(
                title,
                (int) IntStream.range(0, KEYS).filter(moved).count(),
                ideal,
                (int) needless(before, after).count(),
                after.count(_ -> true),
                after.count(moved));
    }

    private static IntStream needless(Assignment before, Assignment after) {
        return IntStream.range(0, KEYS)
                .filter(key -> !before.owners().get(key).equals(after.owners().get(key))
                        && after.members().contains(before.owners().get(key))
                        && before.members().contains(after.owners().get(key)));
    }

    private static Verdict members(List<Assignment> assignments) {
        for (Assignment each : assignments) {
            for (int key = 0; key < KEYS; key++) {
                String owner = each.owners().get(key);
                if (!each.members().contains(owner)) {
                    return new Verdict.Broken(
                            "an unknown owner",
                            "The owner of %s is \"%s\", which is not in node_ids. Put one of those names into the field \"node\" of owner_ok."
                                    .formatted(
                                            key(key),
                                            ForeignText.line(owner.substring(0, Math.min(40, owner.length())))),
                            List.of());
                }
            }
        }
        return new Verdict.Holds(
                Quantities.count((long) KEYS * assignments.size(), "answer"), "Each owner is a member.");
    }

    private static Verdict agreement(Assignment first, List<String> again) {
        long differing = IntStream.range(0, KEYS)
                .filter(key -> !first.owners().get(key).equals(again.get(key)))
                .count();
        return differing == 0
                ? new Verdict.Holds("2 processes", "Two processes named the same owners.")
                : new Verdict.Broken(
                        Quantities.count(differing, "key"),
                        "Two processes with the same node_ids name different owners. Use a hash without a random seed, and sort the points.",
                        List.of());
    }

    private static Verdict stability(List<RingResult.Change> changes, Assignment first, List<Assignment> later) {
        for (int index = 0; index < changes.size(); index++) {
            RingResult.Change change = changes.get(index);
            Assignment after = later.get(index);
            if (change.needless() > 0) {
                return new Verdict.Broken(
                        Quantities.count(change.needless(), "key") + " moved",
                        "When %s, %s of all keys move between nodes that stay, as with hash mod N. A node's points must depend on its name alone, not on the number of nodes or its place in the list."
                                .formatted(change.title(), percent(change.needless())),
                        needless(first, after)
                                .limit(3)
                                .mapToObj(key -> "%s moves from %s to %s"
                                        .formatted(
                                                key(key),
                                                first.owners().get(key),
                                                after.owners().get(key)))
                                .toList());
            }
        }
        RingResult.Change failure = changes.getFirst();
        return failure.moved() == 0
                ? new Verdict.Undecided(
                        "no key moved",
                        "The nodes that failed had no keys, so nothing was tested. Give each node more points.")
                : new Verdict.Holds(
                        "0 keys moved",
                        "When %s, %s of the keys move (ideal: %s), and none between nodes that stay."
                                .formatted(failure.title(), percent(failure.moved()), percent(failure.ideal())));
    }

    private Verdict spread(Map<String, Integer> load, RingResult.Change join) {
        Map.Entry<String, Integer> largest = Collections.max(load.entrySet(), Map.Entry.comparingByValue());
        String measured = "largest load %s, %s times the mean"
                .formatted(
                        percent(largest.getValue()),
                        String.format(Locale.ROOT, "%.2f", (double) largest.getValue() * nodes / KEYS));
        if (largest.getValue() >= KEYS * (nodes > 2 ? NOT_SPREAD : 1)) {
            return new Verdict.Broken(
                    measured,
                    "%s owns %s of the keys. Use a hash that spreads similar names far apart, and give each node more points."
                            .formatted(largest.getKey(), percent(largest.getValue())),
                    List.of());
        }
        return join.moved() == 0
                ? new Verdict.Undecided(measured, "The node that joined got no key. Give each node more points.")
                : new Verdict.Holds(measured, "%s has the most keys.".formatted(largest.getKey()));
    }

    private static String percent(int keys) {
        return String.format(Locale.ROOT, "%.1f%%", 100.0 * keys / KEYS);
    }

    private static Findings.CheckResult result(String check, String allows, Verdict verdict) {
        return Findings.CheckResult.of(check, verdict, allows, false, null);
    }
}
