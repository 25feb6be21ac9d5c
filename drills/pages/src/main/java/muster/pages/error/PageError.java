package muster.pages.error;

import muster.engine.error.ErrorTemplate;

/** The errors of writing pages and decision records. The code of each follows from its name. */
public enum PageError implements ErrorTemplate {
    ALREADY_DECIDED("{file} has already decided this: {title}"),
    ONE_OPTION_MEASURED(
            "only one option is measured: {measured}. A decision also needs a run of another one, such as {other}"),
    PAGE_CONTAINS_SECRET("nothing was written: the page would still contain {secrets}"),
    RUN_UNDECIDED("{run} is undecided, so no decision can be based on it"),
    RUN_WITHOUT_DECISION("{drill} names no decision with options"),
    RUNS_OF_DIFFERENT_DECISIONS("these runs do not measure the options of one decision: {drills}"),
    RUNS_OF_TWO_SITES("these runs are about two sites: {sites}"),
    UNKNOWN_OPTION("no measured option is called \"{option}\". Measured: {options}"),
    UNKNOWN_RECORD("there is no record {number} in {folder}");

    private final String text;

    PageError(String text) {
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
