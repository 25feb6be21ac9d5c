/** What every command gets from its process: the terminal, the state folder, signals and exit codes. */
@NullMarked
package muster.cli.context;

import org.jspecify.annotations.NullMarked;
