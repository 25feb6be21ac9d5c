/** Reverts open faults, halts nodes, and deletes what interrupted runs left on sites. */
@NullMarked
package muster.sites.cleanup;

import org.jspecify.annotations.NullMarked;
