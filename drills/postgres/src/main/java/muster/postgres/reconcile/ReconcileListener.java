package muster.postgres.reconcile;

import muster.postgres.reconcile.survey.ComparisonProgress;
import muster.postgres.reconcile.survey.DataProgress;

/** Receives the progress of a reconciliation. */
public interface ReconcileListener {

    /** Called when a step starts. */
    void begins(ReconcileStep step);

    /** Called before and after each table that is compared. */
    default void compares(ComparisonProgress progress) {}

    /** Called every 2 seconds while a server's data is copied. */
    default void copied(DataProgress progress) {}

    /** Called when a step is complete and recorded in the journal. */
    void done(ReconcileStep step, String text);
}
