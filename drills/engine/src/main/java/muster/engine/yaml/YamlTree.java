package muster.engine.yaml;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.ScannerException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Parses YAML 1.2 with mappings, lists, scalars, anchors and merge keys. Reports tags beyond the core schema, duplicate keys, and keys that are no words. It stops at
 * once beyond 32 levels or 100 000 nodes, in which an alias counts as all that it stands for.
 */
public final class YamlTree {

    /** The problem of a text without a document. */
    public static final String EMPTY = "the file is empty";

    private static final int DEPTH_LIMIT = 32;

    private static final int NODE_LIMIT = 100_000;
    private static final int MESSAGE_LIMIT = 160;
    private static final Pattern CORE_TAG = Pattern.compile("tag:yaml\\.org,2002:(str|int|float|bool|null|seq|map)");

    private final Iterator<Event> events;
    private final YamlProblems problems;
    private final Map<String, Anchored> anchors = new HashMap<>();
    private Optional<Mark> reached = Optional.empty();
    private int nodes;
    private int deepest;

    /** A node with an anchor, and what each alias of it adds to the document. */
    private record Anchored(YamlNode node, int nodes, int levels) {}

    /** Ends the parsing, after the problem has been reported. */
    private static final class LimitExceeded extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private YamlTree(Iterator<Event> events, YamlProblems problems) {
        this.events = events;
        this.problems = problems;
    }

    /**
     * Parses a text with one document.
     *
     * @param problems receives the problems of the text
     * @return the root node; empty if the text is empty or not valid YAML
     */
    public static Optional<YamlNode> read(String text, YamlProblems problems) {
        List<YamlNode> documents = readAll(text, problems);
        if (documents.size() > 1) {
            problems.add(
                    documents.get(1).position(),
                    "a file holds one drill: move this second document to a file of its own");
            return Optional.empty();
        }
        return documents.stream().findFirst();
    }

    /**
     * Parses a text with any number of documents.
     *
     * @param problems receives the problems of the text
     * @return the documents that are not empty; none only after a problem
     */
    public static List<YamlNode> readAll(String text, YamlProblems problems) {
        // With a smaller buffer, the time for a long scalar is quadratic.
        LoadSettings settings = LoadSettings.builder()
                .setUseMarks(true)
                .setBufferSize(text.length() + 1)
                .setCodePointLimit(Integer.MAX_VALUE)
                .build();
        try {
            return new YamlTree(
                            new Parse(settings)
                                    .parseString(LenientText.of(text, settings))
                                    .iterator(),
                            problems)
                    .documents();
        } catch (MarkedYamlEngineException e) {
            YamlPosition position = e.getProblemMark()
                    .or(e::getContextMark)
                    .map(YamlTree::position)
                    .orElse(YamlPosition.START);
            problems.add(position, "this is not YAML: " + QuotedText.line(e.getProblem(), MESSAGE_LIMIT));
        } catch (ReaderException e) {
            problems.add(
                    YamlPosition.after(text, e.getPosition()),
                    "this is not YAML: the character U+%04X is not allowed here".formatted(e.getCodePoint()));
        } catch (LimitExceeded _) {
            // The problem names the limit.
        }
        return List.of();
    }

    /**
     * Decodes a file in UTF-8, or in UTF-16 with a byte order mark. The text has no such mark.
     *
     * @return empty after a problem
     */
    public static Optional<String> decode(byte[] bytes, YamlProblems problems) {
        boolean wide = bytes.length > 1 && (bytes[0] & bytes[1] & 0xFE) == 0xFE && bytes[0] != bytes[1];
        CharBuffer out = CharBuffer.allocate(bytes.length);
        CoderResult result = (wide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8)
                .newDecoder()
                .decode(ByteBuffer.wrap(bytes), out, true);
        String text = out.flip().toString();
        if (result.isError()) {
            problems.add(YamlPosition.after(text, text.length()), "this is not UTF-8: save the file in that encoding");
            return Optional.empty();
        }
        return Optional.of(text.startsWith("\uFEFF") ? text.substring(1) : text);
    }

    private List<YamlNode> documents() {
        List<YamlNode> documents = new ArrayList<>();
        next();
        Event event = next();
        for (; event instanceof DocumentStartEvent; event = next()) {
            YamlNode root = node(next(), 0);
            if (!(root instanceof YamlNode.Scalar scalar && scalar.kind() == YamlNode.Kind.NULL)) {
                documents.add(root);
            }
            next();
            anchors.clear();
        }
        if (documents.isEmpty()) {
            problems.add(position(event), EMPTY);
        }
        return documents;
    }

    private YamlNode node(Event event, int depth) {
        YamlPosition position = position(event);
        if (event instanceof AliasEvent alias) {
            Anchored anchored = anchors.get(alias.getAlias().getValue());
            if (anchored == null) {
                problems.add(position, "no complete value above has the anchor &" + name(alias));
                return new YamlNode.Refused(position);
            }
            count(position, anchored.nodes(), depth + anchored.levels());
            return anchored.node();
        }
        int nodesBefore = nodes;
        int deepestBefore = deepest;
        deepest = depth;
        count(position, 1, depth);
        refuseTag(event, position);
        YamlNode node = switch (event.getEventId()) {
            case Scalar -> scalar((ScalarEvent) event, position);
            case SequenceStart -> sequence(position, depth);
            case MappingStart -> mapping(position, depth);
            case Alias, Comment, DocumentEnd, DocumentStart, MappingEnd, SequenceEnd, StreamEnd, StreamStart ->
                throw new IllegalStateException("no node begins with " + event.getEventId());
        };
        ((NodeEvent) event)
                .getAnchor()
                .ifPresent(anchor ->
                        anchors.put(anchor.getValue(), new Anchored(node, nodes - nodesBefore, deepest - depth)));
        deepest = Math.max(deepest, deepestBefore);
        return node;
    }

