package muster.study.exam;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import muster.engine.report.JudgedRun;
import muster.engine.report.SampleEvidence;
import muster.study.comparison.StoreComparison;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EssayFileTest {

    @TempDir
    private Path folder;

    @Test
    void essay_hasTheTaskAndOwnFiguresButNoAnswer() throws IOException {
        Path path = folder.resolve("essay.md");
        Exercise essay = Exercise.essays().getFirst();
        StoreComparison figures = StoreComparison.of(
                "postgres",
                "etcd",
                List.of(new JudgedRun(
                        "etcd-leader-kill/1", SampleEvidence.report().findings())));

        EssayFile.create(path, essay, figures);

        assertThat(Files.readString(path)).contains(essay.title(), ", none lost", "not measured", "## Answer");
        assertThat(new EssayFile(path).words()).isZero();
        Files.writeString(path, "Raft's leader, with 1.3 s.\n\n- It is gone.\n", StandardOpenOption.APPEND);
        assertThat(new EssayFile(path).words()).isEqualTo(8);
    }
}
