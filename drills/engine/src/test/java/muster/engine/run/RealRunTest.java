package muster.engine.run;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.JournalEntry;
import muster.engine.evidence.RunFolder;
import muster.engine.fault.Ledger;
import muster.engine.storage.TestFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Reads the journal and the ledger of a run on a lab with real servers, in which two of three members were killed. A file that is truncated at
 * any byte gives exactly its whole lines. A flipped bit is detected.
 */
class RealRunTest {

    private static final String RUN = "quorum-lost/2026-11-21T06-54-18Z";

    @TempDir
    Path folder;

    private RunFolder run;
    private Path ledger;
    private byte[] journalBytes;
    private byte[] ledgerBytes;

    RealRunTest() {
        run = new RunFolder(Path.of(""));
        ledger = Path.of("");
        journalBytes = new byte[0];
        ledgerBytes = new byte[0];
    }

    @BeforeEach
    void write() throws IOException {
        run = new RunFolder(folder);
        ledger = folder.resolve("ledger.jsonl");
        journalBytes = resource("journal.jsonl");
        ledgerBytes = resource("ledger.jsonl");
        Files.write(run.journal(), journalBytes);
        Files.write(ledger, ledgerBytes);
    }

    private static byte[] resource(String name) throws IOException {
        try (InputStream stream = Objects.requireNonNull(RealRunTest.class.getResourceAsStream("real/" + name))) {
            return stream.readAllBytes();
        }
    }

    @Test
    void recordedRun_isReadCompletely() throws IOException {
        assertThat(run.evidence().doubts()).isEmpty();
        assertThat(run.evidence().facts().run()).isEqualTo(RUN);
        assertThat(Ledger.openIn(ledger)).isEmpty();
        assertThat(Ledger.recoveredIn(ledger, RUN)).containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void truncatedJournal_keepsWholeLinesAndReportsTruncation() throws IOException {
        List<JournalEntry> whole = run.evidence().journal();
        for (int size = 0; size < journalBytes.length; size++) {
            TestFile.replace(run.journal(), Arrays.copyOf(journalBytes, size));
            int lines = ends(journalBytes, size);
            if (lines == 0) {
                assertThatThrownBy(run::evidence).as("cut at %d", size).isInstanceOf(UserException.class);
                continue;
            }
            boolean torn = journalBytes[size - 1] != '\n';
            Evidence evidence = run.evidence();
            assertThat(evidence.journal()).as("cut at %d", size).isEqualTo(whole.subList(0, lines));
            List<String> doubts = new ArrayList<>();
            if (torn) {
                doubts.add("journal.jsonl: an incomplete last line was ignored");
            }
            doubts.add("the journal is incomplete: the run did not finish");
            assertThat(evidence.doubts()).as("cut at %d", size).isEqualTo(doubts);
        }
    }

    @Test
    void truncatedLedger_listsOpenFaultsOfWholeLines() throws IOException {
        List<List<String>> openAfter = List.of(List.of(), List.of("m1"), List.of("m1", "m2"), List.of("m1"), List.of());
        for (int size = 0; size <= ledgerBytes.length; size++) {
            TestFile.replace(ledger, Arrays.copyOf(ledgerBytes, size));
            assertThat(Ledger.openIn(ledger))
                    .as("cut at %d", size)
                    .extracting(Ledger.Intent::member)
                    .isEqualTo(openAfter.get(ends(ledgerBytes, size)));
        }
    }

    @Test
    void flippedBitInJournal_isDetected() throws IOException {
        // Flips one bit in every seventh byte. ChecksummedLogTest flips every bit of a shorter file.
        for (int at = 0; at < journalBytes.length - 1; at += 7) {
            TestFile.replace(run.journal(), flipped(journalBytes, at, at % 8));
            assertThatThrownBy(run::evidence)
                    .as("byte %d", at)
                    .isInstanceOf(UserException.class)
                    .satisfies(error(EngineError.LINE_CHANGED).with("file", run.journal()));
        }
        TestFile.replace(run.journal(), flipped(journalBytes, journalBytes.length - 1, 0));
        assertThat(run.evidence().doubts()).isNotEmpty();
    }

    @Test
    void flippedBitInLedger_isDetected() throws IOException {
        for (int at = 0; at < ledgerBytes.length - 1; at++) {
            TestFile.replace(ledger, flipped(ledgerBytes, at, at % 8));
            assertThatThrownBy(() -> Ledger.openIn(ledger))
                    .as("byte %d", at)
                    .isInstanceOf(UserException.class)
                    .satisfies(error(EngineError.LINE_CHANGED).with("file", ledger));
        }
    }

    private static byte[] flipped(byte[] bytes, int at, int bit) {
        byte[] flipped = bytes.clone();
        flipped[at] ^= (byte) (1 << bit);
        return flipped;
    }

    private static int ends(byte[] bytes, int size) {
        int lines = 0;
        for (int i = 0; i < size; i++) {
            lines += bytes[i] == '\n' ? 1 : 0;
        }
        return lines;
    }
}
