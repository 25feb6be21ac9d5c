package muster.engine.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProbeSecretsTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://me:hunter2@h/",
                "https://hunter2@h",
                "https://me:a@/hunter2@h/",
                "http://me:hunter2?@h",
                "me:hunter2@h",
                "http://h/?a=1&t=hunter2",
                "http://h?hunter2",
                "http://h/#hunter2",
                "http://h/hook/hunter2-0123456789abcdef/x",
                "http://h/?t=${A}hunter2",
                "http://h/?u=a@b&t=hunter2"
            })
    void secret_isHidden_andHidingAgainChangesNothing(String url) {
        String shown = ProbeSecrets.hideInUrl(url);

        assertThat(shown).doesNotContain("hunter2").isEqualTo(ProbeSecrets.hideInUrl(shown));
        assertThat(ProbeSecrets.hideInArguments(List.of(
                        "--probe", "p=" + url, "--probe=p=" + url, "--header", "X-Key: hunter2", "--header=hunter2")))
                .noneMatch(word -> word.contains("hunter2"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "https://wiki.test/health?format=json&full=1",
                "https://me:${PASSWORD}@h/${PATH}?token=${TOKEN}",
                "dns://192.0.2.53/wiki.test",
                "http://a-rather-long-host-name:8080/"
            })
    void urlWithoutASecret_stays(String url) {
        assertThat(ProbeSecrets.hideInUrl(url)).isEqualTo(url);
    }
}
