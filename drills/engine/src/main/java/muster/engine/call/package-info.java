/** One call of a client, with its outcome and its times. */
@NullMarked
package muster.engine.call;

import org.jspecify.annotations.NullMarked;
