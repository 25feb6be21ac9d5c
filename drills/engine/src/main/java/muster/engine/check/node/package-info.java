/** The messages between the nodes of a program, as checks, reports and pages read them. */
@NullMarked
package muster.engine.check.node;

import org.jspecify.annotations.NullMarked;
