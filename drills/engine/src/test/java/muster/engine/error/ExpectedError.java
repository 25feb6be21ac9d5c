package muster.engine.error;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.function.Consumer;

/** A requirement on a thrown error that does not depend on its wording: {@code .satisfies(error(NO_AGENT_ON_NODE).with("node", "n1"))}. */
public final class ExpectedError implements Consumer<Throwable> {

    private final ErrorTemplate template;
    private final Consumer<Map<String, String>> arguments;

    private ExpectedError(ErrorTemplate template, Consumer<Map<String, String>> arguments) {
        this.template = template;
        this.arguments = arguments;
    }

    public static ExpectedError error(ErrorTemplate template) {
        return new ExpectedError(template, _ -> {});
    }

    /** Also requires that an argument has this value. */
    public ExpectedError with(String parameter, Object value) {
        return and(all -> assertThat(all).containsEntry(parameter, value.toString()));
    }

    /** Also requires that an argument contains this text. */
    public ExpectedError containing(String parameter, String part) {
        return and(all -> assertThat(all.get(parameter)).as(parameter).contains(part));
    }

    private ExpectedError and(Consumer<Map<String, String>> requirement) {
        return new ExpectedError(template, arguments.andThen(requirement));
    }

    @Override
    public void accept(Throwable thrown) {
        assertThat(thrown).isInstanceOfSatisfying(CodedException.class, coded -> {
            assertThat(coded.error().template()).as(coded.getMessage()).isEqualTo(template);
            arguments.accept(coded.error().arguments());
        });
    }
}
