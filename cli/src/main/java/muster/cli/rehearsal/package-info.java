/** Runs the commands of a runbook page during its failure, and records their output. */
@NullMarked
package muster.cli.rehearsal;

import org.jspecify.annotations.NullMarked;
