/** The codes and texts of this module's errors. */
@NullMarked
package muster.telemetry.error;

import org.jspecify.annotations.NullMarked;
