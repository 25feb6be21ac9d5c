package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import muster.catalog.DrillFolder;
import muster.engine.error.Exit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files that a user gets from Muster and then owns: drills, and exported copies. */
final class OwnFilesTest {

    @TempDir
    Path folder;

    private Typed muster(String... arguments) throws Exception {
        return Typed.muster(folder.resolve("state"), Map.of("HOME", folder.toString()), arguments);
    }

    @Test
    void newDrill_isListedAndShownByName() throws Exception {
        Path file = folder.resolve(".config/muster/drills/mine.yaml");
        assertThat(muster("drills", "new", "mine", "--from", "postgres-failover")
                        .out())
                .isEqualTo(file + "\n");
        assertThat(file).content().containsPattern("\\$schema=file:/.*/drills/catalog/drill.schema.json");
        Files.writeString(file, Files.readString(file).replaceFirst("(?m)^title: .*", "title: My own failover"));

        assertThat(muster("drills").out()).containsPattern("mine \\* +My own failover");
        assertThat(muster("drills", "show", "mine").out()).contains("My own failover");
    }

    @Test
    void takenOrInvalidName_isRefusedAndChangesNothing() throws Exception {
        assertThat(muster("drills", "new", "mine").exit()).isZero();
        Path file = Files.writeString(folder.resolve(".config/muster/drills/mine.yaml"), "half written");
        for (String name : List.of("mine", "etcd-leader-kill", "../outside", "My Drill")) {
            assertThat(muster("drills", "new", name).exit()).as(name).isEqualTo(Exit.USAGE);
        }
        assertThat(file).hasContent("half written");
        assertThat(folder.resolve(".config/muster/drills").toFile().list()).containsExactly("mine.yaml");
        assertThat(muster("drills", "show", "etcd-leader-kill").exit()).isZero();
    }

    @Test
    void ownDrill_winsOverAShippedOneAndDoesNotCountAsShipped() throws Exception {
        Path shipped = Path.of("../drills/catalog");
        String text = Files.readString(shipped.resolve("etcd-leader-kill.yaml"))
                .replaceFirst("(?m)^title: .*", "title: Private");
        Files.writeString(folder.resolve("etcd-leader-kill.yaml"), text);
        DrillFolder drills = new DrillFolder(shipped, List.of(folder.resolve("missing"), folder));

        assertThat(drills.find("etcd-leader-kill").drill().title()).isEqualTo("Private");
        assertThat(drills.names()).isEqualTo(new DrillFolder(shipped).names());
        assertThat(drills.holds("etcd-leader-kill", text)).isFalse();
    }

    @Test
    void export_copiesWhatTheManifestsReferToAndKeepsChanges() throws Exception {
        Path copies = folder.resolve("home lab");
        assertThat(muster("export", "manifests", copies.toString()).exit()).isZero();
        assertThat(copies.resolve("k8s-manifests/monitoring/../../dashboards/kustomization.yaml"))
                .hasSameBinaryContentAs(Path.of("../dashboards/kustomization.yaml"));

        Path passwords = Files.writeString(copies.resolve("k8s-manifests/postgres/passwords.env"), "muster=mine");
        Files.delete(copies.resolve("dashboards/etcd.json"));
        Typed again = muster("export", "manifests", copies.toString());
        assertThat(again.out()).startsWith("Wrote 1 file ");
        assertThat(again.err()).contains(passwords.toString());
        assertThat(passwords).hasContent("muster=mine");
    }

    @Test
    void install_replacesNoForeignFile() throws Exception {
        for (String foreign : List.of("bin/muster", "lib/muster/notes.txt")) {
            Path prefix = Files.createTempDirectory(folder, "prefix");
            Path file = prefix.resolve(foreign);
            Files.createDirectories(file.getParent());
            Files.writeString(file, "not Muster's");
            Typed refused = muster("install", "--prefix", prefix.toString(), "-o", "json");
            assertThat(refused.out()).contains("\"code\":\"file-exists\"");
            assertThat(file).hasContent("not Muster's");
        }
    }
}
