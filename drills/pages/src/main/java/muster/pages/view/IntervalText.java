package muster.pages.view;

import muster.engine.call.Interval;
import muster.engine.check.Quantities;

/** Formats times that are known only as intervals. */
final class IntervalText {

    private IntervalText() {}

    /** Returns a text such as {@code 0.930 s – 0.952 s}, or a single time if both are equal to the millisecond. */
    static String span(Interval span) {
        String from = Quantities.moment(span.fromNanos());
        String to = Quantities.moment(span.toNanos());
        return from.equals(to) ? from : "%s – %s".formatted(from, to);
    }
}
