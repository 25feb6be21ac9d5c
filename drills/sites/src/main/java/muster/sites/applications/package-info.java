/** Connects the owner's applications to a site: its API, and the probes that it keeps. */
@NullMarked
package muster.sites.applications;

import org.jspecify.annotations.NullMarked;
