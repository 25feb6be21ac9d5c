package muster.cli.reconcile;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import muster.cli.context.CliError;
import muster.engine.command.ShellCommand;
import muster.engine.error.UserException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class WinnerSelectionTest {

    private static WinnerSelection selection(@Nullable String typed, @Nullable String confirm) {
        return new WinnerSelection(question -> typed, null, confirm, ShellCommand.of("muster", "reconcile"));
    }

    @Test
    void nameOfTheLosingServer_confirms() {
        assertThatCode(() -> selection(null, "p1").requireConfirmation("p2", "p1"))
                .doesNotThrowAnyException();
        assertThatCode(() -> selection("p1", null).requireConfirmation("p2", "p1"))
                .doesNotThrowAnyException();
    }

    @Test
    void otherAnswer_isRefusedWithTheCommandToType() {
        assertThatThrownBy(() -> selection("p2", null).requireConfirmation("p2", "p1"))
                .isInstanceOfSatisfying(
                        UserException.class,
                        refused -> assertThat(refused.remedy()).isEqualTo("muster reconcile --winner p2 --confirm p1"))
                .satisfies(error(CliError.REWIND_NOT_CONFIRMED).containing("typed", "p2"));
        assertThatThrownBy(() -> selection(null, null).requireConfirmation("p2", "p1"))
                .isInstanceOf(UserException.class);
    }
}
