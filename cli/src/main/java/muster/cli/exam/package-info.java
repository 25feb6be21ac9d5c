/** The dialogs of exams and of on-call practice. */
@NullMarked
package muster.cli.exam;

import org.jspecify.annotations.NullMarked;
