package muster.catalog.yaml;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects the problems in one file. Not thread-safe. */
public final class YamlProblems {

    private final List<YamlProblem> found = new ArrayList<>();

    /** Adds a problem. */
    public void add(YamlPosition position, String text) {
        found.add(new YamlProblem(position, text));
    }

    /** Returns the number of problems. */
    public int count() {
        return found.size();
    }

    /** Returns all problems, in the order of their positions. */
    public List<YamlProblem> inOrder() {
        return found.stream()
                .sorted(Comparator.comparing(YamlProblem::position))
                .toList();
    }
}
