/** Incidents for practices, and the reference solution of the exam. */
@NullMarked
package muster.study.site;

import org.jspecify.annotations.NullMarked;
