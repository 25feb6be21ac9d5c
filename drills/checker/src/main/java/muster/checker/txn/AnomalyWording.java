package muster.checker.txn;

import static muster.checker.search.Violation.ABSENT;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import muster.checker.history.RecordedHistory;

/** Puts one instance of an anomaly into words. A transaction is named by the place of its invocation: T17. Use once. */
final class AnomalyWording {
    private final TransactionTable table;
    private final RecordedHistory history;
    private final AnomalyKind kind;
    private final Set<Integer> named = new TreeSet<>();
    private final List<Anomaly.CycleEdge> edges = new ArrayList<>();
    private final List<String> sentences = new ArrayList<>();

    AnomalyWording(TransactionTable table, AnomalyKind kind) {
        this.table = table;
        this.kind = kind;
        history = table.history();
    }

    Anomaly anomaly(int count) {
        return new Anomaly(kind, count, List.copyOf(named), List.copyOf(edges), List.copyOf(sentences));
    }

    void tellRead(int read, int other) {
        sentences.add(did(read)
                + switch (kind) {
                    case GARBAGE_READ -> ", but no transaction %s %s to that key.".formatted(wrote(), unwritten(read));
                    case DUPLICATE_ELEMENTS -> ", but %s appended %s only once.".formatted(owner(other), value(other));
                    case G1A -> ", but %s, which %s, failed.".formatted(owner(other), act(other));
                    case G1B ->
                        ", but %s %s and then %s in one transaction."
                                .formatted(owner(other), act(other), value(table.nextWrite(other)));
                    case FUTURE_READ -> ", and only then %s.".formatted(act(other));
                    case INCOMPATIBLE_ORDER ->
                        table.writes(other)
                                ? ", but %s %s before %s."
                                        .formatted(owner(other), act(other), value(table.nextWrite(other)))
                                : ", and %s %s. A list only grows at its end, but %s."
                                        .formatted(owner(other), act(other), fork(read, other));
                    case LOST_UPDATE ->
                        " and %s. %s read the same and %s. Both committed."
                                .formatted(act(table.nextWrite(read)), owner(other), act(table.nextWrite(other)));
                    case INTERNAL ->
                        ". Earlier it %s, and its own steps do not lead from there to this result."
                                .formatted(act(other));
                    default -> throw new IllegalArgumentException(kind + " is a cycle");
                });
    }

    void tellCycle(List<Dependency> found) {
        List<Dependency> cycle = shortened(found);
        Collections.rotate(cycle, -cycle.indexOf(Collections.min(cycle, Comparator.comparingInt(Dependency::from))));
        for (Dependency edge : cycle) {
            edges.add(new Anomaly.CycleEdge(
                    name(edge.from()),
                    name(edge.to()),
                    edge.kind().id(),
                    edge.kind() == DependencyKind.REALTIME ? null : key(edge.toStep())));
            sentences.add("%s comes before %s: %s.%s"
                    .formatted(name(edge.from()), name(edge.to()), reason(edge), proof(edge)));
        }
        sentences.add("So %s comes before itself: no order of these transactions explains them."
                .formatted(name(cycle.getFirst().from())));
    }

    /** Replaces each run of appends to one list by one edge, because the same read shows its order. */
    private List<Dependency> shortened(List<Dependency> found) {
        List<Dependency> cycle = new ArrayList<>();
        for (Dependency edge : found) {
            Dependency last = cycle.isEmpty() ? null : cycle.getLast();
            if (last != null
                    && isReadOrder(last)
                    && isReadOrder(edge)
                    && last.from() != edge.to()
                    && table.key(last.toStep()) == table.key(edge.fromStep())
                    && last.toStep() <= edge.fromStep()) {
                cycle.set(
                        cycle.size() - 1,
                        new Dependency(
                                DependencyKind.WW, last.from(), edge.to(), last.fromStep(), edge.toStep(), List.of()));
            } else {
                cycle.add(edge);
            }
        }
        return cycle;
    }

    private boolean isReadOrder(Dependency edge) {
        return table.lists()
                && edge.kind() == DependencyKind.WW
                && edge.otherwise().isEmpty();
    }

    private String reason(Dependency edge) {
        int from = edge.fromStep();
        int to = edge.toStep();
        return switch (edge.kind()) {
            case WW -> "%s, and %s %s after it".formatted(did(from), owner(to), act(to));
            case WR -> "%s, and %s %s".formatted(did(from), owner(to), act(to));
            case RW ->
                (table.lists() ? "%s, without the %3$s that %2$s appended" : "%s, which %s overwrote with %s")
                        .formatted(did(from), owner(to), value(to));
            case REALTIME -> "%s ended before %s began".formatted(name(edge.from()), name(edge.to()));
        };
    }

    /** Says how the order of two writes is known, if the edge rests on one. */
    private String proof(Dependency edge) {
        if (!edge.otherwise().isEmpty()) {
            List<Dependency> other = shortened(edge.otherwise());
            Optional<Dependency> time = other.stream()
                    .filter(each -> each.kind() == DependencyKind.REALTIME)
                    .findFirst();
            if (other.size() == 2 && time.isPresent() && DependencyKind.WW.countIn(other) == 1) {
                return " The writes have that order because %s.".formatted(reason(time.get()));
            }
            return " The other order of the two writes leads to a cycle too, through %s."
                    .formatted(other.stream().map(each -> name(each.from())).collect(Collectors.joining(", ")));
        }
        if (table.lists()) {
            return edge.kind() == DependencyKind.WW
                    ? " %s.".formatted(did(table.longestRead(table.key(edge.toStep()))))
                    : "";
        }
        boolean followsRead = edge.kind() == DependencyKind.WW
                || (edge.kind() == DependencyKind.RW && !table.isInitial(edge.fromStep()));
        return followsRead ? " %s had read %s first.".formatted(name(edge.to()), value(edge.fromStep())) : "";
    }

    private String fork(int read, int other) {
        int at = 0;
        while (table.element(read, at) == table.element(other, at)) {
            at++;
        }
        return "one has %s where the other has %s"
                .formatted(text(table.element(read, at)), text(table.element(other, at)));
    }

    private String unwritten(int read) {
        return table.lists()
                ? text(IntStream.range(0, table.length(read))
                        .map(index -> table.element(read, index))
                        .filter(element -> table.writer(table.key(read), element) == ABSENT)
                        .findFirst()
                        .orElseThrow())
                : value(read);
    }

    private String did(int step) {
        return "%s %s %s key %s".formatted(owner(step), act(step), table.writes(step) ? "to" : "from", key(step));
    }

    private String act(int step) {
        return (table.writes(step) ? wrote() : "read") + " " + value(step);
    }

    private String wrote() {
        return table.lists() ? "appended" : "wrote";
    }

    private String value(int step) {
        return table.lists() && !table.writes(step) && table.length(step) == 0 ? "[]" : text(table.value(step));
    }

    private String key(int step) {
        return text(table.keyCode(step));
    }

    private String text(int value) {
        return history.values().text(value);
    }

    private String owner(int step) {
        return name(table.owner(step));
    }

    private String name(int transaction) {
        named.add(transaction);
        return "T" + (history.sharedLines() ? history.start(transaction) + 1 : history.line(transaction));
    }
}
