/** The codes and texts of this module's errors. */
@NullMarked
package muster.postgres.error;

import org.jspecify.annotations.NullMarked;
