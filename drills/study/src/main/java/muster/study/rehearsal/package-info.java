/** Runs the commands of a runbook page on real servers while its failure happens, and records what they print. */
@NullMarked
package muster.study.rehearsal;

import org.jspecify.annotations.NullMarked;
