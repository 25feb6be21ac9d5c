package muster.cli.flags;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import muster.checker.history.HistoryFormat;
import muster.checker.model.ModelKind;
import muster.checker.model.ModelOptions;
import muster.checker.txn.ConsistencyLevel;
import muster.cli.context.CliError;
import muster.engine.error.UserException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How to read and understand a recorded history. */
public final class HistoryFlags {
    /** The meanings of a read that returned nil. */
    enum NilMeaning {
        any,
        unset
    }

    @Option(
            names = "--model",
            paramLabel = "MODEL",
            completionCandidates = ModelNames.class,
            description = "One of the models below (default: as the functions show).")
    private @Nullable String model;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            completionCandidates = FormatNames.class,
            description = "muster, jepsen-edn, jepsen-json, jepsen-text or porcupine (default: as the file shows).")
    private @Nullable String format;

    @Option(
            names = "--initial",
            paramLabel = "VALUE",
            description = "State before the first operation, in EDN or JSON.")
    private @Nullable String initial;

    @Option(
            names = "--nil",
            paramLabel = "any|unset",
            description = "Meaning of a read of nil (default: any for Jepsen's registers, as in Knossos).")
    private @Nullable NilMeaning nil;

    @Option(names = "--allow-negative", description = "Accept negative balances in a bank.")
    private boolean allowNegative;

    @Option(
            names = "--consistency",
            paramLabel = "LEVEL",
            completionCandidates = LevelNames.class,
            description = "Level of transactions: ${COMPLETION-CANDIDATES} (default).")
    private @Nullable String consistency;

    @Option(
            names = "--final-reads",
            description = "Judge a set, counter or queue only by its end, as for an eventually consistent store.")
    private boolean finalReads;

    /**
     * Returns the format; null if the file is to show it.
     *
     * @throws UserException if there is no such format
     */
    public @Nullable HistoryFormat format() {
        return format == null ? null : choice("--format", format, HistoryFormat.values(), HistoryFormat::id);
    }

    /**
     * Returns what the flags say about the model.
     *
     * @throws UserException if there is no such model
     */
    public ModelOptions options() {
        return new ModelOptions(
                model == null
                        ? null
                        : choice(
                                "--model",
                                model.replaceFirst("^cas-", "").replace("long-fork", "rw-register"),
                                ModelKind.values(),
                                ModelKind::id),
                initial,
                nil == null ? null : nil == NilMeaning.any,
                allowNegative,
                level(consistency),
                finalReads);
    }

    /** Returns the level that {@code --consistency} names; null without the option. */
    static @Nullable ConsistencyLevel level(@Nullable String word) {
        return word == null ? null : choice("--consistency", word, ConsistencyLevel.values(), ConsistencyLevel::id);
    }

    private static <T> T choice(String option, String word, T[] choices, Function<T, String> id) {
        for (T choice : choices) {
            if (id.apply(choice).equalsIgnoreCase(word)) {
                return choice;
            }
        }
        List<String> names = Arrays.stream(choices).map(id).toList();

        throw UserException.usage(
                CliError.UNKNOWN_CHOICE.with(option, word, String.join(", ", names)), "muster check --help");
    }

    /** The values of {@code --model}. */
    static final class ModelNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(ModelKind.values()).map(ModelKind::id).iterator();
        }
    }

    /** The values of {@code --consistency}. */
    static final class LevelNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(ConsistencyLevel.values())
                    .map(ConsistencyLevel::id)
                    .iterator();
        }
    }

    /** The values of {@code --format}. */
    static final class FormatNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Arrays.stream(HistoryFormat.values()).map(HistoryFormat::id).iterator();
        }
    }
}
