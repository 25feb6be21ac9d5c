/** The workloads for a learner's program of Maelstrom's protocol. */
@NullMarked
package muster.workloads.node;

import org.jspecify.annotations.NullMarked;
