package muster.cli.context;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TypedArgumentsTest {

    private static TypedArguments typed(String line) {
        return new TypedArguments(List.of(line.split(" ", -1)));
    }

    @Test
    void without_removesAnOptionInBothForms() {
        assertThat(typed("status --site a -w --site=b --sites c").without("--site"))
                .isEqualTo(typed("status -w --sites c"));
    }

    @Test
    void with_replacesTheValue() {
        assertThat(typed("status --site a --site b -w").with("--site", "a")).isEqualTo(typed("status -w --site a"));
    }

    @Test
    void argumentsOfAnotherProgram_stayAsTheyAre() {
        assertThat(typed("reconcile open x -- --server s").with("--server", "p1"))
                .isEqualTo(typed("reconcile open x --server p1 -- --server s"));
    }

    @Test
    void suggestion_quotesWordsAndHidesPasswords() {
        assertThat(typed("status --servers postgresql://u:secret@h/db $(id)").suggestion())
                .hasToString("muster status --servers 'postgresql://u:…@h/db' '$(id)'");
    }
}
