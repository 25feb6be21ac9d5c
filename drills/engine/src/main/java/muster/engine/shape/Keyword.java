package muster.engine.shape;

import java.util.function.Function;

/** A keyword of a {@link Choice}. */
public sealed interface Keyword<T> {

    /** Returns the text that stands for it in a file. */
    String name();

    /** Returns its meaning in one sentence. */
    String doc();

    /** A keyword without a value. */
    record WithoutValue<T>(String name, String doc, T value) implements Keyword<T> {}

    /**
     * A keyword with a value.
     *
     * @param shape the shape of the value
     * @param meaning converts the value to the result of the choice
     */
    record WithValue<S, T>(String name, String doc, ValueShape<S> shape, Function<S, T> meaning)
            implements Keyword<T> {}
}
