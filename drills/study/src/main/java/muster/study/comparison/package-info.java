/** Compares the same failure in two stores, based on the findings of runs of both. This package reads no files and evaluates no runs. */
@NullMarked
package muster.study.comparison;

import org.jspecify.annotations.NullMarked;
