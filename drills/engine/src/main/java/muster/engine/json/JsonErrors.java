package muster.engine.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamReadException;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.InvalidNullException;
import com.fasterxml.jackson.databind.exc.InvalidTypeIdException;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import java.util.Locale;
import java.util.stream.Collectors;
import muster.engine.command.ForeignText;

/** Explains why a text is not a value of a type. Jackson's own messages quote the input, which may contain a password. */
final class JsonErrors {

    private JsonErrors() {}

    /** Returns the error with its place, such as {@code Interval.toNanos is missing}. */
    static RuntimeException explain(Class<?> root, JsonProcessingException error) {
        if (!(error instanceof JsonMappingException mapping) || error.getCause() instanceof StreamReadException) {
            return FlatJson.invalid(error);
        }
        String place = mapping.getPath().stream()
                .map(step -> step.getFieldName() == null
                        ? "[" + step.getIndex() + "]"
                        : "." + ForeignText.line(step.getFieldName()))
                .collect(Collectors.joining("", root.getSimpleName(), ""));
        return switch (mapping) {
            case InvalidDefinitionException _ -> new IllegalStateException("no JSON for " + place, error);
            case ValueInstantiationException _ ->
                new IllegalArgumentException(place + ": " + error.getCause(), error.getCause());
            default -> new IllegalArgumentException(place + " " + problem(mapping));
        };
    }

    private static String problem(JsonMappingException error) {
        return switch (error) {
            case FormatVersionCheck.NewerFormatException _ -> error.getOriginalMessage();
            case InvalidNullException _ -> "is missing";
            case UnrecognizedPropertyException _ -> "is an unknown field";
            case InvalidTypeIdException variant ->
                variant.getTypeId() == null
                        ? "has no field \"is\""
                        : "is of the unknown kind " + ForeignText.line(variant.getTypeId());
            case MismatchedInputException value
            when value.getTargetType() != null ->
                value.getTargetType().isRecord()
                        ? "is not an object"
                        : "is not a valid "
                                + value.getTargetType().getSimpleName().toLowerCase(Locale.ROOT);
            default -> "is not valid";
        };
    }
}
