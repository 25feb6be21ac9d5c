/** Finds the loser's rows that the winner did not change, but that would break a constraint there or mean something else. */
@NullMarked
package muster.postgres.reconcile.conflict;

import org.jspecify.annotations.NullMarked;
