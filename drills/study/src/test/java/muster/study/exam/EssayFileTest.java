package muster.study.exam;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import muster.engine.report.JudgedRun;
import muster.engine.report.SampleEvidence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EssayFileTest {

    @TempDir
    private Path folder;

    @Test
    void essay_hasTheTaskAndOwnFiguresButNoAnswer() throws IOException {
        Path path = folder.resolve("essay.md");
        Exercise essay = Essays.EXACTLY_ONCE;
        List<JudgedRun> figures = List.of(
                new JudgedRun("etcd-leader-kill/1", SampleEvidence.report().findings()));

        EssayFile.create(path, essay, figures);

        assertThat(Files.readString(path)).contains(essay.title(), ", none lost", "not measured", "## Answer");
        assertThat(Files.readString(path)).containsPattern("etcd-leader-kill/1: \\d+ writes had an unknown outcome");
        assertThat(new EssayFile(path).exercise()).contains(essay);
        assertThat(new EssayFile(path).words()).isZero();
        Files.writeString(path, "Raft's leader, with 1.3 s.\n\n- It is gone.\n", StandardOpenOption.APPEND);
        assertThat(new EssayFile(path).words()).isEqualTo(8);
    }
}
