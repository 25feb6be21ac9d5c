package muster.pages.history;

import java.util.List;
import java.util.stream.Stream;
import muster.engine.check.Quantities;
import muster.pages.history.LinkedTable.Entry;

/**
 * The section about the error budget.
 *
 * @param text the definition of the budget
 * @param table the use by each drill, and by all drills of a site
 */
record BudgetSection(String text, LinkedTable table) {

    static BudgetSection of(BudgetReport report) {
        LinkedTable.Builder table =
                new LinkedTable.Builder("Error budget", "Drill", "Site", "Runs", "Write outages", "Spent");
        Stream.concat(report.drills().stream(), report.sites().stream())
                .forEach(spending -> table.row(List.of(
                        Entry.text(spending.drill().isEmpty() ? "all drills" : spending.drill()),
                        Entry.text(spending.site()),
                        Entry.text(Quantities.grouped(spending.runs()))
                                .withNote(
                                        spending.unmeasured() == 0
                                                ? ""
                                                : "%d not measured".formatted(spending.unmeasured())),
                        Entry.styled(outages(spending), "value"),
                        Entry.styled(spending.text(), "value"))));
        return new BudgetSection(
                "An objective of %s. A run spends its write outage, the longest time without an acknowledged write as its client measured it, divided by that time. If writes stopped more than once in a run, only the longest outage counts. The window begins on %s UTC."
                        .formatted(report.budget().text(), HistoryView.time(report.from())),
                table.build());
    }

    private static String outages(BudgetUse spending) {
        return spending.mostNanos() == null
                ? "more than " + Quantities.length(spending.leastNanos())
                : Quantities.between(spending.leastNanos(), spending.mostNanos());
    }
}
