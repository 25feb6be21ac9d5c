/** The options and parameters that commands share. Each class validates its values. */
@NullMarked
package muster.cli.flags;

import org.jspecify.annotations.NullMarked;
