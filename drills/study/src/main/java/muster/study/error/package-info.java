/** The errors of this module. */
@NullMarked
package muster.study.error;

import org.jspecify.annotations.NullMarked;
