package muster.cli.context;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.command.ForeignText;
import muster.engine.command.Suggestion;
import muster.engine.error.ErrorMessage;
import muster.engine.error.UserException;
import muster.engine.evidence.Passwords;
import muster.engine.shape.SpellingSuggestion;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.OverwrittenOptionException;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Explains why picocli refused a command line. It suggests the corrected line if the mistake is a misspelling. It never suggests the line
 * without an unknown word, because that word may have been meant to prevent a fault, like {@code --dry-run}.
 */
final class UsageErrors {

    /** The command in a parameter's description that lists its values. */
    private static final Pattern LISTING = Pattern.compile("\\(see: muster ([a-z ]+)\\)");

    private final CommandSpec command;
    private final TypedArguments typed;

    UsageErrors(CommandSpec command, TypedArguments typed) {
        this.command = command;
        this.typed = typed;
    }

    UserException explain(ParameterException error) {
        return switch (error) {
            case UnmatchedArgumentException unmatched
            when !unmatched.getUnmatched().isEmpty() ->
                unknown(unmatched.getUnmatched().getFirst());
            case MissingParameterException missing ->
                missing(missing.getMissing().getFirst());
            case OverwrittenOptionException twice ->
                withHelp(CliError.OPTION_REPEATED.with(name(twice.getOverwritten())));
            case ParameterException _ when error.getArgSpec() != null && error.getValue() != null -> invalid(error);
            default ->
                withHelp(CliError.USAGE.with(Passwords.hide(
                        String.valueOf(error.getMessage()).lines().findFirst().orElse("invalid usage"))));
        };
    }

    private UserException unknown(String word) {
        if (word.startsWith("-")) {
            return unknownOption(word);
        }
        if (command.positionalParameters().isEmpty() && !command.subcommands().isEmpty()) {
            return unknownCommand(word);
        }
        // A misspelled subcommand was taken for the first parameter.
        return command.positionalParameters().stream()
                .flatMap(parameter -> parameter.originalStringValues().stream())
                .findFirst()
                .filter(first -> nearest(first, subcommands()).isPresent())
                .map(this::unknownCommand)
                .orElseGet(() -> withHelp(CliError.UNEXPECTED_ARGUMENT.with(commandName(), shown(word))));
    }

    private UserException unknownCommand(String word) {
        Optional<String> near = nearest(word, subcommands());
        if (near.equals(Optional.of(word))) {
            return withHelp(CliError.UNEXPECTED_ARGUMENT.with(commandName(), word));
        }
        String parent = command.parent() == null ? "" : commandName() + " ";
        return UserException.usage(
                CliError.UNKNOWN_COMMAND.with(parent + shown(word), didYouMean(near)),
                near.map(name -> typed.replace(word, name).suggestion()).orElseGet(this::help));
    }

    private List<String> subcommands() {
        return Stream.concat(
                        command.subcommands().keySet().stream(),
                        command.parent() == null ? Stream.of("help", "version") : Stream.empty())
                .toList();
    }

    /** Returns the command's words after {@code muster}, with which the error's line begins anyway. */
    private String commandName() {
        return command.qualifiedName().replaceFirst("^muster ", "");
    }

    private static String shown(String word) {
        return word.isEmpty() ? "\"\"" : ForeignText.line(Passwords.hide(word));
    }

    private UserException unknownOption(String word) {
        // The value may be a secret.
        String option = word.split("=", 2)[0];
        Optional<String> near = nearest(
                option, command.options().stream().map(OptionSpec::longestName).toList());
        return UserException.usage(
                CliError.UNKNOWN_OPTION.with(commandName(), shown(option), didYouMean(near)),
                near.map(name -> typed.replace(word, name + word.substring(option.length()))
                                .suggestion())
                        .orElseGet(this::help));
    }

    private UserException missing(ArgSpec argument) {
        String description = String.join(" ", argument.description());
        Matcher listing = LISTING.matcher(description);
        Suggestion next = listing.find() ? suggestion(listing.group(1)) : help();
        String subject = argument.isOption() ? name(argument) : commandName();
        return UserException.usage(
                CliError.ARGUMENT_MISSING.with(
                        subject, argument.paramLabel(), listing.replaceAll("").replaceAll(" ([.,])", "$1")),
                next);
    }

    private UserException invalid(ParameterException error) {
        ArgSpec argument = error.getArgSpec();
        String value = shown(error.getValue());
        Class<?> type = argument.auxiliaryTypes()[0];
        if (type == Path.class) {
            return UserException.usage(CliError.FILE_NAME_NEEDS_UTF8.with(name(argument)), "export LC_ALL=C.UTF-8");
        }
        if (!type.isEnum()) {
            return withHelp(CliError.UNEXPECTED_VALUE.with(name(argument), value, expected(type)));
        }
        List<String> values = Stream.of(Objects.requireNonNull(type.getEnumConstants()))
                .map(constant -> constant.toString().toLowerCase(Locale.ROOT))
                .toList();
        return UserException.usage(
                CliError.UNEXPECTED_VALUE.with(name(argument), value, "one of " + String.join(", ", values)),
                nearest(value, values)
                        .map(near -> corrected(argument, value, near))
                        .orElseGet(this::help));
    }

    private Suggestion corrected(ArgSpec argument, String wrong, String right) {
        return (argument instanceof OptionSpec option
                        ? typed.without(option.names())
                                .withoutSwitch(option.shortestName() + wrong)
                                .with(option.longestName(), right)
                        : typed.replace(wrong, right))
                .suggestion();
    }

    private static String expected(Class<?> type) {
        if (type == boolean.class) {
            return "true or false";
        }
        return type == double.class || type == Double.class ? "a number" : "a whole number";
    }

    /** Returns the known word that is misspelled, or else the only one that is abbreviated. */
    private static Optional<String> nearest(String word, List<String> known) {
        List<String> abbreviated =
                known.stream().filter(each -> each.startsWith(word)).toList();
        return abbreviated.size() == 1 ? Optional.of(abbreviated.getFirst()) : SpellingSuggestion.to(word, known);
    }

    private static String didYouMean(Optional<String> near) {
        return near.map("; did you mean %s?"::formatted).orElse("");
    }

    private static String name(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    }

    private UserException withHelp(ErrorMessage message) {
        return UserException.usage(message, help());
    }

    private Suggestion help() {
        return command.parent() == null ? Suggestion.of("muster --help") : suggestion(commandName() + " --help");
    }

    /** @param words the words after {@code muster}, from Muster's own definitions */
    private static Suggestion suggestion(String words) {
        return new TypedArguments(List.of(words.split(" ", -1))).suggestion();
    }
}
