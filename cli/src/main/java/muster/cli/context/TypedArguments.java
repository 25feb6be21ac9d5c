package muster.cli.context;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import muster.engine.application.ProbeSecrets;
import muster.engine.command.ForeignText;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.evidence.Passwords;

/**
 * The command line as the user typed it. An error suggests a corrected copy as the next command.
 *
 * @param words the words after {@code muster}
 */
public record TypedArguments(List<String> words) {

    /** The words after this one are no options. */
    private static final String END_OF_OPTIONS = "--";

    public TypedArguments {
        words = List.copyOf(words);
    }

    /** Returns a copy in which the first occurrence of a word is replaced. */
    TypedArguments replace(String wrong, String right) {
        List<String> corrected = new ArrayList<>(words);
        if (words.contains(wrong)) {
            corrected.set(words.indexOf(wrong), right);
        }
        return new TypedArguments(corrected);
    }

    /** Returns a copy without these options and their values, in either form: {@code --site prod} or {@code --site=prod}. */
    public TypedArguments without(String... options) {
        List<String> kept = new ArrayList<>();
        for (int index = 0; index < optionsEnd(); index++) {
            String word = words.get(index);
            if (List.of(options).contains(word)) {
                index++;
            } else if (Stream.of(options).noneMatch(option -> word.startsWith(option + "="))) {
                kept.add(word);
            }
        }
        kept.addAll(words.subList(optionsEnd(), words.size()));
        return new TypedArguments(kept);
    }

    /** Returns a copy without an option that takes no value. */
    public TypedArguments withoutSwitch(String option) {
        return new TypedArguments(
                words.stream().filter(word -> !word.equals(option)).toList());
    }

    /** Returns a copy in which an option has this value, and no other. */
    public TypedArguments with(String option, String value) {
        TypedArguments others = without(option);
        List<String> all = new ArrayList<>(others.words);
        all.addAll(others.optionsEnd(), List.of(option, value));
        return new TypedArguments(all);
    }

    /** Returns a copy with an option that takes no value. */
    public TypedArguments withSwitch(String option) {
        List<String> all = new ArrayList<>(words);
        all.add(optionsEnd(), option);
        return new TypedArguments(all);
    }

    /** Returns the whole command, quoted for a shell, on one line, with its passwords hidden. */
    public Suggestion suggestion() {
        return Suggestion.of(
                "%s",
                ShellCommand.of("muster")
                        .with(IntStream.range(0, words.size())
                                .mapToObj(this::shown)
                                .toList()));
    }

    private String shown(int index) {
        String word = ProbeSecrets.hideInArguments(words).get(index);
        if (word.startsWith("--user=") || (index > 0 && words.get(index - 1).equals("--user"))) {
            word = word.replaceFirst("(?s):.*", "");
        }
        if (word.startsWith("--notify=") || (index > 0 && words.get(index - 1).equals("--notify"))) {
            word = word.replaceFirst("(?s)(--notify=)?.*", "$1URL");
        }
        return Passwords.hide(word.contains("\n") ? ForeignText.line(word) : word);
    }

    private int optionsEnd() {
        return words.contains(END_OF_OPTIONS) ? words.indexOf(END_OF_OPTIONS) : words.size();
    }
}
