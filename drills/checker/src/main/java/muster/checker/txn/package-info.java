/** Finds the anomalies of Adya's thesis among transactions, by the method of Kingsbury and Alvaro, "Elle" (VLDB 2020). */
@NullMarked
package muster.checker.txn;

import org.jspecify.annotations.NullMarked;
