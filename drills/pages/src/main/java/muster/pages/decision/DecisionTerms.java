package muster.pages.decision;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.command.Suggestion;
import muster.engine.drill.DecisionOption;
import muster.engine.drill.DrillDecision;
import muster.engine.error.UserException;
import muster.pages.error.PageError;

/**
 * What a person says about a decision, as opposed to what the runs say. A record stores it in a comment, so that it can be checked and
 * written again. A text is empty if it was not given.
 *
 * @param decision the name of a shared decision; empty for that of the runs' drills
 * @param subject the system that the decision is about; empty for the site of the runs
 * @param title the title of the record
 * @param choice the name of the chosen option
 * @param considered the names of further options, which the decision does not describe
 */
public record DecisionTerms(String decision, String subject, String title, String choice, List<String> considered) {

    /** Nothing was said. */
    public static final DecisionTerms NONE = new DecisionTerms("", "", "", "", List.of());

    /** Its number rises when the wording of a record changes, because a record is checked against that wording. */
    private static final String OPENING = "<!-- muster-terms/2";

    private static final Pattern COMMENT = Pattern.compile("(?m)^<!-- muster-terms/[12]((?: [a-z]++=\\S*+)*+) -->$");

    public DecisionTerms {
        considered = List.copyOf(considered);
    }

    /** Returns the terms in the generated part of a record; empty if it has none, as the records of earlier versions. */
    static Optional<DecisionTerms> in(String generated) {
        Matcher comment = COMMENT.matcher(generated);
        if (!comment.find()) {
            return Optional.empty();
        }
        List<String> fields = List.of(comment.group(1).strip().split(" ", -1));
        return Optional.of(new DecisionTerms(
                first(fields, "decision"),
                first(fields, "for"),
                first(fields, "title"),
                first(fields, "use"),
                values(fields, "consider").toList()));
    }

    /** True if the generated part of a record has today's wording. */
    static boolean currentIn(String generated) {
        return generated.contains(OPENING);
    }

    private static String first(List<String> fields, String name) {
        return values(fields, name).findFirst().orElse("");
    }

    private static Stream<String> values(List<String> fields, String name) {
        return fields.stream()
                .filter(field -> field.startsWith(name + "="))
                // A percent sign that an edit has separated from its digits stands for itself.
                .map(field -> field.substring(name.length() + 1).replaceAll("%(?!\\p{XDigit}{2})", "%25"))
                .map(value -> URLDecoder.decode(value, StandardCharsets.UTF_8));
    }

    /** Returns the comment that stores these terms. */
    String comment() {
        return fields().stream()
                .map(field ->
                        " %s=%s".formatted(field.name(), URLEncoder.encode(field.value(), StandardCharsets.UTF_8)))
                .collect(Collectors.joining("", OPENING, " -->"));
    }

    /** Returns the command that writes a record with these terms from the runs of a basis. */
    Suggestion command(DecisionBasis basis) {
        Suggestion command = basis.command();
        for (Given field : fields()) {
            command = Suggestion.of("%s --%s %s", command, field.name(), field.value());
        }
        return command;
    }

    /** Returns every option: those that drills measure, the decision's alternatives, and those that the person adds. */
    List<DecisionOption> options(DrillDecision asked) {
        List<DecisionOption> known = Stream.concat(asked.options().stream(), asked.alternatives().stream())
                .toList();
        return Stream.concat(
                        known.stream(),
                        considered.stream()
                                .distinct()
                                .filter(name -> known.stream()
                                        .noneMatch(option -> option.name().equalsIgnoreCase(name)))
                                .map(name -> new DecisionOption(name, List.of(), 0, "", "")))
                .toList();
    }

    /**
     * Returns the chosen option; empty if none is chosen.
     *
     * @throws UserException a usage error if there is no option of that name
     */
    @CanIgnoreReturnValue
    public Optional<DecisionOption> requireChoiceIn(DrillDecision asked) {
        List<DecisionOption> options = options(asked);
        Optional<DecisionOption> chosen = options.stream()
                .filter(option -> option.name().equalsIgnoreCase(choice))
                .findFirst();
        if (chosen.isEmpty() && !choice.isEmpty()) {
            throw UserException.usage(
                    PageError.UNKNOWN_OPTION.with(
                            choice, options.stream().map(DecisionOption::name).collect(Collectors.joining("; "))),
                    "muster adr --help");
        }
        return chosen;
    }

    /** Returns a copy with another choice. */
    public DecisionTerms choosing(String option) {
        return new DecisionTerms(decision, subject, title, option, considered);
    }

    /** Returns these terms, with the title, the choice and the options of earlier ones where these have none. */
    DecisionTerms or(DecisionTerms earlier) {
        return new DecisionTerms(
                decision,
                subject,
                title.isEmpty() ? earlier.title : title,
                choice.isEmpty() ? earlier.choice : choice,
                considered.isEmpty() ? earlier.considered : considered);
    }

    /** Returns the name of the system that the decision is about. */
    String subject(DecisionBasis basis) {
        return subject.isEmpty() ? basis.site() : subject;
    }

    /** One term, under the name of its option on the command line. */
    private record Given(String name, String value) {}

    private List<Given> fields() {
        List<Given> fields = new ArrayList<>(List.of(
                new Given("decision", decision),
                new Given("for", subject),
                new Given("title", title),
                new Given("use", choice)));
        considered.forEach(option -> fields.add(new Given("consider", option)));
        return fields.stream().filter(field -> !field.value().isEmpty()).toList();
    }
}
