/** Muster's files and its {@code -o json} output: how Jackson databind maps records, and the names that they have on disk. */
@NullMarked
package muster.engine.json;

import org.jspecify.annotations.NullMarked;
