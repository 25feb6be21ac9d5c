package muster.kubernetes.settings;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses unit files, command lines and environment files by systemd.syntax(7), systemd.service(5) and systemd.exec(5). */
final class SystemdSyntax {

    private static final String NAME = "[A-Za-z_][A-Za-z0-9_]*";
    private static final Pattern WHOLE_VARIABLE = Pattern.compile("\\$(" + NAME + ")");
    private static final Pattern INNER_VARIABLE = Pattern.compile("\\$\\$|\\$\\{(" + NAME + ")}");
    private static final Pattern NUMERIC_ESCAPE = Pattern.compile("x([0-9A-Fa-f]{2})|([0-3][0-7]{2})");
    private static final String ESCAPES = "abfnrstv\\\"'";
    private static final String ESCAPED = "\007\b\f\n\r \t\013\\\"'";

    private SystemdSyntax() {}

    /** Returns the assignments in the section {@code [Service]} of a unit file, in their order. */
    static List<Map.Entry<String, String>> service(String text) {
        List<Map.Entry<String, String>> assignments = new ArrayList<>();
        boolean inside = false;
        for (String line : logicalLines(text)) {
            int equals = line.indexOf('=');
            if (line.startsWith("[")) {
                inside = line.equals("[Service]");
            } else if (inside && equals > 0) {
                assignments.add(Map.entry(
                        line.substring(0, equals).strip(),
                        line.substring(equals + 1).strip()));
            }
        }
        return assignments;
    }

    private static List<String> logicalLines(String text) {
        List<String> lines = new ArrayList<>();
        StringBuilder joined = new StringBuilder();
        for (String line : text.lines().toList()) {
            if (line.stripLeading().startsWith("#") || line.stripLeading().startsWith(";")) {
                continue;
            }
            int backslashes = 0;
            while (backslashes < line.length() && line.charAt(line.length() - 1 - backslashes) == '\\') {
                backslashes++;
            }
            if (backslashes % 2 == 1) {
                joined.append(line, 0, line.length() - 1).append(' ');
            } else {
                lines.add(joined.append(line).toString().strip());
                joined.setLength(0);
            }
        }
        lines.add(joined.toString().strip());
        return lines;
    }

    /** Splits a value of a unit file into words, and removes their quotes and C escapes. */
    static List<String> words(String value) {
        return words(value, true);
    }

    private static List<String> words(String value, boolean escapesOfC) {
        List<String> words = new ArrayList<>();
        StringBuilder word = new StringBuilder();
        boolean begun = false;
        char quote = 0;
        int at = 0;
        while (at < value.length()) {
            char next = value.charAt(at++);
            if (quote == 0 && " \t\r\n".indexOf(next) >= 0) {
                if (begun) {
                    words.add(word.toString());
                }
                word.setLength(0);
                begun = false;
                continue;
            }
            begun = true;
            if (next == '\\' && at < value.length()) {
                if (escapesOfC) {
                    at = unescape(value, at, word);
                } else {
                    word.append(value.charAt(at++));
                }
            } else if (quote != 0 && next == quote) {
                quote = 0;
            } else if (quote == 0 && (next == '"' || next == '\'')) {
                quote = next;
            } else {
                word.append(next);
            }
        }
        if (begun) {
            words.add(word.toString());
        }
        return words;
    }

    /** Appends the escape that begins after a backslash, and returns its end. systemd keeps an unknown one as it is. */
    private static int unescape(String value, int at, StringBuilder word) {
        Matcher number = NUMERIC_ESCAPE.matcher(value).region(at, value.length());
        if (number.lookingAt()) {
            String hexadecimal = number.group(1);
            word.append((char)
                    (hexadecimal == null ? Integer.parseInt(number.group(2), 8) : Integer.parseInt(hexadecimal, 16)));
            return number.end();
        }
        int known = ESCAPES.indexOf(value.charAt(at));
        word.append(known < 0 ? "\\" + value.charAt(at) : String.valueOf(ESCAPED.charAt(known)));
        return at + 1;
    }

    /** Replaces variables: {@code $NAME} as a whole word by the words of its value, {@code ${NAME}} in place. */
    static List<String> expand(List<String> words, Map<String, String> environment) {
        List<String> expanded = new ArrayList<>();
        for (String word : words) {
            Matcher whole = WHOLE_VARIABLE.matcher(word);
            if (whole.matches()) {
                expanded.addAll(words(environment.getOrDefault(whole.group(1), ""), false));
            } else {
                expanded.add(INNER_VARIABLE
                        .matcher(word)
                        .replaceAll(found -> Matcher.quoteReplacement(
                                found.group(1) == null ? "$" : environment.getOrDefault(found.group(1), ""))));
            }
        }
        return expanded;
    }

    /** Returns the variables of an environment file. Like systemd, it ignores lines such as {@code export A=1}. */
    static Map<String, String> environment(String text) {
        Map<String, String> variables = new LinkedHashMap<>();
        String file = text.replace("\r\n", "\n") + "\n";
        int at = 0;
        while (at < file.length()) {
            int end = file.indexOf('\n', at);
            String line = file.substring(at, end);
            int equals = line.indexOf('=');
            if (equals < 0 || line.strip().startsWith("#") || line.strip().startsWith(";")) {
                at = end + 1;
                continue;
            }
            String name = line.substring(0, equals).strip();
            StringBuilder value = new StringBuilder();
            at = value(file, at + equals + 1, value);
            if (name.matches(NAME)) {
                variables.put(name, value.toString());
            }
        }
        return variables;
    }

    /** Reads a value, and returns the beginning of the next line. Quotes count only before the first unquoted character. */
    private static int value(String file, int from, StringBuilder value) {
        int at = from;
        int kept = 0;
        char quote = 0;
        boolean unquoted = false;
        while (at < file.length()) {
            char next = file.charAt(at++);
            boolean blank = quote == 0 && (next == ' ' || next == '\t');
            if (quote == 0 && next == '\n') {
                break;
            } else if (next == '\\' && quote != '\'' && at < file.length()) {
                char escaped = file.charAt(at++);
                if (escaped != '\n') {
                    value.append(quote == '"' && "\"\\`$".indexOf(escaped) < 0 ? "\\" : "")
                            .append(escaped);
                }
                unquoted = quote == 0;
            } else if (quote != 0 && next == quote) {
                quote = 0;
            } else if (quote == 0 && !unquoted && (next == '"' || next == '\'')) {
                quote = next;
            } else if (!blank || unquoted) {
                value.append(next);
                unquoted = quote == 0;
            }
            kept = blank ? kept : value.length();
        }
        value.setLength(kept);
        return at;
    }
}
