/** Writes the loser's rows to files before a rewind discards them, and tries the files on a copy of the winner. */
@NullMarked
package muster.postgres.reconcile.salvage;

import org.jspecify.annotations.NullMarked;
