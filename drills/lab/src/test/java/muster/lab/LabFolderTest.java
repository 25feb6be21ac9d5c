package muster.lab;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LabFolderTest {

    @Test
    void labWithOlderPostgresScripts_isRefusedForPostgresOnly(@TempDir Path path) throws IOException {
        LabFolder folder = new LabFolder(path);
        Files.createFile(folder.memberScript());
        Files.createFile(folder.serverScript());

        folder.requireCurrentScripts(false);
        assertThatThrownBy(() -> folder.requireCurrentScripts(true)).satisfies(error(LabError.LAB_OF_EARLIER_VERSION));
    }
}
