package muster.engine.evidence;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import muster.engine.call.Operation;
import muster.engine.call.RecoveredWrite;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.history.HistoryLog;
import muster.engine.json.Json;
import muster.engine.member.StatusSample;
import muster.engine.storage.ChecksummedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunFolderTest {

    @TempDir
    Path folder;

    private static Evidence whole() {
        return EvidenceBuilder.members(3)
                .steadyWrites(0, 100, 10)
                .says("m1", "m1", 4, 0, 100, 25)
                .dead("m2", 5, 100, 25)
                .killed(1, "m2", 200)
                .recovered(1, 300)
                .stalled(2)
                .readBack(400, 0, 1, 2)
                .ended(500)
                .build();
    }

    private RunFolder write(Evidence evidence) throws IOException {
        RunFolder run = new RunFolder(folder);
        try (ChecksummedLog journal = ChecksummedLog.open(run.journal());
                ChecksummedLog views = ChecksummedLog.open(run.views());
                HistoryLog history = HistoryLog.create(run.history())) {
            for (JournalEntry entry : evidence.journal()) {
                journal.append(Json.write(entry));
            }
            for (StatusSample sample : evidence.statusSamples()) {
                views.append(Json.write(sample));
            }
            for (Operation op : evidence.ops()) {
                history.sending(op);
                history.done(op);
            }
            for (RecoveredWrite found : evidence.found()) {
                history.found(found);
            }
        }
        return run;
    }

    @Test
    void evidence_survivesRoundTrip() throws IOException {
        assertThat(write(whole()).evidence()).isEqualTo(whole());
    }

    @Test
    void tornLastLine_isDroppedAndReported() throws IOException {
        RunFolder run = write(whole());
        byte[] bytes = Files.readAllBytes(run.journal());
        Files.write(run.journal(), java.util.Arrays.copyOf(bytes, bytes.length - 3));
        assertThat(run.evidence().doubts())
                .containsExactly(
                        "journal.jsonl: an incomplete last line was ignored",
                        "the journal is incomplete: the run did not finish");
    }

    @Test
    void missingJournalLine_isRefusedWithLineNumber() throws IOException {
        RunFolder run = write(whole());
        List<String> lines = Files.readAllLines(run.journal());
        Files.write(run.journal(), lines.subList(0, 2));
        Files.write(run.journal(), lines.subList(3, lines.size()), StandardOpenOption.APPEND);
        assertThatThrownBy(run::evidence)
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.LINE_MISSING)
                        .with("file", run.journal())
                        .with("line", 3)
                        .with("sequence", 2));
    }

    @Test
    void changedHistoryLine_isRefusedWithFile() throws IOException {
        RunFolder run = write(whole());
        String text = Files.readString(run.history());
        Files.writeString(run.history(), text.replaceFirst("\"send\":3", "\"send\":4"));
        assertThatThrownBy(run::evidence)
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.LINE_CHANGED).with("file", run.history()));
    }

    @Test
    void folderWithoutJournal_suggestsRunsList() {
        assertThatThrownBy(() -> new RunFolder(folder).evidence())
                .isInstanceOfSatisfying(
                        UserException.class, error -> assertThat(error.remedy()).isEqualTo("muster runs list"));
    }

    @Test
    void journalWithoutRunStart_isRefused() throws IOException {
        RunFolder run = new RunFolder(folder);
        try (ChecksummedLog journal = ChecksummedLog.open(run.journal())) {
            journal.append(Json.write(new JournalEntry(0, 0, java.time.Instant.EPOCH, new Event.RunEnded())));
        }
        assertThatThrownBy(run::evidence)
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.RUN_WITHOUT_START));
    }
}
