/** Runs a drill at the terminal: enters the lab or the site, shows the progress, and writes the report. */
@NullMarked
package muster.cli.run;

import org.jspecify.annotations.NullMarked;
