/** Errors as values: a code, named arguments and a text, and the exceptions that carry them to the user. */
@NullMarked
package muster.engine.error;

import org.jspecify.annotations.NullMarked;
