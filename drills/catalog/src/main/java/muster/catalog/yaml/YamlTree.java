package muster.catalog.yaml;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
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
 * Parses the part of YAML 1.2 that is permitted in a drill: a single document with mappings, lists and scalars.
 * Reports anchors, aliases, tags, merge keys, directives, further documents, duplicate keys, and keys that are not
 * text.
 */
public final class YamlTree {

    private static final int DEPTH_LIMIT = 32;

    private static final int MESSAGE_LIMIT = 160;

    private final Iterator<Event> events;

    private final YamlProblems problems;

    private Optional<Mark> reached = Optional.empty();

    private YamlTree(Iterator<Event> events, YamlProblems problems) {
        this.events = events;
        this.problems = problems;
    }

    /**
     * Parses a text.
     *
     * @param problems receives the problems of the text
     * @return the root node; empty if the text is empty or not valid YAML
     */
    public static Optional<YamlNode> read(String text, YamlProblems problems) {
        LoadSettings settings = LoadSettings.builder().setUseMarks(true).build();
        try {
            return new YamlTree(new Parse(settings).parseString(text).iterator(), problems).document();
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
        }
        return Optional.empty();
    }

    private Optional<YamlNode> document() {
        next();
        Event first = next();
        if (!(first instanceof DocumentStartEvent start)) {
            problems.add(position(first), "the file is empty");
            return Optional.empty();
        }
        if (start.getSpecVersion().isPresent() || !start.getTags().isEmpty()) {
            problems.add(position(start), "directives (%YAML, %TAG) are not supported: remove the line");
        }
        YamlNode root = node(next(), 0);
        next();
        Event after = next();
        if (after.getEventId() != Event.ID.StreamEnd) {
            problems.add(position(after), "a file holds one drill: move this second document to a file of its own");
            return Optional.empty();
        }
        return Optional.of(root);
    }

    private YamlNode node(Event event, int depth) {
        YamlPosition position = position(event);
        if (depth > DEPTH_LIMIT) {
            problems.add(position, "nested deeper than %d levels".formatted(DEPTH_LIMIT));
            skip(event);
            return new YamlNode.Refused(position);
        }
        if (event instanceof AliasEvent alias) {
            problems.add(position, "aliases (*%s) are not supported: repeat the value".formatted(name(alias)));
            return new YamlNode.Refused(position);
        }
        if (event instanceof NodeEvent decorated) {
            refuseDecoration(decorated, position);
        }
        return switch (event.getEventId()) {
            case Scalar -> scalar((ScalarEvent) event, position);
            case SequenceStart -> sequence(position, depth);
            case MappingStart -> mapping(position, depth);
            case Alias, Comment, DocumentEnd, DocumentStart, MappingEnd, SequenceEnd, StreamEnd, StreamStart ->
                throw new IllegalStateException("no node begins with " + event.getEventId());
        };
    }

    private void refuseDecoration(NodeEvent event, YamlPosition position) {
        if (event.getAnchor().isPresent()) {
            problems.add(position, "anchors (&%s) are not supported: remove it".formatted(name(event)));
        }
        Optional<String> tag = switch (event) {
            case ScalarEvent scalar -> scalar.getTag();
            case CollectionStartEvent collection -> collection.getTag();
            default -> Optional.empty();
        };
        tag.ifPresent(found ->
                problems.add(position, "tags (%s) are not supported: remove it".formatted(QuotedText.of(found))));
    }

    private static YamlNode scalar(ScalarEvent event, YamlPosition position) {
        return new YamlNode.Scalar(
                position, event.getValue(), event.isPlain() ? CoreSchema.kind(event.getValue()) : YamlNode.Kind.TEXT);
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
        return new YamlNode.Mapping(position, List.copyOf(entries.values()));
    }

    private Optional<String> keyName(YamlNode key) {
        if (key instanceof YamlNode.Refused) {
            return Optional.empty();
        }
        if (!(key instanceof YamlNode.Scalar scalar) || scalar.kind() != YamlNode.Kind.TEXT) {
            problems.add(key.position(), "a key must precede the colon; found " + key.describe());
            return Optional.empty();
        }
        if (scalar.text().equals("<<")) {
            problems.add(key.position(), "merge keys (<<) are not supported: repeat the keys");
            return Optional.empty();
        }
        return Optional.of(scalar.text());
    }

    private void skip(Event event) {
        int open = event instanceof CollectionStartEvent ? 1 : 0;
        while (open > 0) {
            Event next = next();
            if (next instanceof CollectionStartEvent) {
                open++;
            } else if (next.getEventId() == Event.ID.MappingEnd || next.getEventId() == Event.ID.SequenceEnd) {
                open--;
            }
        }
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
