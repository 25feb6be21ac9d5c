package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import muster.engine.error.Exit;
import muster.engine.evidence.StateFolder;
import muster.engine.run.StateLock;
import muster.lab.Lab;
import muster.lab.LabSpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lab cannot be removed while a drill runs in it. */
@Tag("servers")
final class LabRemovalTest {

    private static final String DRILL = "etcd-leader-kill/20260101T000000Z (process 1 of somebody)";

    @TempDir
    Path folder;

    private StateFolder state() {
        return new StateFolder(folder.resolve("state"));
    }

    private Typed muster(String... arguments) throws Exception {
        return Typed.muster(state().path(), Map.of(), arguments);
    }

    @BeforeEach
    void up() throws InterruptedException {
        Lab.up(state().lab(), LabSpec.USUAL, true, text -> {});
    }

    @AfterEach
    void down() throws InterruptedException {
        Lab.down(state().lab(), text -> {});
    }

    @Test
    void labDown_isRefusedWhileADrillRuns() throws Exception {
        try (StateLock _ = StateLock.take(state(), DRILL)) {
            Typed refused = muster("lab", "down");
            assertThat(refused.exit()).isEqualTo(Exit.COULD_NOT_START);
            assertThat(refused.err()).contains(DRILL);
            assertThat(muster("lab", "down", "--unless-used").err())
                    .startsWith("The lab stays up")
                    .contains(DRILL);
            assertThat(Lab.require(state().lab()).status().complete()).isTrue();
        }
        assertThat(muster("lab", "down", "--unless-used")).isEqualTo(new Typed("", "", Exit.OK));
        assertThat(Lab.find(state().lab())).isEmpty();
    }

    @Test
    void heal_stopsALabThatWasToBeStopped_andNamesOneThatWasKept() throws Exception {
        assertThat(muster("heal").err()).contains("Nothing to clean up.", "still up", "muster lab down");
        try (StateLock _ = StateLock.take(state(), DRILL)) {
            // This command was to stop the lab, and could not.
            assertThat(muster("lab", "down", "--unless-used").err()).startsWith("The lab stays up");
            assertThat(muster("heal").err()).contains("The lab stays up", DRILL);
        }
        assertThat(muster("heal", "--dry-run").err()).contains("still up");
        assertThat(Lab.find(state().lab())).isPresent();

        Typed healed = muster("heal");
        assertThat(healed.exit()).isEqualTo(Exit.OK);
        assertThat(healed.err()).contains("is down").doesNotContain("Nothing to clean up");
        assertThat(Lab.find(state().lab())).isEmpty();
    }

    /** Writes the record of a lock that a drill holds on another site. */
    @Test
    void labDown_ignoresADrillOnAnotherSite() throws Exception {
        Files.writeString(
                state().heldLock(), "{\"site\":\"prod\",\"incarnation\":\"1\",\"token\":\"t\",\"who\":\"somebody\"}\n");
        try (StateLock _ = StateLock.take(state(), DRILL)) {
            assertThat(muster("lab", "down").exit()).isEqualTo(Exit.OK);
        }
        assertThat(Lab.find(state().lab())).isEmpty();
    }
}
