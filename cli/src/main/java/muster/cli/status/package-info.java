/** Prints the status of sites once or continuously, and serves it as metrics. */
@NullMarked
package muster.cli.status;

import org.jspecify.annotations.NullMarked;
