/** The checks of elections and logical clocks, which judge the messages between the nodes of a program. */
@NullMarked
package muster.workloads.trace;

import org.jspecify.annotations.NullMarked;
