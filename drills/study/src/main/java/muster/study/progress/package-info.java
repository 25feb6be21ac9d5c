/** The study plan's checklist: what runs and pages prove, and what a person ticks by hand. */
@NullMarked
package muster.study.progress;

import org.jspecify.annotations.NullMarked;
