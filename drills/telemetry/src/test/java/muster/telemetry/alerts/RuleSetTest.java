package muster.telemetry.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.Mutations;
import muster.engine.error.UserException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class RuleSetTest {

    private static final String VALID = """
            groups:
              - name: home
                interval: 1m
                query_offset: 30s
                labels: {team: home}
                rules:
                  - {alert: Down, expr: &down up == 0, for: 1h30m, keep_firing_for: 1m}
                  - alert: Slow
                    expr: |
                      sum by (job, le) (rate(requests_total{code=~"5..|a}"}[5m] offset 1h)) / on (job) group_left (x)
                        sum(up) without (instance) > bool 1e3 and absent(foo) unless {__name__=~"a.*"} # up2
                  - {alert: Again, expr: *down}
            """;

    @TempDir
    private Path folder;

    private List<Rule> read(String text) throws IOException {
        return RuleSet.unchecked(List.of(Files.writeString(folder.resolve("rules.yaml"), text)))
                .rules();
    }

    static Stream<String> formsThatOperatorsHave_giveTheSameRules() {
        String manifest = "kind: PrometheusRule\nspec:\n" + VALID.indent(2);
        return Stream.of(
                VALID,
                "\uFEFF" + VALID.replace("\n", "\r\n") + "---\r\n",
                "kind: Service\n---\n" + manifest.replace("PrometheusRule", "VMRule"),
                "kind: List\nitems:\n-\n" + manifest.indent(2));
    }

    @ParameterizedTest
    @MethodSource
    void formsThatOperatorsHave_giveTheSameRules(String text) throws IOException {
        List<Rule> rules = read(text);

        assertThat(rules).extracting(Rule::name).containsExactly("Down", "Slow", "Again");
        assertThat(rules.getFirst().pending()).hasMinutes(90);
        assertThat(rules.getFirst().queryOffset()).hasSeconds(30);
        assertThat(rules.getFirst().labels()).containsEntry("team", "home");
        assertThat(rules.getLast().requireQuery().text()).isEqualTo("up == 0");
        assertThat(rules.get(1).requireQuery().root().selectors().map(PromExpression.Selector::text))
                .containsExactly("requests_total{code=~\"5..|a}\"}", "up", "foo", "{__name__=~\"a.*\"}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {"for: 1h30m;for: soon", "for: 1h30m;fro: 1m", "for: 1h30m;alert: Twice", "alert: Down;alert: "})
    void badRule_costsOnlyItself_andHasItsLine(String good, String bad) throws IOException {
        List<Rule> rules = read(VALID.replace(good, bad + " "));

        assertThat(rules).extracting(rule -> rule.problem().isEmpty()).containsExactly(false, true, true);
        assertThat(rules.getFirst().place()).endsWith("rules.yaml:7");
    }

    @Test
    void folder_isReadAroundItsBrokenFiles() throws IOException {
        Files.writeString(Files.createDirectory(folder.resolve("below")).resolve("a.yml"), VALID);
        Files.writeString(Files.createDirectory(folder.resolve("..data")).resolve("a.yml"), VALID);
        Files.writeString(folder.resolve("deep.yaml"), "[".repeat(30_000));
        Files.writeString(folder.resolve("large.yaml"), "#".repeat(5 << 20));
        Files.writeString(folder.resolve("kustomization.yaml"), "resources: []");

        RuleSet set = RuleSet.unchecked(List.of(folder));

        assertThat(set.rules()).hasSize(3);
        assertThat(set.refused().stream().map(Throwable::getMessage))
                .satisfiesExactly(
                        deep -> assertThat(deep).contains("deep.yaml:1:34: nested deeper"),
                        large -> assertThat(large).contains("larger than 4 MB"));
        assertThat(set.withoutRules()).containsExactly(folder.resolve("kustomization.yaml"));
    }

    @Test
    void mutant_isReadOrRefusedWithItsFile() throws IOException {
        int read = 0;
        for (String mutant : Mutations.of(VALID, 35, 3_000)) {
            try {
                read += read(mutant).size();
            } catch (UserException e) {
                assertThat(e.getMessage()).as(mutant).contains("rules.yaml");
            } catch (RuntimeException e) {
                throw new AssertionError(mutant, e);
            }
        }
        assertThat(read).isGreaterThan(1_000);
    }
}
