/** The lifetime of a lab: its registration as a site, and its removal. */
@NullMarked
package muster.sites.lab;

import org.jspecify.annotations.NullMarked;
