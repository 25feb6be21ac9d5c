/** The weekly log: what the runs of a week gave up, beside the notes of a person. */
@NullMarked
package muster.study.log;

import org.jspecify.annotations.NullMarked;
