/** Leads a person through the rehearsal of a runbook page, or runs it unattended. */
@NullMarked
package muster.cli.rehearsal;

import org.jspecify.annotations.NullMarked;
