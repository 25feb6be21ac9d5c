package muster.study.exam;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.engine.evidence.TypedCommand;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import org.jspecify.annotations.Nullable;

/**
 * What the candidate of an exam typed.
 *
 * @param commands those in Muster's shells
 * @param answers the leaders and terms named in the exam's terminal, in order; null if nobody was asked to look, as with the reference solution
 */
public record CandidateInput(
        List<TypedCommand> commands, @Nullable List<String> answers) {
    /** For an exam without a candidate. */
    public static final CandidateInput NOBODY = new CandidateInput(List.of(), null);

    private static final Pattern QUERY = Pattern.compile("\\betcdctl\\b.*\\b(?:endpoint|ep) +status\\b");

    /** True if a line names a member and a term, and does not ask what is missing. */
    public static boolean isAnswer(String line) {
        return words(line).size() > 1 && words(line).stream().anyMatch(word -> word.matches("[0-9]+"));
    }

    /** Returns what does not show that the candidate saw this leader while a member was down; empty if something does. Only the last answer counts. */
    Optional<String> missingLook(LeadershipView.AgreedLeader agreed, List<Member> members, Instant from, Instant to) {
        if (answers == null) {
            return Optional.empty();
        }
        if (answers.isEmpty()) {
            // A shell's history has whole seconds.
            boolean queried = commands.stream()
                    .anyMatch(command -> QUERY.matcher(command.text()).find()
                            && command.at().getEpochSecond() >= from.getEpochSecond()
                            && !command.at().isAfter(to));
            return queried ? Optional.empty() : Optional.of("you have not named their leader and its term");
        }
        Set<String> named = words(answers.getLast()).stream()
                .filter(word -> word.matches("[0-9]+")
                        || members.stream().anyMatch(member -> member.name().equalsIgnoreCase(word)))
                .collect(Collectors.toSet());
        return named.equals(Set.of(agreed.leader().toLowerCase(Locale.ROOT), Long.toString(agreed.term())))
                ? Optional.empty()
                : Optional.of("\"%s\" is not their leader and its term".formatted(answers.getLast()));
    }

    private static List<String> words(String line) {
        return List.of(line.toLowerCase(Locale.ROOT).strip().split("[\\s,;:=]+|\\.$", 0));
    }
}
