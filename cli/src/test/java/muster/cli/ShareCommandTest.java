package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import muster.catalog.DrillReader;
import muster.engine.drill.Drill;
import muster.engine.error.Exit;
import muster.engine.evidence.JournalEntry;
import muster.engine.evidence.RunCopy;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.StateFolder;
import muster.engine.json.Json;
import muster.engine.report.SampleEvidence;
import muster.engine.storage.ChecksummedLog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ShareCommandTest {

    @TempDir
    private Path folder;

    @BeforeEach
    void record() throws Exception {
        StateFolder state = new StateFolder(folder);
        RunFolder run = state.begin("etcd-leader-kill/2026-11-21T02-03-04Z");
        Files.copy(Path.of("..", "drills", "catalog", "etcd-leader-kill.yaml"), run.drill());
        try (ChecksummedLog journal = ChecksummedLog.open(run.journal())) {
            for (JournalEntry entry : SampleEvidence.leaderKill().journal()) {
                journal.add(Json.write(entry));
            }
        }
    }

    @Test
    void existingFile_isReplacedOnlyWithOverwrite() throws Exception {
        Path page = Files.writeString(folder.resolve("page.html"), "mine");
        Typed refused = Typed.muster(folder, Map.of(), "share", "--out", page.toString());
        assertThat(refused.exit()).isEqualTo(Exit.COULD_NOT_START);
        assertThat(refused.err()).contains("already exists", "--overwrite");
        assertThat(page).hasContent("mine");

        Typed written = Typed.muster(folder, Map.of(), "share", "--out", page.toString(), "--overwrite");
        assertThat(written.exit()).as(written.err()).isZero();
        assertThat(written.out()).isEmpty();
        assertThat(Files.readString(page))
                .contains("The etcd leader dies", "node-1", "192.0.2.1")
                .doesNotContain(folder.toString(), "198.18.", ">n1<", "<a href")
                .doesNotContainPattern("(src|href)=");
    }

    static Stream<Path> shippedDrills() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("..", "drills", "catalog"))) {
            return files
                    .filter(file -> file.toString().endsWith(".yaml"))
                    .filter(file -> !DrillReader.read(file).drill().onProgram())
                    .sorted()
                    .toList()
                    .stream();
        }
    }

    /** The evidence is that of a real run in the lab on the drill's kind of store. Its calls and samples are left out, to keep this quick. */
    @ParameterizedTest
    @MethodSource("shippedDrills")
    void shippedDrill_isSharedWithoutTheNamesOfItsServers(Path file) throws Exception {
        Drill drill = DrillReader.read(file).drill();
        String recorded = drill.store().equals("postgres") ? RecordedState.POSTGRES_RUN : RecordedState.ETCD_RUN;
        String name = recorded.substring(0, recorded.indexOf('/'));
        RecordedState.copyTo(folder);
        RunFolder source = new RunFolder(folder.resolve("runs").resolve(recorded));
        Files.delete(source.history());
        Files.delete(source.views());
        RunFolder run = new StateFolder(folder).begin(drill.name() + "/2027-01-01T00-00-00Z");
        RunCopy.write(source, run.path(), text -> text.equals(name) ? drill.name() : text);
        Files.copy(file, run.drill());
        Path page = folder.resolve("page.html");

        Typed written = Typed.muster(folder, Map.of(), "share", drill.name(), "--out", page.toString());

        assertThat(written.exit()).as(written.err()).isZero();
        assertThat(Files.readString(page))
                .contains("node-1", "In a real incident")
                .doesNotContain("198.18.", "$LAB")
                .doesNotContainPattern("\\bp[12]\\b");

        // The texts of a user's own drill get pseudonyms too.
        String comment = "\n# see https://acme.example and /var/lib/rancher/k3s/server/db/snapshots";
        Files.writeString(run.drill(), Files.readString(file).replace("\ntitle: ", comment + "\ntitle: "));
        Typed edited = Typed.muster(folder, Map.of(), "share", drill.name(), "--out", page.toString(), "--overwrite");
        assertThat(edited.exit()).as(edited.err()).isZero();
        assertThat(Files.readString(page)).doesNotContain("acme");
    }

    @Test
    void unwritableFile_isNamedInTheError() throws Exception {
        Typed typed = Typed.muster(folder, Map.of(), "share", "--out", "/proc/page.html");
        assertThat(typed.exit()).isEqualTo(Exit.COULD_NOT_START);
        assertThat(typed.err()).contains("cannot write /proc/page.html");
    }
}
