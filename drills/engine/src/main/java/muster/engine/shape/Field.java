package muster.engine.shape;

import java.util.Optional;

/**
 * A field of a mapping.
 *
 * @param name the name of the field
 * @param doc its meaning in one sentence
 * @param shape the shape of its value
 * @param ifAbsent the default value; empty if the field is required
 */
public record Field<T>(String name, String doc, ValueShape<T> shape, Optional<T> ifAbsent) {

    /** Creates a required field. */
    public Field(String name, String doc, ValueShape<T> shape) {
        this(name, doc, shape, Optional.empty());
    }

    /** Returns whether the field is required. */
    public boolean required() {
        return ifAbsent.isEmpty();
    }
}
