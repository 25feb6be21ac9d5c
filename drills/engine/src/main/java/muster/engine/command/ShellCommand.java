package muster.engine.command;

import com.google.errorprone.annotations.CompileTimeConstant;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A POSIX shell command that is built from words. Each word reaches the program as one argument, whatever characters it contains. Program
 * names and script texts are compile-time constants or resources of Muster, so no other text can become code; Error Prone rejects anything
 * else. Immutable.
 */
public final class ShellCommand {

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");

    /** Characters without a meaning between double quotes, not even for the history of an interactive shell. */
    private static final Pattern PLAIN_IN_DOUBLE_QUOTES = Pattern.compile("[A-Za-z0-9_@%+=:,./ ()';*<>-]+");

    private enum Kind {
        /** The words are a program and its arguments. */
        PROGRAM,
        /** The words are the arguments of a script. */
        SCRIPT,
        /** A list of several commands, to which no words can be added. */
        LIST
    }

    private final Kind kind;
    private final String script;
    private final List<String> words;

    private ShellCommand(Kind kind, String script, List<String> words) {
        this.kind = kind;
        this.script = script;
        this.words = List.copyOf(words);
        if (words.stream().anyMatch(word -> word.indexOf('\0') >= 0)) {
            throw new IllegalArgumentException("an argument of a command contains a NUL character");
        }
    }

    /** Creates a command from a program and its arguments. */
    public static ShellCommand of(@CompileTimeConstant String program, String... arguments) {
        return new ShellCommand(Kind.PROGRAM, "", List.of(program)).with(arguments);
    }

    /**
     * Creates a command from the text of a script. The script gets its arguments as {@code $1} and so on, followed by those that its caller
     * passes at run time.
     */
    public static ShellCommand script(@CompileTimeConstant String text, String... arguments) {
        return new ShellCommand(Kind.SCRIPT, text, List.of(arguments));
    }

    /**
     * Creates a command from a script in Muster's resources, like {@link #script}.
     *
     * @param neighbor a class in the package of the resource
     */
    public static ShellCommand resource(Class<?> neighbor, @CompileTimeConstant String name, String... arguments) {
        try (InputStream file = neighbor.getResourceAsStream(name)) {
            if (file == null) {
                throw new IllegalStateException("resource missing: " + name);
            }
            String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
            return new ShellCommand(Kind.SCRIPT, text, List.of(arguments));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Returns a copy of this script that begins with the functions of another one.
     *
     * @param functions a script that only defines functions
     * @throws IllegalStateException if one of them is not a script
     */
    public ShellCommand including(ShellCommand functions) {
        if (kind != Kind.SCRIPT || functions.kind != Kind.SCRIPT) {
            throw new IllegalStateException("only a script can include functions: " + script);
        }
        return new ShellCommand(kind, functions.script + script, words);
    }

    /** Recreates a command from its {@link #text()} in Muster's own ledger. Must not be used for any other text. */
    public static ShellCommand recorded(String text) {
        return new ShellCommand(Kind.LIST, text, List.of());
    }

    /**
     * Returns a copy with more arguments.
     *
     * @throws IllegalStateException if this is not a single program or script
     */
    public ShellCommand with(String... arguments) {
        return with(List.of(arguments));
    }

    /**
     * Returns a copy with more arguments.
     *
     * @throws IllegalStateException if this is not a single program or script
     */
    public ShellCommand with(List<String> arguments) {
        if (kind == Kind.LIST) {
            throw new IllegalStateException("only a single command takes arguments: " + script);
        }
        List<String> all = new ArrayList<>(words);
        all.addAll(arguments);
        return new ShellCommand(kind, script, all);
    }

    /** Returns a command that runs this one, and then the next one if this one succeeds. */
    public ShellCommand and(ShellCommand next) {
        return new ShellCommand(Kind.LIST, "%s && %s".formatted(grouped(), next.grouped()), List.of());
    }

    /** Returns the program and its arguments, or the arguments of a script. */
    public List<String> words() {
        return words;
    }

    /** Returns the text to execute with {@code sh}. */
    public String text() {
        return switch (kind) {
            case PROGRAM -> quoted();
            case SCRIPT -> words.isEmpty() ? script : "set -- %s \"$@\"\n%s".formatted(quoted(), script);
            case LIST -> script;
        };
    }

    /**
     * Returns a command that does the same, but whose text does not show what it does. It is for texts that a person may see in a file or in a
     * list of processes, and protects no secret. It needs no program besides the shell.
     */
    public ShellCommand concealed() {
        StringBuilder octal = new StringBuilder();
        for (byte each : text().getBytes(StandardCharsets.UTF_8)) {
            octal.append("\\0%03o".formatted(each & 0xff));
        }
        return script("text=$(printf %b \"$1\")\nshift\neval \"$text\"\n", octal.toString());
    }

    private String grouped() {
        return kind == Kind.SCRIPT ? "(\n%s\n)".formatted(text()) : text();
    }

    private String quoted() {
        return words.stream().map(ShellCommand::quote).collect(Collectors.joining(" "));
    }

    /** Quotes a text as one shell word, for a settings file that a script reads. Commands are built from words and do not need this. */
    public static String quote(String word) {
        if (PLAIN.matcher(word).matches()) {
            return word;
        }
        return word.contains("'") && PLAIN_IN_DOUBLE_QUOTES.matcher(word).matches()
                ? '"' + word + '"'
                : "'" + word.replace("'", "'\\''") + "'";
    }

    /** The same as {@link #text()}. */
    @Override
    public String toString() {
        return text();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ShellCommand command && command.text().equals(text());
    }

    @Override
    public int hashCode() {
        return text().hashCode();
    }
}
