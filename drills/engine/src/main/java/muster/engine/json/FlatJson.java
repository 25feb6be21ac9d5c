package muster.engine.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The scalars of a JSON text by their JSON Pointers (RFC 6901), such as {@code /members/0/name}. Unlike {@link Json}, it does not load Jackson
 * databind, which would slow down a plain {@code muster status}.
 */
public final class FlatJson {

    private final Map<String, String> scalars = new HashMap<>();

    /**
     * Parses a text.
     *
     * @param format the newest {@link FormatVersion} that the caller reads
     * @throws IllegalArgumentException if the text is not valid JSON, or has a newer format
     */
    public FlatJson(String text, int format) throws IOException {
        try (JsonParser parser = new JsonFactory().createParser(text)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token.isScalarValue() && token != JsonToken.VALUE_NULL) {
                    scalars.put(parser.getParsingContext().pathAsPointer().toString(), parser.getText());
                }
            }
        } catch (JsonProcessingException e) {
            throw invalid(e);
        }
        long found = find("/" + RecordHeader.FORMAT, Long::parseLong).orElse(1L);
        if (found > format) {
            throw new IllegalArgumentException("it " + StoredNames.newerFormat(found, format));
        }
    }

    /**
     * Returns a converted scalar; empty if it is missing.
     *
     * @throws IllegalArgumentException if the conversion fails
     */
    public <T> Optional<T> find(String pointer, Function<String, T> conversion) {
        try {
            return Optional.ofNullable(scalars.get(pointer)).map(conversion);
        } catch (RuntimeException e) {
            throw new IllegalArgumentException(pointer + " is not valid", e);
        }
    }

    /**
     * Returns a converted scalar.
     *
     * @throws IllegalArgumentException if it is missing, or if the conversion fails
     */
    public <T> T get(String pointer, Function<String, T> conversion) {
        return find(pointer, conversion).orElseThrow(() -> new IllegalArgumentException(pointer + " is missing"));
    }

    /** The parser's own message is left out, because it quotes the input. */
    static IllegalArgumentException invalid(JsonProcessingException error) {
        JsonLocation place = error.getLocation();
        return new IllegalArgumentException(
                place == null
                        ? "invalid JSON"
                        : "invalid JSON at line %d, column %d".formatted(place.getLineNr(), place.getColumnNr()));
    }
}
