/** Works out what a drill will do before it runs: targets, quorum and the predicted outage. */
@NullMarked
package muster.engine.plan;

import org.jspecify.annotations.NullMarked;
