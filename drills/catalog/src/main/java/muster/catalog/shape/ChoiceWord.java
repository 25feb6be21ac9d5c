package muster.catalog.shape;

import java.util.function.Function;

/** A word of a {@link Choice}. */
public sealed interface ChoiceWord<T> {

    /** Returns the word. */
    String word();

    /** Returns its meaning in one sentence. */
    String doc();

    /** A word without a value. */
    record WithoutValue<T>(String word, String doc, T value) implements ChoiceWord<T> {}

    /**
     * A word with a value.
     *
     * @param shape the shape of the value
     * @param meaning converts the value to the result of the choice
     */
    record WithValue<S, T>(String word, String doc, ValueShape<S> shape, Function<S, T> meaning)
            implements ChoiceWord<T> {}
}
