/**
 * The history of all runs in a state directory: how the figures of a drill changed between runs, and whether they became worse. All data
 * comes from the runs' {@code report.json}. The checks are not evaluated again.
 */
@NullMarked
package muster.study.history;

import org.jspecify.annotations.NullMarked;
