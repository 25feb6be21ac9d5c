/** Files that survive a crash: logs with a checksum on each line, and the permissions of Muster's folders. */
@NullMarked
package muster.engine.storage;

import org.jspecify.annotations.NullMarked;
