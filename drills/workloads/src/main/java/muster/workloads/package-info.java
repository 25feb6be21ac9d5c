/** The list of the workloads whose calls are functions. */
@NullMarked
package muster.workloads;

import org.jspecify.annotations.NullMarked;
