package muster.checker.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.checker.history.HistoryException;
import muster.checker.model.ModelKind;
import muster.checker.model.ModelOptions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Renames, drops and reorders the fields of histories in seeded ways. The verdict is the same, or the history is refused. */
class FieldMutationTest {
    private static final int ROUNDS = Integer.getInteger("muster.mutations", 300);
    private static final Pattern FIELD =
            Pattern.compile(":(process|type|f|key|value) (.*?)(?=, :(?:type|f|key|value) |}$)");
    private static final Map<String, List<String>> OTHER_NAMES = Map.of(
            "process", List.of("client", "proc", "Process"),
            "type", List.of("kind", "status", "Type"),
            "f", List.of("op", "function", "F"),
            "key", List.of("k", "Key", "kye", "key_id", "register"),
            "value", List.of("val", "v", "result", "Value"));

    private enum Notation {
        EDN,
        JSON_LINES,
        JSON_ARRAY,
        COLUMNS
    }

    @ParameterizedTest
    @EnumSource
    void changedFields_giveTheSameVerdictOrARefusal(ModelKind model) {
        ModelCases cases = ModelCases.of(model);
        List<String> histories = Stream.of(cases.holds(), cases.broken(), cases.undecided())
                .flatMap(List::stream)
                .toList();
        int refused = 0;
        for (int seed = 0; seed < ROUNDS; seed++) {
            Random random = new Random(seed * 0x9E3779B97F4A7C15L);
            Notation notation = pick(List.of(Notation.values()), random);
            List<Map<String, String>> events = events(keyed(histories, notation, random));
            ModelOptions options = new ModelOptions(model, null, null, false);
            VerdictKind expected =
                    Histories.check(write(events, notation), options).verdict();
            boolean reorders = mutate(events, notation, random);
            String mutated = write(events, notation);
            try {
                assertThat(Histories.check(mutated, options).verdict())
                        .as("seed %d:%n%s", seed, mutated)
                        .isEqualTo(expected);
            } catch (HistoryException e) {
                assertThat(reorders).as("seed %d: %s", seed, e.getMessage()).isFalse();
                assertThat(e.line()).as("seed %d: %s", seed, e.getMessage()).isPositive();
                refused++;
            }
        }
        assertThat(refused).as("both results must be common").isBetween(ROUNDS / 10, ROUNDS * 9 / 10);
    }

    private static String keyed(List<String> histories, Notation notation, Random random) {
        String first = pick(histories, random);
        String second = pick(histories, random);
        int form = random.nextInt(3);
        if (form == 0 && notation != Notation.COLUMNS) {
            return ModelCases.withKeyField(first, 1) + ModelCases.withKeyField(second, 2);
        }
        // Only an invocation of [key nil] shows that the values are tuples.
        return form == 1 && (first + second).contains(":value nil")
                ? ModelCases.withTuples(first, 1) + ModelCases.withTuples(second, 2)
                : first;
    }

    /** Changes one field of one event or of all. Returns true if only the order changed, which must not be refused. */
    private static boolean mutate(List<Map<String, String>> events, Notation notation, Random random) {
        String field = pick(List.copyOf(events.getFirst().keySet()), random);
        String name = pick(OTHER_NAMES.getOrDefault(field, List.of()), random);
        int kind = notation == Notation.COLUMNS ? 0 : random.nextInt(3);
        boolean onlyKeys = field.equals("key")
                || events.stream()
                        .allMatch(event -> event.getOrDefault(field, "").matches("\\[\\d nil]"));
        // Without any key, the file is another valid history: that of one object.
        boolean all = random.nextBoolean() && !(kind == 0 && onlyKeys);
        for (Map<String, String> event : all ? events : List.of(pick(events, random))) {
            List<String> order = new ArrayList<>(kind == 2 ? event.keySet() : List.of(field));
            Collections.shuffle(order, random);
            for (String each : order) {
                String value = event.remove(each);
                if (kind > 0) {
                    event.put(kind == 1 ? name : each, value);
                }
            }
        }
        return kind == 2;
    }

    private static List<Map<String, String>> events(String edn) {
        List<Map<String, String>> events = new ArrayList<>();
        for (String line : edn.lines().toList()) {
            Map<String, String> event = new LinkedHashMap<>();
            for (Matcher field = FIELD.matcher(line); field.find(); ) {
                event.put(field.group(1), field.group(2));
            }
            events.add(event);
        }
        return events;
    }

    private static String write(List<Map<String, String>> events, Notation notation) {
        Stream<String> lines = events.stream().map(event -> switch (notation) {
            case COLUMNS -> String.join("\t", event.values());
            case EDN -> edn(event);
            case JSON_LINES, JSON_ARRAY ->
                edn(event)
                        .replaceAll(":(\\w+)", "\"$1\"")
                        .replace("nil", "null")
                        .replaceAll("(\\{|, )(\"\\w+\"|\\d) ", "$1$2: ");
        });
        return notation == Notation.JSON_ARRAY
                ? lines.collect(Collectors.joining(",", "[", "]"))
                : lines.collect(Collectors.joining("\n"));
    }

    private static String edn(Map<String, String> event) {
        return event.entrySet().stream()
                .map(field -> ":" + field.getKey() + " " + field.getValue())
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
