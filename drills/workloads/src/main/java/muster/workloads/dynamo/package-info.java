/** Wrong and right variants on the reference node of Dynamo. */
@NullMarked
package muster.workloads.dynamo;

import org.jspecify.annotations.NullMarked;
