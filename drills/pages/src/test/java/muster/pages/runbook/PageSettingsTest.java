package muster.pages.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class PageSettingsTest {

    private static final String PAGE =
            "export DATA_DIR=/var/lib/rancher/k3s  # K3s's data-dir\nexport NODE=  # its name\n";

    @Test
    void commonValue_replacesTheDefaultAsOneWord() {
        assertThat(new PageSettings(Map.of("DATA_DIR", Map.of("n1", "/srv/$(k3s)", "n2", "/srv/$(k3s)"))).fill(PAGE))
                .isEqualTo("export DATA_DIR='/srv/$(k3s)'  # K3s's data-dir\nexport NODE=  # its name\n");
    }

    @Test
    void differentValues_areChosenByTheHost() {
        assertThat(new PageSettings(Map.of("DATA_DIR", Map.of("n1.home", "/a", "n2", "/b")))
                        .fill(PAGE)
                        .lines())
                .startsWith(
                        "export DATA_DIR=  # K3s's data-dir",
                        "[ \"$(hostname -s)\" != n1 ] || DATA_DIR=/a",
                        "[ \"$(hostname -s)\" != n2 ] || DATA_DIR=/b");
    }
}
