/** The calls of a run: their columns in memory, and their file. This package starts no threads, reads no clock and contacts no server. */
@NullMarked
package muster.engine.history;

import org.jspecify.annotations.NullMarked;
