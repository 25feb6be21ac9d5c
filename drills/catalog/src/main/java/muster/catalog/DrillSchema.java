package muster.catalog;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.shape.Choice;
import muster.engine.shape.ConvertedShape;
import muster.engine.shape.Field;
import muster.engine.shape.Fields;
import muster.engine.shape.FormattedShape;
import muster.engine.shape.IntegerShape;
import muster.engine.shape.Keyword;
import muster.engine.shape.ListShape;
import muster.engine.shape.NamedShape;
import muster.engine.shape.ProseShape;
import muster.engine.shape.TaggedShape;
import muster.engine.shape.TextOrStructureShape;
import muster.engine.shape.ValueShape;

/**
 * Generates a JSON Schema (2020-12) for the drill format, from the same definitions that the reader uses. The
 * schema accepts every valid drill. The reader is stricter: it also checks the bounds of values with a unit, and
 * the consistency of values with each other.
 */
public final class DrillSchema {

    private static final String DIALECT = "https://json-schema.org/draft/2020-12/schema";

    private final JsonGenerator json;

    private final Set<String> named = new HashSet<>();

    private final Deque<NamedShape<?>> pending = new ArrayDeque<>();

    private DrillSchema(JsonGenerator json) {
        this.json = json;
    }

    /** Returns the schema, with a line break at the end. The text is always the same. */
    public static String json() {
        StringWriter text = new StringWriter();
        DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
        Separators separators = Separators.createDefaultInstance()
                .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                .withObjectEmptySeparator("")
                .withArrayEmptySeparator("");
        DefaultPrettyPrinter printer = new DefaultPrettyPrinter(separators);
        printer.indentObjectsWith(indenter);
        printer.indentArraysWith(indenter);
        try (JsonGenerator json = new JsonFactory().createGenerator(text)) {
            json.setPrettyPrinter(printer);
            new DrillSchema(json).root();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text + "\n";
    }

    private void root() throws IOException {
        json.writeStartObject();
        json.writeStringField("$schema", DIALECT);
        json.writeStringField("title", "A drill of Muster");
        json.writeStringField("$comment", "Generated from the drill reader's syntax; a test compares the two.");
        body(DrillSyntax.SHAPE);
        json.writeObjectFieldStart("$defs");
        while (!pending.isEmpty()) {
            NamedShape<?> next = pending.removeFirst();
            json.writeObjectFieldStart(next.name());
            body(next.shape().get());
            json.writeEndObject();
        }
        json.writeEndObject();
        json.writeEndObject();
    }

    private void body(ValueShape<?> shape) throws IOException {
        switch (shape) {
            case ProseShape text -> text(text);
            case FormattedShape<?> written -> pattern(written.pattern());
            case IntegerShape integer -> integer(integer);
            case ListShape<?> list -> list(list);
            case Fields<?> fields -> fields(fields.fields());
            case Choice<?> choice -> choice(choice);
            case ConvertedShape<?, ?> converted -> body(converted.shape());
            case TextOrStructureShape<?> either -> anyOf(List.of(either.text(), either.structure()));
            case TaggedShape<?> tagged ->
                anyOf(Stream.<ValueShape<?>>concat(Stream.of(tagged.otherwise()), tagged.cases().values().stream())
                        .toList());
            case NamedShape<?> reference -> {
                if (named.add(reference.name())) {
                    pending.addLast(reference);
                }
                json.writeStringField("$ref", "#/$defs/" + reference.name());
            }
        }
    }

    private void anyOf(List<ValueShape<?>> shapes) throws IOException {
        json.writeArrayFieldStart("anyOf");
        for (ValueShape<?> each : shapes) {
            json.writeStartObject();
            body(each);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private void text(ProseShape text) throws IOException {
        pattern(text.pattern());
        json.writeNumberField("maxLength", text.most());
    }

    private void pattern(Pattern pattern) throws IOException {
        json.writeStringField("type", "string");
        json.writeStringField("pattern", pattern.pattern());
    }

    private void integer(IntegerShape integer) throws IOException {
        json.writeStringField("type", "integer");
        json.writeNumberField("minimum", integer.least());
        json.writeNumberField("maximum", integer.most());
    }

    private void list(ListShape<?> list) throws IOException {
        json.writeStringField("type", "array");
        json.writeNumberField("minItems", 1);
        json.writeObjectFieldStart("items");
        body(list.item());
        json.writeEndObject();
    }

    private void fields(List<Field<?>> fields) throws IOException {
        json.writeStringField("type", "object");
        json.writeBooleanField("additionalProperties", false);
        json.writeArrayFieldStart("required");
        for (Field<?> field : fields) {
            if (field.required()) {
                json.writeString(field.name());
            }
        }
        json.writeEndArray();
        json.writeObjectFieldStart("properties");
        for (Field<?> field : fields) {
            property(field.name(), field.doc(), field.shape());
        }
        json.writeEndObject();
    }

    private void property(String name, String doc, ValueShape<?> shape) throws IOException {
        json.writeObjectFieldStart(name);
        json.writeStringField("description", doc);
        body(shape);
        json.writeEndObject();
    }

    private void choice(Choice<?> choice) throws IOException {
        json.writeArrayFieldStart("anyOf");
        for (Keyword<?> keyword : choice.keywords()) {
            json.writeStartObject();
            keyword(keyword);
            json.writeEndObject();
        }
        if (choice.otherwise().isPresent()) {
            FormattedShape<?> other = choice.otherwise().get();
            json.writeStartObject();
            json.writeStringField("description", other.expected());
            body(other);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private void keyword(Keyword<?> keyword) throws IOException {
        json.writeStringField("description", keyword.doc());
        switch (keyword) {
            case Keyword.WithoutValue<?> plain -> json.writeStringField("const", plain.name());
            case Keyword.WithValue<?, ?> withValue ->
                fields(List.of(new Field<>(withValue.name(), withValue.doc(), withValue.shape())));
        }
    }
}
