package muster.engine.application;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a run records about the applications. */
public sealed interface ApplicationEvent {

    /** One word for its kind. */
    default String label() {
        return "probe";
    }

    /** Describes it, one line for each fact. */
    List<String> lines();

    /** True if it is bad news. */
    default boolean problem() {
        return false;
    }

    /** A probe starts. Its URL has no secrets. The probes' files are numbered in the order of these events. */
    @JsonTypeName("probe-started")
    record ProbeStarted(String probe, String url) implements ApplicationEvent {
        @Override
        public List<String> lines() {
            return List.of("%s calls %s".formatted(probe, url));
        }
    }

    /**
     * A probe began to fail, or has answered for a while. The report takes its times from the calls, and not from this.
     *
     * @param failure what it saw; null if it answers again
     */
    @JsonTypeName("probe-changed")
    record ProbeChanged(String probe, @Nullable String failure) implements ApplicationEvent {
        @Override
        public List<String> lines() {
            return List.of(probe + (failure == null ? " answers again" : " fails: " + failure));
        }

        @Override
        public boolean problem() {
            return failure != null;
        }
    }

    /** The prediction for the fault that is injected next. */
    @JsonTypeName("predicted")
    record ImpactPredicted(List<ProbePrediction> probes) implements ApplicationEvent {
        @Override
        public String label() {
            return "predicted";
        }

        @Override
        public List<String> lines() {
            return probes.stream().map(ProbePrediction::describe).toList();
        }
    }

    /**
     * The state of a drain just before its node is uncordoned.
     *
     * @param pods how many pods had to leave
     * @param remaining those that are still there, each with the reason
     */
    @JsonTypeName("drain-ended")
    record DrainEnded(String node, int pods, List<String> remaining) implements ApplicationEvent {
        @Override
        public String label() {
            return "drain";
        }

        @Override
        public List<String> lines() {
            return problem() ? remaining : List.of("%d of %d pods have left %s".formatted(pods, pods, node));
        }

        @Override
        public boolean problem() {
            return !remaining.isEmpty();
        }
    }
}
