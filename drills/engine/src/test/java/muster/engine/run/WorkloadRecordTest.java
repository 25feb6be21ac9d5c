package muster.engine.run;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.evidence.StateFolder;
import muster.engine.fault.ScriptedSite;
import muster.engine.run.load.WorkloadRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Later runs can find the test data that a run left behind. The data is not listed while its run is active. */
class WorkloadRecordTest {

    private static final WorkloadRecord.KeyLocation NOTE =
            new WorkloadRecord.KeyLocation("etcd-leader-kill/now", "home", "abc", "etcd", "db/pg");

    @TempDir
    Path folder;

    @Test
    void record_isListedOnlyAfterRunHasEnded() {
        StateFolder state = new StateFolder(folder);
        try (WorkloadRecord running = WorkloadRecord.begin(state, NOTE)) {
            assertThat(WorkloadRecord.in(state)).as("while it runs").isEmpty();
            assertThat(running.note()).isEqualTo(NOTE);
        }

        List<WorkloadRecord> workloadRecord = WorkloadRecord.in(state);
        assertThat(workloadRecord).extracting(WorkloadRecord::note).containsExactly(NOTE);
        workloadRecord.getFirst().forget();
        workloadRecord.getFirst().close();
        assertThat(WorkloadRecord.in(state)).isEmpty();
    }

    @Test
    void interruptedRun_canStillWriteAndReadRecords() {
        StateFolder state = new StateFolder(folder);
        Thread.currentThread().interrupt();
        WorkloadRecord.begin(state, NOTE).close();
        List<WorkloadRecord> workloadRecord = WorkloadRecord.in(state);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(workloadRecord).extracting(WorkloadRecord::note).containsExactly(NOTE);
        workloadRecord.forEach(WorkloadRecord::close);
    }

    @Test
    void incompleteRecord_isDeleted() throws Exception {
        StateFolder state = new StateFolder(folder);
        Files.createDirectories(state.workloads());
        Files.writeString(state.workloads().resolve("half.json"), "{\"run\":\"etcd");

        assertThat(WorkloadRecord.in(state)).isEmpty();
        assertThat(state.workloads()).isEmptyDirectory();
    }

    @Test
    void damagedRecord_isRefusedWithItsName() throws Exception {
        StateFolder state = new StateFolder(folder);
        Files.createDirectories(state.workloads());
        Files.writeString(state.workloads().resolve("bad.json"), "nonsense\n");

        assertThatThrownBy(() -> WorkloadRecord.in(state))
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.RUN_DATA_UNREADABLE).containing("file", "bad.json"));
    }

    @Test
    void completedRun_leavesNoRecord() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        rehearsal.run(new ScriptedSite(3, rehearsal::obey), Rehearsal.leaderKill());

        assertThat(WorkloadRecord.in(rehearsal.state())).isEmpty();
    }

    @Test
    void runWithRemainingKeys_leavesRecord() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        rehearsal.store.keepEverything();
        Rehearsal.Judged run = rehearsal.run(new ScriptedSite(3, rehearsal::obey), Rehearsal.leaderKill());

        List<WorkloadRecord> workloadRecord = WorkloadRecord.in(rehearsal.state());
        workloadRecord.forEach(WorkloadRecord::close);
        assertThat(workloadRecord)
                .extracting(each -> each.note().run())
                .containsExactly(run.evidence().facts().run());
    }
}
