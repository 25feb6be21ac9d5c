/** Random transactions whose history the checker judges, as in Jepsen's analyses. */
@NullMarked
package muster.workloads.txn;

import org.jspecify.annotations.NullMarked;
