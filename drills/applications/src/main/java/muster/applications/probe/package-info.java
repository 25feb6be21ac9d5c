/** Read-only calls to applications over HTTP, TCP and DNS. */
@NullMarked
package muster.applications.probe;

import org.jspecify.annotations.NullMarked;
