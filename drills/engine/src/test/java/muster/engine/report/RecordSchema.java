package muster.engine.report;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import muster.engine.json.DeprecatedField;
import muster.engine.json.FormatVersion;
import muster.engine.json.Json;
import muster.engine.json.StoredNames;
import org.jspecify.annotations.Nullable;

/** Generates the JSON Schema of a record, in the form in which {@link Json} writes it. */
public final class RecordSchema {

    private final Map<String, Object> definitions = new TreeMap<>();

    private RecordSchema() {}

    /** Returns the schema of a record and of all that it contains. */
    public static String of(Class<? extends Record> root, String title) {
        RecordSchema schema = new RecordSchema();
        Map<String, Object> whole = new LinkedHashMap<>();
        whole.put("$schema", "https://json-schema.org/draft/2020-12/schema");
        whole.put("title", title);
        whole.putAll(schema.reference(root));
        whole.put("$defs", schema.definitions);
        return Json.writeIndented(whole) + "\n";
    }

    /** Returns the name of a field in files: the value of {@link JsonProperty}, or else the component's name. */
    public static String name(RecordComponent component) {
        JsonProperty name = component.getAccessor().getAnnotation(JsonProperty.class);
        return name == null ? component.getName() : name.value();
    }

    /** Returns the methods of a record that give the fields of earlier releases, by name. */
    public static List<Method> deprecatedFields(Class<?> type) {
        return Arrays.stream(type.getDeclaredMethods())
                .filter(method -> method.isAnnotationPresent(DeprecatedField.class))
                .sorted(Comparator.comparing(Method::getName))
                .toList();
    }

    private Map<String, Object> reference(Class<?> type) {
        Class<?> outer = type.getEnclosingClass();
        String name = outer == null ? type.getSimpleName() : outer.getSimpleName() + type.getSimpleName();
        if (!definitions.containsKey(name)) {
            definitions.put(name, true);
            definitions.put(name, type.isSealed() ? variants(type) : object(type));
        }
        return Map.of("$ref", "#/$defs/" + name);
    }

    private Map<String, Object> variants(Class<?> type) {
        List<Map<String, Object>> variants = new ArrayList<>();
        for (Class<?> variant : Objects.requireNonNull(type.getPermittedSubclasses())) {
            variants.add(reference(variant));
        }
        return Map.of("oneOf", variants);
    }

    private Map<String, Object> object(Class<?> type) {
        Map<String, Object> properties = new LinkedHashMap<>();
        List<String> required = new ArrayList<>();
        if (Arrays.stream(type.getInterfaces()).anyMatch(Class::isSealed)) {
            properties.put("is", Map.of("const", StoredNames.of(type)));
            required.add("is");
        }
        FormatVersion format = type.getAnnotation(FormatVersion.class);
        if (format != null) {
            properties.put("format", Map.of("const", format.value()));
            required.add("format");
        }
        for (RecordComponent component : Objects.requireNonNull(type.getRecordComponents())) {
            properties.put(name(component), value(component.getGenericType()));
            if (!component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
                required.add(name(component));
            }
        }
        for (Method former : deprecatedFields(type)) {
            Map<String, Object> field = new LinkedHashMap<>(value(former.getGenericReturnType()));
            field.put("deprecated", true);
            field.put(
                    "description",
                    "Use "
                            + Objects.requireNonNull(former.getAnnotation(DeprecatedField.class))
                                    .use());
            properties.put(former.getName(), field);
        }
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("type", "object");
        object.put("properties", properties);
        object.put("required", required);
        object.put("additionalProperties", false);
        return object;
    }

    private Map<String, Object> value(Type type) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            return generic.getRawType() == List.class
                    ? ordered("type", "array", "items", value(arguments[0]))
                    : ordered("type", "object", "additionalProperties", value(arguments[1]));
        }
        Class<?> raw = (Class<?>) type;
        if (raw.isRecord() || raw.isSealed()) {
            return reference(raw);
        }
        if (raw.isEnum()) {
            return Map.of(
                    "enum",
                    Arrays.stream(Objects.requireNonNull(raw.getEnumConstants()))
                            .map(constant -> StoredNames.of((Enum<?>) constant))
                            .toList());
        }
        return scalar(raw);
    }

    private static Map<String, Object> scalar(Class<?> type) {
        if (type == int.class || type == long.class || type == Integer.class || type == Long.class) {
            return Map.of("type", "integer");
        }
        if (type == double.class || type == Double.class) {
            return Map.of("type", "number");
        }
        if (type == boolean.class || type == Boolean.class) {
            return Map.of("type", "boolean");
        }
        if (type == Duration.class) {
            return ordered("type", "string", "format", "duration");
        }
        if (type == Instant.class) {
            return ordered("type", "string", "format", "date-time");
        }
        if (type == URI.class) {
            return ordered("type", "string", "format", "uri");
        }
        if (type == String.class) {
            return Map.of("type", "string");
        }
        throw new IllegalArgumentException("no JSON Schema for " + type);
    }

    private static Map<String, Object> ordered(String first, Object one, String second, Object other) {
        Map<String, Object> map = new LinkedHashMap<>();
        map.put(first, one);
        map.put(second, other);
        return map;
    }
}
