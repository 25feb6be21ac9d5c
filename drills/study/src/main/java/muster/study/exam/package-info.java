/** Exams: the tasks of a learner, and their grading. A grade follows only from the evidence of a run, never from what a person claims. */
@NullMarked
package muster.study.exam;

import org.jspecify.annotations.NullMarked;
