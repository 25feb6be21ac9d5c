/** The errors of this module. */
@NullMarked
package muster.applications.error;

import org.jspecify.annotations.NullMarked;
