package muster.kubernetes.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import muster.kubernetes.site.CurledScript.ScriptResult;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the script handles the responses of Patroni's REST API, as version 3.0.2 of Debian 12 gives them. */
class PatroniScriptTest {

    private static final String BOTH = "pg-0 http://10.42.1.7:8008 pg-1 http://10.42.2.7:8008";

    @TempDir
    Path folder;

    private CurledScript script;

    @BeforeEach
    void copy() throws Exception {
        script = new CurledScript(folder, "patroni.sh");
    }

    @Test
    void switchover_sendsPrimaryAndCandidate() throws Exception {
        script.answers("http://10.42.1.7:8008/switchover", "Successfully switched over to \"pg-1\"\\n200");
        assertThat(script.run("switchover " + BOTH))
                .isEqualTo(new ScriptResult(0, "pg-0: its Patroni says: Successfully switched over to \"pg-1\"\n"));
        assertThat(script.asked())
                .contains("-d {\"leader\": \"pg-0\", \"candidate\": \"pg-1\"} http://10.42.1.7:8008/switchover");
    }

    @Test
    void refusedSwitchover_reportsPatronisMessage() throws Exception {
        script.answers("http://10.42.1.7:8008/switchover", "leader name does not match\\n412");
        assertThat(script.run("switchover " + BOTH))
                .isEqualTo(
                        new ScriptResult(1, "pg-0: its Patroni refuses with HTTP 412: leader name does not match\n"));
    }

    @Test
    void missingPassword_isReportedWithItsSetting() throws Exception {
        script.answers("http://10.42.1.7:8008/switchover", "no auth header received\\n401");
        ScriptResult output = script.run("switchover " + BOTH);
        assertThat(output.exit()).isEqualTo(1);
        assertThat(output.words()).contains("HTTP 401: no auth header received", "restapi.authentication");
    }

    @Test
    void unreachablePatroni_isReported() throws Exception {
        ScriptResult output = script.run("switchover " + BOTH);
        assertThat(output.exit()).isEqualTo(1);
        assertThat(output.words()).startsWith("pg-0: its Patroni does not answer");
    }

    @Test
    void moved_requiresCandidateAsOnlyPrimary() throws Exception {
        script.answers("http://10.42.1.7:8008/primary", "503");
        script.answers("http://10.42.2.7:8008/primary", "200");
        assertThat(script.run("moved " + BOTH))
                .isEqualTo(new ScriptResult(0, "HTTP status of /primary: pg-1 200, pg-0 503\n"));
        assertThat(script.run("moved pg-1 http://10.42.2.7:8008 pg-0 http://10.42.1.7:8008")
                        .exit())
                .as("moved back, or on to a third server")
                .isEqualTo(1);
    }

    @Test
    void deletedPod_needsNoRecovery() throws Exception {
        assertThat(script.run("return no-such-uid pg-0 http://10.42.1.7:8008"))
                .isEqualTo(new ScriptResult(
                        0, "pg-0: the pod no-such-uid is gone from this node: its manager replaces it\n"));
        assertThat(script.run("serves no-such-uid pg-0 http://10.42.1.7:8008").exit())
                .isZero();
    }
}
