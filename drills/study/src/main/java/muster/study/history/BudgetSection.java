package muster.study.history;

import java.util.List;
import java.util.stream.Stream;
import muster.engine.check.Quantities;
import muster.study.history.LinkedTable.Entry;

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
                .forEach(use -> table.row(List.of(
                        Entry.text(use.drill().isEmpty() ? "all drills" : use.drill()),
                        Entry.text(use.site()),
                        Entry.text(Quantities.grouped(use.runs()))
                                .withNote(use.unmeasured() == 0 ? "" : "%d not measured".formatted(use.unmeasured())),
                        Entry.styled(outages(use), "value"),
                        Entry.styled(use.text(), "value"))));
        return new BudgetSection(
                "An objective of %s. A run spends its write outage, the longest time without an acknowledged write as its client measured it, divided by that time. If writes stopped more than once in a run, only the longest outage counts. The window begins on %s UTC."
                        .formatted(report.budget().text(), HistoryView.time(report.from())),
                table.build());
    }

    private static String outages(BudgetUse use) {
        return use.mostNanos() == null
                ? "more than " + Quantities.length(use.leastNanos())
                : Quantities.between(use.leastNanos(), use.mostNanos());
    }
}
