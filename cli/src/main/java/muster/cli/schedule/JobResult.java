package muster.cli.schedule;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.checker.verdict.VerdictKind;
import muster.engine.application.ApplicationImpact;
import muster.engine.check.Quantities;
import muster.engine.command.ForeignText;
import muster.engine.error.Exit;
import muster.engine.evidence.Passwords;
import muster.engine.json.StoredNames;
import org.jspecify.annotations.Nullable;

/**
 * How one run of a job ended.
 *
 * @param worse one sentence for each figure that is worse than in earlier runs
 * @param undelivered why the POST failed; null if it did not
 * @param stopped of {@code impact}: the most applications that one loss stops
 */
public record JobResult(
        Instant ended,
        int exit,
        String sentence,
        List<String> worse,
        @Nullable String undelivered,
        @Nullable Long stopped) {
    private static final List<String> STOPS = Stream.of(ApplicationImpact.Effect.values())
            .filter(ApplicationImpact.Effect::stops)
            .map(effect -> StoredNames.kebab(effect.name()))
            .toList();

    /** Takes the sentence from what a command printed with {@code -o json}. */
    static JobResult of(int exit, String printed) {
        List<String> sentences = new ArrayList<>();
        List<String> worse = new ArrayList<>();
        Long stopped = null;
        try {
            JsonNode root = new ObjectMapper().readTree(printed);
            if (root.has("losses")) {
                stopped = 0L;
                for (JsonNode loss : root.path("losses")) {
                    sentences.add(loss.path("sentence").asText());
                    stopped = Math.max(
                            stopped,
                            loss.findValuesAsText("effect").stream()
                                    .filter(STOPS::contains)
                                    .count());
                }
            }
            root.path("worse").forEach(each -> worse.add(each.asText()));
            (root.isArray() ? root : List.of(root)).forEach(document -> sentences.addAll(sentences(document)));
            if (sentences.isEmpty() && root.path(0).has("met")) {
                sentences.add("All %d requirements are met".formatted(root.size()));
            }
        } catch (JsonProcessingException _) {
            sentences.add("The command printed an incomplete result");
        }
        String text = sentences.stream()
                .distinct()
                .map(each -> each.endsWith(".") ? each : each + ".")
                .collect(Collectors.joining(" "));
        return new JobResult(
                Instant.now(),
                exit,
                text.isEmpty()
                        ? "The command ended with %d and without a result.".formatted(exit)
                        : Passwords.hide(ForeignText.line(text)),
                worse,
                null,
                stopped);
    }

    private static List<String> sentences(JsonNode document) {
        if (document.has("sentence")) {
            return List.of(document.path("sentence").asText());
        }
        if (document.has("error")) {
            return List.of(
                    document.path("error").asText(),
                    "Next: " + document.path("next").asText());
        }
        if (document.has("met")) {
            return document.path("met").asBoolean()
                    ? List.of()
                    : List.of("%s: %s"
                            .formatted(
                                    document.path("name").asText(),
                                    document.path("found").asText().replaceFirst("^$", "missing")));
        }
        List<String> status = new ArrayList<>();
        for (String part : List.of("k3s", "etcd", "postgres")) {
            document.path(part).findValuesAsText("summary").forEach(summary -> status.add(part + ": " + summary));
        }
        Stream.concat(document.findValues("findings").stream(), Stream.of(document.path("warnings")))
                .forEach(findings -> findings.forEach(finding -> status.add(
                        finding.path("message").asText(finding.path("words").asText(finding.asText())))));
        if (document.path("exit").asInt() == Exit.UNDECIDED) {
            document.path("notChecked").forEach(part -> status.add("Not checked: " + part.asText()));
        }
        return status;
    }

    JobResult with(List<String> moreWorse, @Nullable String failure) {
        return new JobResult(
                ended,
                exit,
                sentence,
                Stream.concat(worse.stream(), moreWorse.stream()).toList(),
                failure,
                stopped);
    }

    /** Notes if a loss stops more applications than at the run before. */
    JobResult after(JobResult before) {
        return stopped == null || before.stopped == null || stopped <= before.stopped
                ? this
                : with(
                        List.of("One loss stops up to %s; the run before had %d."
                                .formatted(Quantities.count(stopped, "application"), before.stopped)),
                        undelivered);
    }

    /** Returns the verdict, or how else it ended. */
    public String outcome() {
        return Stream.of(VerdictKind.values())
                .filter(verdict -> verdict.exit() == exit)
                .map(VerdictKind::toString)
                .findFirst()
                .orElse(exit == Exit.UNRECOVERED ? "NOT RECOVERED" : "failed");
    }

    /** Returns the sentence, and a line for each figure that is worse. */
    public String text() {
        return sentence + worse.stream().map(figure -> "\nWorse: " + figure).collect(Collectors.joining());
    }
}
