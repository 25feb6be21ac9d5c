package muster.telemetry.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.error.UserException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The same rule files, for the real promtool and for Muster. */
class PromtoolCheckTest {

    private static final String VALID = """
            groups:
              - name: home
                interval: 1m
                rules:
                  - alert: Down
                    expr: up == 0
                    for: 5s
                    labels: {severity: page}
                    annotations:
                      summary: "{{ $labels.job }} is down"
            """;

    @TempDir
    private Path folder;

    /** Returns why Muster refuses a text; empty if it takes it. */
    private String refusal(String text) throws Exception {
        try {
            return RuleSet.of(List.of(Files.writeString(folder.resolve("rules.yaml"), text))).refused().stream()
                    .map(Throwable::getMessage)
                    .collect(Collectors.joining());
        } catch (UserException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private boolean promtoolTakes() throws Exception {
        return new ProcessBuilder(
                                "promtool",
                                "check",
                                "rules",
                                folder.resolve("rules.yaml").toString())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }

    private static String changed(String old, String replacement) {
        assertThat(VALID).contains(old);
        return VALID.replace(old, replacement.replace("⏎", "\n").replace("→", "\t"));
    }

    static Stream<String> fileThatPromtoolTakes_isTaken() {
        return Stream.of(
                "",
                "# nothing yet\n",
                "groups: []\n",
                "groups:\n  - name: later\n",
                "{\n\t\"groups\": [\n\t\t{\"name\": \"a\", \"rules\": [{\"alert\":\t\"A\", \"expr\": \"up\"}]}\n\t]\n}\n",
                changed("for: 5s", "for:→5s→# soon"),
                changed("rules:", "rules:→"),
                changed("down\"", "down 😀\"→→"),
                changed("is down", "isn\\'t up, it\\'s→down"),
                changed("up == 0", "|→⏎          up⏎          →== 0"),
                changed("up == 0", "up⏎          →== 0"),
                changed("for: 5s", "for: !!str 5s"),
                changed("for: 5s", "for: 0"),
                changed("for: 5s", "for:"),
                changed("severity: page", "true: 1, other: null"),
                changed("up == 0", "1"),
                changed("- alert", "- record: ''⏎        alert"),
                VALID + VALID.substring(VALID.indexOf("      - alert")));
    }

    @ParameterizedTest
    @MethodSource
    void fileThatPromtoolTakes_isTaken(String text) throws Exception {
        assertThat(refusal(text)).isEmpty();
        assertThat(promtoolTakes()).isTrue();
        assertThat(RuleSet.unchecked(List.of(folder.resolve("rules.yaml"))).rules())
                .hasSize(text.split("alert", -1).length - 1)
                .allSatisfy(rule -> assertThat(rule.problem()).isEmpty());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            groups:        | groups: [{name: a}]⏎groups:      | :2:1: duplicate key "groups"
            interval: 1m   | rules: []                        | :4:5: duplicate key "rules"
            for: 5s        | expr: up                         | :7:9: duplicate key "expr"
            groups:        | namespace: a⏎groups:             | :1: unknown key namespace
            interval: 1m   | intervall: 1m                    | :3: unknown key intervall
            for: 5s        | fro: 5s                          | :7: unknown key fro
            for: 5s        | for: 30                          | :7: not a valid duration
            for: 5s        | for: 30s1m                       | :7: not a valid duration
            alert: Down    | alert:                           | 'record' or 'alert' must be set
            up == 0        | # later                          | field 'expr' must be set
            name: home     | name: ''                         | must not be empty
            groups:        | groups:⏎  - name: home           | :3: groupname: "home" is repeated
            up == 0        | rat(up[5m])                      | :6: group "home"
            up == 0        | rate(up)                         | expected type range vector
            up == 0        | up{job=~"("}                     | error parsing regexp
            alert: Down    | record: down                     | invalid field
            $labels.job }} | $label.job }}                    | undefined variable
            {severity: page} | [page]                         | :8: cannot unmarshal
            `    interval` | →interval                        | :3:1: this is not YAML
            - alert        | -→alert                          | :5:
            """)
    void fileThatPromtoolRefuses_isRefusedWithItsPlace(String old, String replacement, String reason) throws Exception {
        assertThat(refusal(changed(old, replacement))).contains("rules.yaml", reason);
        assertThat(promtoolTakes()).isFalse();
    }

    @Test
    void tabsInValues_stay() throws Exception {
        assertThat(refusal(changed("{severity: page}", "→{a:→\"x→y\", b: 😀→z}→")))
                .isEmpty();
        assertThat(RuleSet.unchecked(List.of(folder.resolve("rules.yaml")))
                        .rules()
                        .getFirst()
                        .labels())
                .containsEntry("a", "x\ty")
                .containsEntry("b", "😀\tz");
    }

    @Test
    void manifestsAndNewerRules_areCheckedAsFarAsPromtoolKnowsThem() throws Exception {
        String newer = changed("interval: 1m", "query_offset: 1m⏎    labels: {a: b}")
                .replace("up == 0", "limitk(1, {\"up\"})");
        String wrong = "kind: Service\nports: {80: http}\n---\nkind: PrometheusRule\nspec:\n"
                + changed("up == 0", "rate(up)").indent(2);

        assertThat(refusal(newer)).isEmpty();
        assertThat(refusal(wrong)).contains("rules.yaml:11: ", "range vector");
        assertThat(refusal(wrong.replace("PrometheusRule", "VMRule"))).isEmpty();
    }
}
