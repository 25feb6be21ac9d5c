/** The codes and texts of this module's errors. */
@NullMarked
package muster.pages.error;

import org.jspecify.annotations.NullMarked;
