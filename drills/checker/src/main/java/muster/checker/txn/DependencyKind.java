package muster.checker.txn;

import java.util.List;
import java.util.Locale;

/** Why one transaction comes before another. */
public enum DependencyKind {
    /** The second wrote a later version than the first. */
    WW,
    /** The second read what the first wrote. */
    WR,
    /** The first missed what the second wrote: an anti-dependency. */
    RW,
    /** The first ended before the second began. */
    REALTIME;

    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    long countIn(List<Dependency> cycle) {
        return cycle.stream().filter(dependency -> dependency.kind() == this).count();
    }
}
