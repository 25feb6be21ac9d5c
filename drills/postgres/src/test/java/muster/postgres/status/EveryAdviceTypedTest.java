package muster.postgres.status;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import muster.engine.command.Suggestion;
import muster.postgres.status.PostgresFinding.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every kind of finding has a case on real servers that types its steps, or a reason why not. The manual names every kind. */
class EveryAdviceTypedTest {

    private static final List<Class<?>> CASES =
            List.of(NextStepsTest.class, PatroniStepsTest.class, ReplicationStepsTest.class, LimitStepsTest.class);

    private static final Map<Kind, String> NOT_TYPED = Map.of(
            Kind.POOLER, "the tests need no pooler to be installed, and the step only lists the servers behind it",
            Kind.NOT_READY,
                    "the server lets nobody ask where its log is, so the step reads /var/log/postgresql, where no test may write");

    @Test
    void everyKindWithAStep_hasACaseOrAReason() {
        assertThat(CASES).allMatch(type -> type.getAnnotation(Tag.class).value().equals("servers"));
        List<Kind> cured = CASES.stream()
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .map(method -> method.getAnnotation(Cures.class))
                .filter(Objects::nonNull)
                .flatMap(cures -> Stream.of(cures.value()))
                .toList();

        assertThat(Stream.of(Kind.values())
                        .filter(kind -> kind.severity() != PostgresFinding.Severity.NOTE && !cured.contains(kind)))
                .as("the kinds that no test @Cures")
                .containsExactlyInAnyOrderElementsOf(NOT_TYPED.keySet());
    }

    @Test
    void note_cannotHaveAStep() {
        assertThatThrownBy(() -> new FindingList().add(Kind.MANAGED, "a note", Suggestion.of("true")))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void manual_namesEveryKind() throws IOException {
        assertThat(Files.readString(Path.of("../../docs/status-postgres.md")))
                .contains(Stream.of(Kind.values())
                        .map(kind -> "`%s`"
                                .formatted(kind.name().toLowerCase(Locale.ROOT).replace('_', '-')))
                        .toList());
    }
}
