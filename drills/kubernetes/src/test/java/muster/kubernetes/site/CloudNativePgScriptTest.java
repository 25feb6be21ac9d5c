package muster.kubernetes.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import muster.kubernetes.site.CurledScript.ScriptResult;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the script handles the responses of CloudNativePG's instance managers, as version 1.27.1 gives them. */
class CloudNativePgScriptTest {

    private static final String BOTH = "pg-1 https://10.42.1.7:8000 pg-2 https://10.42.2.7:8000";

    @TempDir
    Path folder;

    private CurledScript script;

    @BeforeEach
    void copy() throws Exception {
        script = new CurledScript(folder, "cnpg.sh");
    }

    /** Returns an instance manager's status, reduced to the fields that are read. */
    private static String status(boolean primary) {
        return "{\"currentLsn\":\"0/A000110\",\"systemID\":\"7710817099175399443\",\"isPrimary\":%s,\"replayPaused\":false,\"timeLineID\":1}"
                .formatted(primary);
    }

    @Test
    void leads_requiresInstanceThatReportsPrimary() throws Exception {
        script.answers("https://10.42.1.7:8000/pg/status", status(true));
        script.answers("https://10.42.2.7:8000/pg/status", status(false));
        assertThat(script.run("is-primary pg-1 https://10.42.1.7:8000"))
                .isEqualTo(new ScriptResult(0, "pg-1 says that it is the primary\n"));
        assertThat(script.run("is-primary pg-2 https://10.42.2.7:8000"))
                .isEqualTo(new ScriptResult(1, "pg-2: its instance manager reports the role standby\n"));
        assertThat(script.run("is-primary pg-3 https://10.42.3.7:8000"))
                .isEqualTo(new ScriptResult(1, "pg-3: its instance manager reports the role unknown\n"));
    }

    @Test
    void moved_requiresCandidateAsOnlyPrimary() throws Exception {
        script.answers("https://10.42.2.7:8000/pg/status", status(true));
        assertThat(script.run("moved " + BOTH))
                .isEqualTo(new ScriptResult(0, "reported roles: pg-2 primary, pg-1 unknown\n"));
        assertThat(script.run("moved pg-2 https://10.42.2.7:8000 pg-1 https://10.42.1.7:8000")
                        .exit())
                .as("moved back, or on to a third server")
                .isEqualTo(1);
        script.answers("https://10.42.1.7:8000/pg/status", status(true));
        assertThat(script.run("moved " + BOTH).exit()).as("two primaries").isEqualTo(1);
    }

    @Test
    void deletedPod_needsNoRecovery() throws Exception {
        assertThat(script.run("return no-such-uid pg-1 https://10.42.1.7:8000"))
                .isEqualTo(new ScriptResult(
                        0, "pg-1: the pod no-such-uid is gone from this node: its manager replaces it\n"));
        assertThat(script.run("serves no-such-uid pg-1 https://10.42.1.7:8000").exit())
                .isZero();
    }
}
