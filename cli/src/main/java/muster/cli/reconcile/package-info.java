/** The questions and the progress output of a reconciliation. */
@NullMarked
package muster.cli.reconcile;

import org.jspecify.annotations.NullMarked;
