/** The codes and texts of this module's errors. */
@NullMarked
package muster.kubernetes.error;

import org.jspecify.annotations.NullMarked;
