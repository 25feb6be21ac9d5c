package muster.cli.screen;

import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.drill.Runbook;
import muster.engine.report.SampleEvidence;

/**
 * Makes a value of any type that a screen shows, with {@link #TEXT} for every text in it. For a sealed type or an enum, each round makes
 * another variant. A type that accepts only names or addresses gets an address.
 */
public record HostileValues(int round, String text) {

    /**
     * Clears the screen, hides a link, writes to the clipboard, returns to the start of the line, moves back, changes the colour with a single
     * character, reverses letters, and imitates a line and a control code of ours.
     */
    public static final String TEXT =
            "3.5\u001b[2J\u001b]8;;http://x\u0007\u001b]52;c;eA==\u0007\r\b\b\u009b32m\u007f\u202E\u2066\u200f"
                    + TerminalCode.ERASE_LINE + "\n\nhealthy";

    /** Enough rounds to make every variant. */
    static final int ROUNDS = 32;

    private static final int DEPTH = 12;

    HostileValues(int round) {
        this(round, TEXT);
    }

    Object make(Type type) {
        return make(type, 0);
    }

    private Object make(Type type, int depth) {
        if (type instanceof ParameterizedType generic) {
            return makeGeneric(generic, depth);
        }
        Class<?> raw = (Class<?>) type;
        return switch (raw.getName()) {
            case "java.lang.String" -> text;
            case "muster.engine.command.Suggestion" -> Suggestion.of("ls %s", text);
            case "boolean", "java.lang.Boolean" -> round % 2 == 0;
            case "int", "java.lang.Integer" -> round % 3;
            case "long", "java.lang.Long" -> 1L + round % 3;
            case "double", "java.lang.Double" -> 1.5;
            case "java.time.Duration" -> Duration.ofSeconds(5);
            case "java.time.Instant" -> Instant.EPOCH;
            case "java.net.URI" -> URI.create("http://127.0.0.1:2379");
            case "muster.engine.command.ShellCommand" -> ShellCommand.of("ls", text);
            case "java.nio.file.Path" -> Path.of("/folder", "a\u001b[2Jb");
            default -> makeOwn(raw, depth);
        };
    }

    private Object makeGeneric(ParameterizedType type, int depth) {
        Type[] arguments = type.getActualTypeArguments();
        return switch (type.getRawType().getTypeName()) {
            case "java.util.List", "java.util.Collection" ->
                depth > DEPTH ? List.of() : List.of(make(arguments[0], depth + 1));
            case "java.util.Map" -> Map.of(make(arguments[0], depth + 1), make(arguments[1], depth + 1));
            case "java.util.function.Function" -> (Function<Object, Object>) _ -> make(arguments[1], depth + 1);
            default -> throw new IllegalArgumentException("no value for " + type);
        };
    }

    private Object makeOwn(Class<?> type, int depth) {
        if (type == Drill.class) {
            Drill sample = SampleEvidence.drill();
            return new Drill(
                    TEXT,
                    TEXT,
                    TEXT,
                    List.of(TEXT),
                    TEXT,
                    sample.load(),
                    sample.timeline(),
                    sample.expect(),
                    new Runbook(TEXT, TEXT, TEXT, TEXT));
        }
        if (type.isEnum()) {
            Object constants = Objects.requireNonNull(type.getEnumConstants());
            return Array.get(constants, round % Array.getLength(constants));
        }
        if (type.isSealed()) {
            Class<?>[] variants = type.getPermittedSubclasses();
            return makeOwn(variants[round % variants.length], depth + 1);
        }
        if (!type.isRecord()) {
            throw new IllegalArgumentException("no value for " + type);
        }
        RecordComponent[] components = type.getRecordComponents();
        Object[] values = Arrays.stream(components)
                .map(component -> make(component.getGenericType(), depth + 1))
                .toArray();
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(values);
        } catch (InvocationTargetException e) {
            if (text.equals(TEXT)) {
                return new HostileValues(round, "127.0.0.1").makeOwn(type, depth);
            }
            throw new IllegalArgumentException("%s takes no %s".formatted(type, Arrays.toString(values)), e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
