package muster.engine.evidence;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.error.UserException;
import muster.engine.storage.ChecksummedLines;
import muster.engine.storage.ChecksummedLog;

/** Copies a run's evidence with changed texts: the copy has the same events, calls and times, but other names. */
public final class RunCopy {

    /** The fields whose texts Muster itself writes and compares. The copy changes all other fields, including those added in the future. */
    private static final Set<String> KEPT = Set.of(
            "is",
            "store",
            "fault",
            "act",
            "step",
            "word",
            "signal",
            "role",
            "effect",
            "kind",
            "function",
            "outcome",
            "code",
            "key",
            "argument",
            "expected",
            "value",
            "musterVersion");

    private static final Pattern TIME = Pattern.compile("PT[0-9.HMS-]+|[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:.]+Z");
    private static final JsonFactory FACTORY = new JsonFactory();

    private RunCopy() {}

    /**
     * Copies the journal, the calls and the member status. Does not copy the drill, the plan and the report.
     *
     * @param folder an empty directory
     * @param change maps each text to its text in the copy
     * @return the copy
     * @throws UserException if a file was modified after it was written
     * @throws IOException if a file cannot be read or written
     */
    public static RunFolder write(RunFolder run, Path folder, UnaryOperator<String> change) throws IOException {
        try (Stream<Path> files = Files.list(run.path())) {
            for (Path file : files.filter(RunCopy::isEvidence).sorted().toList()) {
                copy(file, folder.resolve(file.getFileName()), change);
            }
        }
        return new RunFolder(folder);
    }

    private static boolean isEvidence(Path file) {
        return file.getFileName().toString().matches("(journal|(history|views)(-.+)?)\\.jsonl");
    }

    private static void copy(Path from, Path to, UnaryOperator<String> change) throws IOException {
        try (ChecksummedLines lines = ChecksummedLines.open(from);
                ChecksummedLog copy = ChecksummedLog.open(to)) {
            while (lines.next()) {
                copy.add(changed(lines.json(), change));
            }
        }
    }

    private static String changed(String json, UnaryOperator<String> change) throws IOException {
        StringWriter text = new StringWriter(json.length());
        try (JsonParser parser = FACTORY.createParser(json);
                JsonGenerator copy = FACTORY.createGenerator(text)) {
            while (parser.nextToken() != null) {
                if (parser.currentToken() == JsonToken.VALUE_STRING && !isKept(parser)) {
                    copy.writeString(change.apply(parser.getText()));
                } else {
                    copy.copyCurrentEvent(parser);
                }
            }
        }
        return text.toString();
    }

    private static boolean isKept(JsonParser parser) throws IOException {
        JsonStreamContext context = parser.getParsingContext();
        String field = context.inArray() ? context.getParent().getCurrentName() : context.getCurrentName();
        return KEPT.contains(String.valueOf(field))
                || TIME.matcher(parser.getText()).matches();
    }
}
