package muster.telemetry.error;

import muster.engine.error.ErrorTemplate;

/** The errors of serving metrics and of evaluating alert rules. Where no code is given, it follows from the name. */
public enum TelemetryError implements ErrorTemplate {
    METRICS_DAMAGED("{file} cannot be imported: {reason}"),
    NO_FAULT_IN_RUN("no fault was injected in {run}"),
    NO_RULES("{file} has no rule groups"),
    NOT_PROMETHEUS("{server} does not answer like a Prometheus server: {reason}"),
    PORT_UNUSABLE("Prometheus cannot listen on port {port}: {reason}"),
    PROGRAM_MISSING("the rules cannot be evaluated: {reason}"),
    PROMETHEUS_ENDED("Prometheus has ended: {reason}"),
    PROMETHEUS_MISSING("the program {program} is not installed"),
    RULES_REFUSED("rules-unreadable", "{problem}; Prometheus would load no rule of this file"),
    RULES_UNREADABLE("{file} cannot be read: {reason}"),
    RULES_NOT_YAML("rules-unreadable", "{file}:{line}:{column}: {problem}");

    private final String code;
    private final String text;

    TelemetryError(String text) {
        this.code = ErrorTemplate.codeOf(name());
        this.text = text;
    }

    TelemetryError(String code, String text) {
        this.code = code;
        this.text = text;
    }

    @Override
    public String code() {
        return code;
    }

    @Override
    public String text() {
        return text;
    }
}
