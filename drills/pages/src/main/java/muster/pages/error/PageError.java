package muster.pages.error;

import muster.engine.error.ErrorTemplate;

/** The errors of writing pages and decision records. The code of each follows from its name. */
public enum PageError implements ErrorTemplate {
    ALREADY_DECIDED("{file} has already decided this: {title}"),
    FOREIGN_PAGE("{file} was not written: it exists, and is not a runbook page of Muster"),
    ONE_OPTION_MEASURED(
            "only one option is measured: {measured}. A decision also needs a run of another one, such as {other}"),
    PAGE_CONTAINS_SECRET("nothing was written: the page would still contain {secrets}"),
    PAGE_NOT_UTF8("{file}:{line}: this is not UTF-8, so the page was not written"),
    PAGE_TOO_LARGE("{file} is larger than {megabytes} MB, which no page is"),
    REPORT_UNREADABLE("{file}: {reason}"),
    RUN_UNDECIDED("{run} is undecided, so no decision can be based on it"),
    RUN_WITHOUT_DECISION("{drill} names no decision with options"),
    RUNS_OF_DIFFERENT_DECISIONS("these runs do not measure the options of one decision: {drills}"),
    RUNS_OF_TWO_SITES("these runs are about two sites: {sites}"),
    STRAY_MARKER("{file}:{line}: this marker has no partner, or is one too many, so the page was not written"),
    UNKNOWN_OPTION("no option is called \"{option}\". Options: {options}"),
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
