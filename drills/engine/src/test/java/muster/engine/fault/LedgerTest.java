package muster.engine.fault;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.storage.TestFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LedgerTest {

    @TempDir
    private Path folder = Path.of("");

    @Test
    void unrecoveredIntent_isOpen() {
        write(intent(1), intent(2), new Ledger.Recovered("drill/now", 1));

        assertThat(Ledger.openIn(path())).containsExactly(intent(2));
    }

    @Test
    void missingLedger_hasNoOpenFaults() {
        assertThat(Ledger.openIn(path())).isEmpty();
    }

    @Test
    void truncatedLedger_countsOnlyWholeLines() throws IOException {
        write(intent(1), new Ledger.Recovered("drill/now", 1), intent(2));
        byte[] whole = Files.readAllBytes(path());
        long first = indexOf(whole, 0);
        long second = indexOf(whole, first + 1);

        for (int cut = 0; cut <= whole.length; cut++) {
            TestFile.replace(path(), Arrays.copyOf(whole, cut));
            List<Ledger.Intent> open = Ledger.openIn(path());
            if (cut <= first) {
                assertThat(open).as("cut at %d", cut).isEmpty();
            } else if (cut <= second) {
                assertThat(open).as("cut at %d", cut).containsExactly(intent(1));
            } else if (cut < whole.length) {
                assertThat(open).as("cut at %d", cut).isEmpty();
            } else {
                assertThat(open).containsExactly(intent(2));
            }
        }
    }

    @Test
    void appendAfterTornLine_writesWholeLine() throws IOException {
        write(intent(1), intent(2));
        byte[] whole = Files.readAllBytes(path());
        Files.write(path(), Arrays.copyOf(whole, whole.length - 7));

        write(intent(3));

        assertThat(Ledger.openIn(path())).containsExactly(intent(1), intent(3));
    }

    @Test
    void flippedBit_isReportedWithItsLine() throws IOException {
        write(intent(1), intent(2));
        byte[] bytes = Files.readAllBytes(path());
        bytes[20] ^= 1;
        Files.write(path(), bytes);

        assertThatThrownBy(() -> Ledger.openIn(path()))
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.LINE_CHANGED).with("file", path()).with("line", 1));
    }

    @Test
    void uncreatableLedger_isRefused() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "");

        assertThatThrownBy(() -> Ledger.open(file.resolve("ledger.jsonl")))
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.LEDGER_NOT_WRITTEN));
    }

    private Path path() {
        return folder.resolve("ledger.jsonl");
    }

    private void write(Ledger.Line... lines) {
        try (Ledger ledger = Ledger.open(path())) {
            for (Ledger.Line line : lines) {
                switch (line) {
                    case Ledger.Intent intent -> ledger.intend(intent);
                    case Ledger.Recovered struck -> ledger.markRecovered(struck);
                }
            }
        }
    }

    /** Intent 1 has no deadline, as in the files of an older version. */
    private static Ledger.Intent intent(int number) {
        Instant by = number == 1 ? null : Instant.ofEpochSecond(number);
        return new Ledger.Intent(
                "drill/now", number, "lab", "boot:1:2", "n1", "kill", "m1", "heal m1", "clean m1", by, null);
    }

    private static long indexOf(byte[] bytes, long from) {
        for (int i = (int) from; i < bytes.length; i++) {
            if (bytes[i] == '\n') {
                return i;
            }
        }
        return -1;
    }
}
