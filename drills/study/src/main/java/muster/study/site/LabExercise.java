package muster.study.site;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import muster.engine.evidence.StateFolder;

/** Marks the lab while a person is to repair it, in an exam or a practice. The mark is a file lock, so it ends with its process. */
public final class LabExercise implements AutoCloseable {
    private final FileChannel file;

    private LabExercise(StateFolder state) throws IOException {
        file = FileChannel.open(
                state.lab().resolve("exercise.lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE);
    }

    /** Marks the lab that is up until the result is closed. */
    public static LabExercise begin(StateFolder state) {
        try {
            LabExercise exercise = new LabExercise(state);
            exercise.file.lock(0, Long.MAX_VALUE, true);
            return exercise;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** True if another process has marked the lab that is up. */
    public static boolean goesOn(StateFolder state) {
        try (LabExercise probe = new LabExercise(state)) {
            return probe.file.tryLock() == null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
