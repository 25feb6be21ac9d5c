/** Turns the loser into a standby: the prerequisites of pg_rewind, the operations on its machine, and the proof that it is complete. */
@NullMarked
package muster.postgres.reconcile.standby;

import org.jspecify.annotations.NullMarked;
