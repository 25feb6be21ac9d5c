package muster.engine.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The version of a file format. It belongs on the record that starts a file, or that makes up one line of it. {@link Json} writes it as
 * {@code "format"} and refuses a higher one. A value without it has version 1.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface FormatVersion {
    int value();
}