    private void count(YamlPosition position, int more, int depth) {
        nodes += more;
        deepest = Math.max(deepest, depth);
        if (depth > DEPTH_LIMIT || nodes > NODE_LIMIT) {
            problems.addExceededLimit(
                    position,
                    depth > DEPTH_LIMIT
                            ? "nested deeper than %d levels".formatted(DEPTH_LIMIT)
                            : "more than %d values, with those that aliases repeat".formatted(NODE_LIMIT));
            throw new LimitExceeded();
        }
    }

    private void refuseTag(Event event, YamlPosition position) {
        Optional<String> tag = switch (event) {
            case ScalarEvent scalar -> scalar.getTag();
            case CollectionStartEvent collection -> collection.getTag();
            default -> Optional.empty();
        };
        tag.filter(found -> !CORE_TAG.matcher(found).matches())
                .ifPresent(found -> problems.add(
                        position, "tags (%s) are not supported: remove it".formatted(QuotedText.of(found))));
    }

    private static YamlNode scalar(ScalarEvent event, YamlPosition position) {
        boolean text = event.getTag().map(tag -> tag.endsWith(":str")).orElse(!event.isPlain());
        return new YamlNode.Scalar(
                position, event.getValue(), text ? YamlNode.Kind.TEXT : CoreSchema.kind(event.getValue()));
    }

    private YamlNode sequence(YamlPosition position, int depth) {
        List<YamlNode> items = new ArrayList<>();
        for (Event event = next(); event.getEventId() != Event.ID.SequenceEnd; event = next()) {
            items.add(node(event, depth + 1));
        }
        return new YamlNode.Sequence(position, items);
    }

    private YamlNode mapping(YamlPosition position, int depth) {
        Map<String, YamlNode.Entry> entries = new LinkedHashMap<>();
        for (Event event = next(); event.getEventId() != Event.ID.MappingEnd; event = next()) {
            YamlNode key = node(event, depth + 1);
            YamlNode value = node(next(), depth + 1);
            keyName(key).ifPresent(name -> {
                YamlNode.Entry first = entries.putIfAbsent(name, new YamlNode.Entry(key.position(), name, value));
                if (first != null) {
                    problems.add(
                            key.position(),
                            "duplicate key %s; the first is at %s".formatted(QuotedText.of(name), first.position()));
                }
            });
        }
        YamlNode.Entry merge = entries.remove("<<");
        if (merge != null) {
            merge(merge, entries);
        }
        return new YamlNode.Mapping(
                position, reached.map(YamlTree::position).orElse(position), List.copyOf(entries.values()));
    }

    /** Own keys come first, and then those of the earlier mappings. */
    private void merge(YamlNode.Entry merge, Map<String, YamlNode.Entry> entries) {
        for (YamlNode source :
                merge.value() instanceof YamlNode.Sequence several ? several.items() : List.of(merge.value())) {
            if (source instanceof YamlNode.Mapping merged) {
                merged.entries().forEach(entry -> entries.putIfAbsent(entry.key(), entry));
            } else if (!(source instanceof YamlNode.Refused)) {
                problems.add(merge.position(), "<< takes a mapping, or a list of them; found " + source.describe());
            }
        }
    }

    private Optional<String> keyName(YamlNode key) {
        if (key instanceof YamlNode.Refused) {
            return Optional.empty();
        }
        if (!(key instanceof YamlNode.Scalar scalar)
                || (scalar.kind() != YamlNode.Kind.TEXT && scalar.kind() != YamlNode.Kind.BOOLEAN)) {
            problems.add(key.position(), "a key must precede the colon; found " + key.describe());
            return Optional.empty();
        }
        return Optional.of(scalar.text());
    }

    private Event next() {
        try {
            Event event = events.next();
            reached = event.getEndMark();
            return event;
        } catch (IllegalArgumentException e) {
            // For an invalid escape such as \UFFFFFFFF, the library does not catch the exceptions of Integer and
            // Character.
            ScannerException refusal = new ScannerException("invalid escape sequence after this position", reached);
            refusal.addSuppressed(e);
            throw refusal;
        } catch (MarkedYamlEngineException | ReaderException e) {
            throw e;
        } catch (YamlEngineException e) {
            // Some exceptions of the library have no position, such as that for a line with too little indentation in
            // a flow collection.
            ScannerException refusal = new ScannerException(
                    "after this place: " + Objects.requireNonNullElse(e.getMessage(), "no reason given"), reached);
            refusal.addSuppressed(e);
            throw refusal;
        }
    }

    private static String name(NodeEvent event) {
        return event.getAnchor()
                .map(anchor -> QuotedText.line(anchor.getValue(), MESSAGE_LIMIT))
                .orElse("");
    }

    private static YamlPosition position(Event event) {
        return event.getStartMark().map(YamlTree::position).orElse(YamlPosition.START);
    }

    private static YamlPosition position(Mark grade) {
        return new YamlPosition(grade.getLine() + 1, grade.getColumn() + 1);
    }
}
