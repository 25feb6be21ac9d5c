package muster.engine.error;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.entry;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;

class ErrorMessageTest {

    @Test
    void values_becomeNamedArguments() {
        ErrorMessage message = EngineError.LINE_UNREADABLE.with("history.jsonl", 7, null);

        assertThat(message.template().code()).isEqualTo("line-unreadable");
        assertThat(message.arguments())
                .containsExactly(entry("file", "history.jsonl"), entry("line", "7"), entry("reason", "null"));
        assertThat(message.text()).isEqualTo("history.jsonl:7: null");
    }

    @Test
    void foreignText_isNeitherExpandedNorExecuted() {
        ErrorMessage message = EngineError.LINE_UNREADABLE.with("{reason}", "$1\\", "\u001b[2J");

        assertThat(message.text()).isEqualTo("{reason}:$1\\: \\u001B[2J");
        assertThat(message.arguments()).containsEntry("reason", "\\u001B[2J");
    }

    @Test
    void failedFileOperation_hasAReasonAndNamesItsFileOnce() {
        IOException denied = new AccessDeniedException("/state/ledger");

        assertThat(EngineError.LEDGER_UNREADABLE.with("/state/ledger", denied).arguments())
                .containsEntry("reason", "Permission denied");
        assertThat(EngineError.LEDGER_UNREADABLE
                        .with("/state", new UncheckedIOException(denied))
                        .arguments())
                .containsEntry("reason", "/state/ledger: Permission denied");
        assertThat(EngineError.LEDGER_UNREADABLE
                        .with("/state", new IOException("No space left"))
                        .arguments())
                .containsEntry("reason", "No space left");
    }

    @Test
    void missingValue_isRejected() {
        assertThatIllegalArgumentException().isThrownBy(() -> EngineError.LINE_UNREADABLE.with("history.jsonl"));
    }
}
