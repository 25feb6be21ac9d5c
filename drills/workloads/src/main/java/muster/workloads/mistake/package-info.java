/** Wrong and right variants of a client of etcd or PostgreSQL. */
@NullMarked
package muster.workloads.mistake;

import org.jspecify.annotations.NullMarked;
