package muster.engine.json;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.Locale;

/**
 * The names of types, fields and constants in files and in JSON output. They are part of the file format. A renamed class, component or
 * constant keeps its stored name through a Jackson annotation.
 */
public final class StoredNames {

    private StoredNames() {}

    /**
     * Returns the name of a variant of a sealed type.
     *
     * @throws IllegalStateException if the variant has no {@link JsonTypeName}
     */
    public static String of(Class<?> variant) {
        JsonTypeName name = variant.getAnnotation(JsonTypeName.class);
        if (name == null) {
            throw new IllegalStateException(variant + " has no @JsonTypeName, so it cannot be stored");
        }
        return name.value();
    }

    /** Returns the name of a constant: the value of {@link JsonProperty}, or else the constant's name in lower case with hyphens. */
    public static String of(Enum<?> constant) {
        try {
            JsonProperty name =
                    constant.getDeclaringClass().getField(constant.name()).getAnnotation(JsonProperty.class);
            return name == null ? kebab(constant.name()) : name.value();
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException("the constant " + constant + " has no field", e);
        }
    }

    /** Converts the name of a constant to its form in files: lower case with hyphens. */
    public static String kebab(String name) {
        return name.replace('_', '-').replaceAll("([a-z0-9])([A-Z])", "$1-$2").toLowerCase(Locale.ROOT);
    }

    /** Continues a sentence that begins with the place of a record whose {@link FormatVersion} is too new. */
    static String newerFormat(long found, int known) {
        return "has format %d, written by a newer Muster; this one reads up to %d".formatted(found, known);
    }
}
