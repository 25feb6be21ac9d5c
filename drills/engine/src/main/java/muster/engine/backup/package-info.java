/** The results of {@code muster backup verify}, as data for screens, pages, metrics and the history. */
@NullMarked
package muster.engine.backup;

import org.jspecify.annotations.NullMarked;
