/** Tables and their rows: what a catalog says about them, the two versions of a row, and both as SQL. */
@NullMarked
package muster.postgres.reconcile.table;

import org.jspecify.annotations.NullMarked;
