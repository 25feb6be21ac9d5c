/**
 * The lab: real etcd and PostgreSQL servers on this machine, each in its own network namespace. Works for root and
 * for ordinary users. All servers end with the lab's init process. Only this module uses unshare, nsenter, ip and
 * socat. It does not depend on drills. Its only interfaces to etcd are the command line and the {@code /health}
 * endpoint.
 */
@NullMarked
package muster.lab;

import org.jspecify.annotations.NullMarked;
