package muster.applications.error;

import muster.engine.error.ErrorTemplate;

/** The errors of probes and predictions. The code follows from the name. */
public enum ApplicationError implements ErrorTemplate {
    API_REQUEST_FAILED("{request}: the API server answers HTTP {status}: {reason}"),
    EVICTION_FORBIDDEN("these credentials may not remove the pod {pod}"),
    INVALID_PROBE("the probe {probe}: {problem}"),
    LIST_FORBIDDEN("these credentials may not list {resource}"),
    NO_APPLICATION_CHOSEN("{drill} needs an application, and no probe leads to one"),
    NO_READY_POD("{application} has no ready pod{place}"),
    POD_WITHOUT_OWNER("nothing would replace {pods}: no controller owns it"),
    PROBE_VARIABLE_MISSING("the probe {probe} needs the environment variable {variable}"),
    RUNS_ON_TARGET("Muster runs on {node}, which {fault} takes away"),
    UNKNOWN_APPLICATION("the cluster has no application {application}{hint}"),
    UNKNOWN_NODE("the cluster has no node {node}; {hint}");

    private final String text;

    ApplicationError(String text) {
        this.text = text;
    }

    @Override
    public String code() {
        return ErrorTemplate.codeOf(name());
    }

    @Override
    public String text() {
        return text;
    }
}
