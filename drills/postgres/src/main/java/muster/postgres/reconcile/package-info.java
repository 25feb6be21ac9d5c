/**
 * The recovery from a split brain, as steps with a journal. {@link muster.postgres.reconcile.Reconciliation} runs them with the packages below,
 * each of which uses only earlier ones: {@code table}, {@code server}, {@code survey}, {@code conflict}, {@code salvage}, {@code standby}.
 */
@NullMarked
package muster.postgres.reconcile;

import org.jspecify.annotations.NullMarked;
