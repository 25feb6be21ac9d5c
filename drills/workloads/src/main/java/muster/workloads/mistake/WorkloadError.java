package muster.workloads.mistake;

import muster.engine.error.ErrorTemplate;

/** The errors of the workloads. */
public enum WorkloadError implements ErrorTemplate {
    NO_PREPARED_TRANSACTIONS(
            "max_prepared_transactions is 0 on {member}, and a change needs a restart. A new lab has the setting: muster lab down"),
    OUTBOX_NOT_DELIVERED("the saga could not deliver transfer {transfer} from its outbox"),
    TWO_PRIMARIES_NEEDED(
            "the workload {workload} needs two primaries, but there are {count}: put its steps within the fault second-primary");

    private final String text;

    WorkloadError(String text) {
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
