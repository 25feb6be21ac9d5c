/** The members of a store: their kinds, timers and quorum, and the status that they report. */
@NullMarked
package muster.engine.member;

import org.jspecify.annotations.NullMarked;
