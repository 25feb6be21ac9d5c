package muster.postgres.status;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import muster.engine.command.Advice;
import muster.engine.command.Suggestion;

/** Collects the findings of a diagnosis. */
final class FindingList {

    private final List<PostgresFinding> all = new ArrayList<>();

    void add(PostgresFinding.Kind kind, String message) {
        all.add(new PostgresFinding(kind, message));
    }

    void add(PostgresFinding.Kind kind, String message, Suggestion next) {
        add(kind, message, Advice.of(next));
    }

    void add(PostgresFinding.Kind kind, String message, Advice advice) {
        if (kind.severity() == PostgresFinding.Severity.NOTE) {
            throw new IllegalArgumentException("a note has no step: " + kind);
        }
        all.add(new PostgresFinding(kind, message, advice));
    }

    /** Returns the findings, the most severe first. */
    List<PostgresFinding> sorted() {
        return all.stream()
                .distinct()
                .sorted(Comparator.comparing(PostgresFinding::kind))
                .toList();
    }
}
