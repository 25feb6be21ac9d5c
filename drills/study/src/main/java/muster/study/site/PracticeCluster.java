package muster.study.site;

import java.time.Duration;
import java.util.List;
import muster.study.exam.Incident;

/** What a person is asked about during a practice, and how their answers are checked. */
public interface PracticeCluster {

    /** How long the person has from the incident on. */
    Duration LIMIT = Duration.ofMinutes(15);

    /** Returns every member that can be affected. */
    List<String> members();

    /** Returns every kind of incident to choose from. It must not depend on the incident. */
    List<Incident.Kind> kinds();

    /** Returns the hints in order, at least one; further requests get the last one again. */
    List<String> hints(Incident incident);

    /**
     * Returns what is not yet repaired; empty if the clusters are healthy.
     *
     * @throws InterruptedException if this thread is interrupted
     */
    List<String> affected() throws InterruptedException;
}
