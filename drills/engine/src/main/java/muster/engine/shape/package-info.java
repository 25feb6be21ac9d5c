/**
 * Shapes describe the permitted content at each place of a file. They convert a node to a value or report problems
 * with their positions, and a schema can be generated from them. This package does not depend on the drill format
 * or on a parser.
 */
@NullMarked
package muster.engine.shape;

import org.jspecify.annotations.NullMarked;
