/** The codes and texts of this module's errors. */
@NullMarked
package muster.sites.error;

import org.jspecify.annotations.NullMarked;
