/** Finds the two primaries of a split brain, the rows in which they differ, and the changes that no salvage can save. Read-only. */
@NullMarked
package muster.postgres.reconcile.survey;

import org.jspecify.annotations.NullMarked;
