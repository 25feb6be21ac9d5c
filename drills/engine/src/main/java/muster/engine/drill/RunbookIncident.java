package muster.engine.drill;

/**
 * How the person on call finds a runbook.
 *
 * @param sharedPage the name of the page that several drills share; empty if the page is the drill's own
 * @param title the incident in the words of people on call; empty for the drill's title
 * @param notice the symptom for the index, in one line; empty for the first sentence about the pager
 */
public record RunbookIncident(String sharedPage, String title, String notice) {

    /** A drill's own page, with the drill's title. */
    public static final RunbookIncident NONE = new RunbookIncident("", "", "");
}
