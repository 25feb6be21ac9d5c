package muster.applications.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import muster.applications.error.ApplicationError;
import muster.engine.command.ForeignText;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import org.jspecify.annotations.Nullable;

/** The API of a Kubernetes cluster, through whichever of its servers answers. Thread-safe. */
public interface ClusterApi {

    /** A response with any status.  */
    record Response(int status, JsonNode body) {
        public boolean ok() {
            return status / 100 == 2;
        }

        public String message() {
            return ForeignText.line(body.path("message").asText("no message"));
        }

        /** Returns the error for a status that the caller cannot go on with. */
        public ClusterException failure(String request) {
            return new ClusterException(ApplicationError.API_REQUEST_FAILED.with(request, status, message()));
        }
    }

    /**
     * Sends a request, which must be safe to repeat.
     *
     * @param json the body; null if there is none
     * @param deadline for each server
     * @throws ClusterException if no server answers
     */
    Response send(String method, String path, @Nullable String json, Duration deadline) throws InterruptedException;

    /** Returns the command that applies a folder of Muster's manifests, to grant a missing permission. */
    Suggestion grant(String manifests);
}
