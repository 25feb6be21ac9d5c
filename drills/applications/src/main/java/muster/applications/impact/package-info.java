/** Predicts what the loss or the drain of nodes costs each application: a pure function of a recorded cluster. */
@NullMarked
package muster.applications.impact;

import org.jspecify.annotations.NullMarked;
