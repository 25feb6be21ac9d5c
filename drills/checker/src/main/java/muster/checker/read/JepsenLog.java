package muster.checker.read;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.checker.history.EdnName;
import muster.checker.history.HistoryException;
import muster.checker.history.HistoryFormat;
import muster.checker.history.HistoryProblem;
import muster.checker.history.RecordedHistory;

/** Reads events in columns: process, type, function, value, and perhaps an error. In a log, they follow the name of the logger. */
final class JepsenLog {
    /** Group 1 is the logger's prefix, if there is one. A process with a name needs a known type, or any keywords would be an event. */
    static final Pattern EVENT = Pattern.compile(
            "(?m)^(?:([^\\r\\n]{0,200}?jepsen\\.(?:util|print):?(?:\\h+-)?)|\\h*\\d+(?=\\h+[\\w:\".-]+\\h+:\\w+\\h+:))?"
                    + "\\h*+(\\d{1,18}|:?nemesis|(?!:type\\h)[:\"]?[A-Za-z][\\w.-]*+\"?(?=\\h+:(?:invoke|ok|fail|info)\\h))"
                    + "\\h+:(\\w+)\\h+(:[^\\h\\v]+)");

    /** The prefix of Jepsen's logs of 2015, as Porcupine has them. */
    static final Pattern PORCUPINE_PREFIX = Pattern.compile("\\h*INFO\\h+jepsen\\.util\\h+-");

    private static final Pattern LOG_LINE = Pattern.compile("\\b(?:TRACE|DEBUG|INFO|WARN|ERROR)\\b");
    /** A type and a function in columns; or a process and a type at the start of a message, with or without the rest. */
    private static final Pattern LIKE_EVENT = Pattern.compile("(?<!:type|\\h)\\h++:(?:invoke|ok|fail|info)\\h+:"
            + "|(?:^|jepsen\\.[\\w.-]++:?(?:\\h+-)?)\\h*+\\d++\\h++(?i::?(?:invoke|ok|fail|info)\\b)"
            + "|jepsen\\.(?:util|print):?(?:\\h+-)?\\h++(?:\\d++\\h*+(?::|$)|\\{.*:type\\h)");

    private static final Pattern COLOR = Pattern.compile("\\e\\[[0-9;]*m");
    private static final EdnName[] COMMON = Stream.of("invoke", "ok", "read", "write", "add")
            .map(word -> new EdnName(word, true))
            .toArray(EdnName[]::new);
    private static final boolean[] LINE_END = ByteCursor.stops("\r\n");

    private JepsenLog() {}

    /** Reads all lines. A log has other messages too; but a line that looks like an event and is none is refused, never skipped. */
    static RecordedHistory read(ByteCursor in, HistoryFormat format) {
        return JepsenEvents.read(format, events -> addAll(in, events, format));
    }

    /** Returns the number of lines that are neither events nor blank. */
    private static int addAll(ByteCursor in, JepsenEvents events, HistoryFormat format) {
        Matcher event = EVENT.matcher("");
        boolean log = false;
        String prefix = null;
        int others = 0;
        while (in.peek() != ByteCursor.END) {
            int number = in.line();
            in.length = 0;
            if (in.skipWideSpace()) {
                continue;
            }
            in.keepUntil(LINE_END);
            in.take();
            String line = withoutColors(in.text());
            if (prefix != null && line.startsWith(prefix) && addPlain(events, line, prefix.length(), number)) {
                continue;
            }
            if (event.reset(line).lookingAt()) {
                prefix = line.substring(0, event.start(2));
                log |= event.group(1) != null;
                add(events, event, line, number, format);
            } else if (!line.isBlank()) {
                boolean comment = line.stripLeading().startsWith(";")
                        || line.stripLeading().startsWith("#");
                log |= !comment && LOG_LINE.matcher(line).find();
                if (comment || (log && !looksLikeEvent(line))) {
                    others++;
                } else {
                    events.refuse(HistoryProblem.SYNTAX.at(
                            number,
                            "process, :type, :function and value",
                            EdnParser.quote(line.strip().replace('\t', ' '))));
                }
            }
        }
        return others;
    }

    /** Jepsen's analysis quotes operations as maps, so what stands in braces is no event. */
    private static boolean looksLikeEvent(String line) {
        Matcher like = LIKE_EVENT.matcher(line);
        return like.find() && line.lastIndexOf('{', like.start()) <= line.lastIndexOf('}', like.start());
    }

    /** A log that was copied from a terminal has its escape sequences. */
    static String withoutColors(String text) {
        return text.indexOf('\u001B') < 0 ? text : COLOR.matcher(text).replaceAll("");
    }

    /**
     * Adds the most common kind of line, tabs and a number or nil, without the pattern and the parser, which take most of the time to read.
     *
     * @return false if the line is of another kind
     */
    private static boolean addPlain(JepsenEvents events, String line, int from, int number) {
        int type = line.indexOf("\t:", from);
        int function = type < 0 ? -1 : line.indexOf("\t:", type + 2);
        int value = function < 0 ? -1 : line.indexOf('\t', function + 2);
        if (value < 0 || !isNumber(line, from, type) || line.lastIndexOf(' ') > type) {
            return false;
        }
        boolean nil = line.length() == value + 4 && line.endsWith("nil");
        if (!nil && !isNumber(line, value + 1, line.length())) {
            return false;
        }
        EventFields fields = events.fields();
        fields.set(EventFields.PROCESS, Long.parseLong(line, from, type, 10));
        fields.set(EventFields.TYPE, keyword(line, type + 2, function));
        fields.set(EventFields.FUNCTION, keyword(line, function + 2, value));
        fields.set(EventFields.VALUE, nil ? null : (Object) Long.parseLong(line, value + 1, line.length(), 10));
        events.add(number);
        return true;
    }

    /** Spares a copy and its hash code for the words of nearly every line. */
    private static EdnName keyword(String line, int from, int to) {
        for (EdnName word : COMMON) {
            if (word.name().length() == to - from && line.startsWith(word.name(), from)) {
                return word;
            }
        }
        return new EdnName(line.substring(from, to), true);
    }

    private static boolean isNumber(String line, int from, int to) {
        for (int i = from; i < to; i++) {
            if (line.charAt(i) < '0' || line.charAt(i) > '9') {
                return false;
            }
        }
        return to > from && to - from <= 18;
    }

    private static void add(JepsenEvents events, Matcher event, String line, int number, HistoryFormat format) {
        EventFields fields = events.fields();
        String process = event.group(2).replace("\"", "").replace(":", "");
        fields.set(
                EventFields.PROCESS, isNumber(process, 0, process.length()) ? (Object) Long.valueOf(process) : process);
        fields.set(EventFields.TYPE, event.group(3));
        fields.set(EventFields.FUNCTION, new EdnName(event.group(4).substring(1), true));
        boolean mismatch = false;
        // The nemesis prints any object as its value.
        if (!events.isNemesis() && !line.substring(event.end()).isBlank()) {
            ByteCursor rest = new ByteCursor(line.substring(event.end()), number);
            try {
                fields.set(EventFields.VALUE, EdnParser.first(rest, false));
            } catch (HistoryException e) {
                events.refuse(e);
                return;
            }
            // A compare-and-set that failed with an error, or without its values, never reached the comparison.
            mismatch = format == HistoryFormat.PORCUPINE
                    && fields.get(EventFields.VALUE) instanceof List
                    && rest.peek() == ByteCursor.END;
        }
        events.add(number, mismatch);
    }
}
