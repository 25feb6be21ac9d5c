package muster.study.comparison;

import muster.engine.drill.Observation;

/**
 * A run that the comparison lacks.
 *
 * @param drill the name of a drill, or of an {@link Observation}
 * @param store the store that it measures
 */
public record NeededRun(String drill, String store) {

    /** Returns the command that makes this run alone. */
    public String command() {
        return Observation.named(drill)
                .map(observation -> observation.command(store))
                .orElse("muster run " + drill);
    }
}
