package muster.kubernetes.pods;

import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.kubernetes.error.KubernetesError;

/**
 * The name of a StatefulSet.
 *
 * @param namespace its namespace
 * @param name its name in that namespace
 */
public record PodSet(String namespace, String name) {

    /** The StatefulSet in {@code k8s-manifests/postgres}. */
    public static final PodSet USUAL = new PodSet("muster-postgres", "postgres");

    private static final String WORD = "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?";

    /**
     * Parses {@code NAMESPACE/NAME}.
     *
     * @throws UserException if the text does not have this form
     */
    public static PodSet of(String text) {
        String[] parts = text.split("/", -1);
        if (parts.length != 2 || !parts[0].matches(WORD) || !parts[1].matches(WORD)) {
            throw UserException.usage(
                    KubernetesError.INVALID_STATEFULSET.with(text), Suggestion.of("--statefulset %s", USUAL));
        }
        return new PodSet(parts[0], parts[1]);
    }

    /** Returns {@code NAMESPACE/NAME}. */
    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
