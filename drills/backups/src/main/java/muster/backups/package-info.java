/** Finds a backup, restores it into a throw-away server in a sandbox, and checks it. {@link muster.backups.BackupVerifier} is the entry. */
@NullMarked
package muster.backups;

import org.jspecify.annotations.NullMarked;
