/** The owner's applications as data: their probes, and the predicted effect of a fault on them. */
@NullMarked
package muster.engine.application;

import org.jspecify.annotations.NullMarked;
