package muster.engine.history;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Converts records to JSON and back. A record becomes an object with its components in order. A null component is omitted. A variant of a
 * sealed type has a member {@code "is"} with the variant's name. Durations and instants use ISO 8601. {@link StoredNames} defines the
 * names. The journal, the member status, the plan and the report all use this class, so that their formats always match their types.
 */
public final class Codec {

    private static final JsonFactory FACTORY = new JsonFactory();
    private static final String VARIANT = "is";
    private static final String FORMAT = "format";

    private Codec() {}

    /** Returns the value as one line of JSON. */
    public static String write(Object value) {
        return write(value, false);
    }

    /** Returns the value as indented JSON, for files that people read. */
    public static String writeIndented(Object value) {
        return write(value, true);
    }

    /**
     * Parses a value.
     *
     * @throws IllegalArgumentException if the text is not valid JSON, or is not a value of that type; the message names the position
     */
    public static <T> T read(Class<T> type, String text) {
        try (JsonParser parser = FACTORY.createParser(text)) {
            parser.nextToken();
            Object tree = tree(parser);
            return type.cast(Objects.requireNonNull(convert(type, tree, type.getSimpleName())));
        } catch (JsonProcessingException e) {
            // The parser's own message is left out, because it quotes the input.
            throw new IllegalArgumentException("invalid JSON at line %d, column %d"
                    .formatted(e.getLocation().getLineNr(), e.getLocation().getColumnNr()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Converts the name of a constant or variant to its form in files: lower case with hyphens. */
    public static String kebab(String name) {
        return name.replace('_', '-').replaceAll("([a-z0-9])([A-Z])", "$1-$2").toLowerCase(Locale.ROOT);
    }

    private static String write(Object value, boolean indented) {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            if (indented) {
                json.useDefaultPrettyPrinter();
            }
            put(json, value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private static void put(JsonGenerator json, Object value) throws IOException {
        switch (value) {
            case String text -> json.writeString(text);
            case Integer number -> json.writeNumber(number);
            case Long number -> json.writeNumber(number);
            case Double number -> json.writeNumber(number);
            case Boolean flag -> json.writeBoolean(flag);
            case Enum<?> constant -> json.writeString(StoredNames.of(constant));
            case Duration duration -> json.writeString(duration.toString());
            case Instant instant -> json.writeString(instant.toString());
            case URI uri -> json.writeString(uri.toString());
            case List<?> list -> {
                json.writeStartArray();
                for (Object element : list) {
                    put(json, element);
                }
                json.writeEndArray();
            }
            case Map<?, ?> map -> {
                json.writeStartObject();
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    json.writeFieldName(String.valueOf(entry.getKey()));
                    put(json, entry.getValue());
                }
                json.writeEndObject();
            }
            case Record record -> putRecord(json, record);
            default -> throw new IllegalArgumentException("no JSON for " + value.getClass());
        }
    }

    private static void putRecord(JsonGenerator json, Record record) throws IOException {
        RecordShape shape = RecordShape.of(record.getClass());
        json.writeStartObject();
        if (shape.variant() != null) {
            json.writeStringField(VARIANT, shape.variant());
        }
        if (shape.format() != null) {
            json.writeNumberField(FORMAT, shape.format().value());
        }
        for (RecordShape.Component component : shape.components()) {
            Object value = component.of(record);
            if (value != null) {
                json.writeFieldName(component.name());
                put(json, value);
            }
        }
        json.writeEndObject();
    }

    private static @Nullable Object tree(JsonParser parser) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == null) {
            throw new IllegalArgumentException("the text is empty");
        }
        return switch (token) {
            case START_OBJECT -> {
                Map<String, @Nullable Object> fields = new LinkedHashMap<>();
                while (parser.nextToken() != JsonToken.END_OBJECT) {
                    String name = parser.currentName();
                    parser.nextToken();
                    fields.put(name, tree(parser));
                }
                yield fields;
            }
            case START_ARRAY -> {
                List<@Nullable Object> elements = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    elements.add(tree(parser));
                }
                yield elements;
            }
            case VALUE_STRING -> parser.getText();
            case VALUE_NUMBER_INT -> parser.getLongValue();
            case VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> null;
            case END_OBJECT, END_ARRAY, FIELD_NAME, NOT_AVAILABLE, VALUE_EMBEDDED_OBJECT ->
                throw new IllegalArgumentException("unexpected " + token);
        };
    }

    private static @Nullable Object convert(Type type, @Nullable Object tree, String path) {
        if (tree == null) {
            return null;
        }
        if (type instanceof ParameterizedType generic) {
            return convertGeneric(generic, tree, path);
        }
        Class<?> raw = (Class<?>) type;
        if (raw.isRecord() || raw.isSealed()) {
            return convertRecord(raw, tree, path);
        }
        try {
            return convertScalar(raw, tree);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(
                    "%s is not a valid %s".formatted(path, raw.getSimpleName().toLowerCase(Locale.ROOT)));
        }
    }

    private static Object convertScalar(Class<?> type, Object tree) {
        if (type.isEnum()) {
            return Objects.requireNonNull(StoredNames.constant(type, tree));
        }
        return switch (type.getName()) {
            case "java.lang.String" -> (String) tree;
            case "int", "java.lang.Integer" -> Math.toIntExact((Long) tree);
            case "long", "java.lang.Long" -> (Long) tree;
            case "double", "java.lang.Double" -> ((Number) tree).doubleValue();
            case "boolean", "java.lang.Boolean" -> (Boolean) tree;
            case "java.time.Duration" -> Duration.parse((String) tree);
            case "java.time.Instant" -> Instant.parse((String) tree);
            case "java.net.URI" -> URI.create((String) tree);
            default -> throw new IllegalArgumentException("no JSON for " + type);
        };
    }

    private static Object convertGeneric(ParameterizedType type, Object tree, String path) {
        Type[] arguments = type.getActualTypeArguments();
        if (type.getRawType() == List.class && tree instanceof List<?> list) {
            List<Object> converted = new ArrayList<>();
            for (int i = 0; i < list.size(); i++) {
                converted.add(Objects.requireNonNull(convert(arguments[0], list.get(i), path + "[" + i + "]")));
            }
            return List.copyOf(converted);
        }
        if (type.getRawType() == Map.class && tree instanceof Map<?, ?> map) {
            Map<String, Object> converted = new LinkedHashMap<>();
            map.forEach((key, value) -> converted.put(
                    String.valueOf(key), Objects.requireNonNull(convert(arguments[1], value, path + "." + key))));
            return converted;
        }
        throw new IllegalArgumentException("%s: not a value of %s".formatted(path, type));
    }

    private static Object convertRecord(Class<?> type, Object tree, String path) {
        if (!(tree instanceof Map<?, ?> fields)) {
            throw new IllegalArgumentException("%s is not an object".formatted(path));
        }
        Class<?> variant = type.isSealed() ? variant(type, fields.get(VARIANT), path) : type;
        RecordShape shape = RecordShape.of(variant);
        @Nullable Object[] values = new @Nullable Object[shape.components().size()];
        Map<Object, Object> unread = new HashMap<>(fields);
        unread.remove(VARIANT);
        if (shape.format() != null) {
            requireKnown(shape.format(), unread.remove(FORMAT), path);
        }
        for (int i = 0; i < values.length; i++) {
            RecordShape.Component component = shape.components().get(i);
            String inner = path + "." + component.name();
            values[i] = convert(component.type(), unread.remove(component.name()), inner);
            if (values[i] == null && !component.optional()) {
                throw new IllegalArgumentException(inner + " is missing");
            }
        }
        if (!unread.isEmpty()) {
            throw new IllegalArgumentException("%s: unknown field %s".formatted(path, unread.keySet()));
        }
        try {
            return shape.constructor().newInstance(values);
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException("%s: %s".formatted(path, e.getCause()), e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("record " + variant + " cannot be created", e);
        }
    }

    private static void requireKnown(FormatVersion known, @Nullable Object version, String path) {
        if (version instanceof Long number && number > known.value()) {
            throw new IllegalArgumentException("%s has format %d, written by a newer Muster; this one reads up to %d"
                    .formatted(path, number, known.value()));
        }
    }

    private static Class<?> variant(Class<?> sealed, @Nullable Object name, String path) {
        Class<?> variant = RecordShape.variants(sealed).get(String.valueOf(name));
        if (variant == null) {
            throw new IllegalArgumentException("%s: no %s is called %s".formatted(path, sealed.getSimpleName(), name));
        }
        return variant;
    }
}
