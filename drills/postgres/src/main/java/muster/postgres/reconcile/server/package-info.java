/** The two servers of a split brain: their connections, their state, and a consistent snapshot of each with its WAL since the fork. */
@NullMarked
package muster.postgres.reconcile.server;

import org.jspecify.annotations.NullMarked;
