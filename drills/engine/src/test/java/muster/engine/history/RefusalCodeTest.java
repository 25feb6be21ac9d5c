package muster.engine.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;
import muster.engine.evidence.EvidenceBuilder;
import muster.engine.storage.ChecksummedLog;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RefusalCodeTest {
    private static final String SENT =
            "{\"send\":0,\"client\":0,\"process\":0,\"kind\":\"function\",\"function\":\"f\",\"key\":\"main\",\"endpoint\":\"m1\",\"due\":1,\"at\":1}";

    @ParameterizedTest
    @EnumSource
    void code_isReadAsItWasWritten_whateverTheText(RefusalCode code, @TempDir Path folder) throws IOException {
        Outcome refusal = new Outcome.Refused(code, "not sent (SQLSTATE 40001)");
        Operation call = EvidenceBuilder.members(1)
                .function(0, 1, "m1", "f", refusal)
                .build()
                .ops()
                .getFirst();
        try (HistoryLog log = HistoryLog.create(folder.resolve("history"))) {
            log.sending(call);
            log.done(call);
        }

        assertThat(HistoryReader.read(folder.resolve("history"))
                        .ops()
                        .getFirst()
                        .outcome())
                .isEqualTo(refusal);
    }

    @ParameterizedTest
    @CsvSource({
        "not sent: connection refused, NOT_SENT",
        "error 20: no such key, NOT_FOUND",
        "comparison failed: lock does not have the create revision 5, PRECONDITION_FAILED",
        "ERROR: could not serialize access (SQLSTATE 40001), CONFLICT",
        "ERROR: canceling statement (SQLSTATE 55P03), LOCK_TIMEOUT",
        "ERROR: violates check (SQLSTATE 23514), CONSTRAINT",
        "the queue is full, OTHER"
    })
    void refusalOfAnEarlierRelease_getsItsCodeFromItsText(String why, RefusalCode code, @TempDir Path folder)
            throws IOException {
        try (ChecksummedLog log = ChecksummedLog.open(folder.resolve("history"))) {
            log.add(SENT);
            log.add("{\"done\":0,\"at\":2,\"outcome\":\"refused\",\"why\":\"%s\"}".formatted(why));
        }

        assertThat(HistoryReader.read(folder.resolve("history"))
                        .ops()
                        .getFirst()
                        .refused(code))
                .isTrue();
    }
}
