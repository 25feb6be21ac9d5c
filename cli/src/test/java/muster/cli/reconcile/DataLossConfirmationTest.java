package muster.cli.reconcile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import muster.cli.screen.LiveLine;
import muster.engine.command.ShellCommand;
import muster.engine.error.UserException;
import muster.postgres.reconcile.survey.Unsalvageable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DataLossConfirmationTest {

    private static final ShellCommand COMMAND =
            ShellCommand.of("muster", "reconcile", "--winner", "p2", "--confirm", "p1", "--accept-loss");
    private static final List<Unsalvageable> LOST = List.of(new Unsalvageable(
            Unsalvageable.Kind.PREPARED_TRANSACTION, "", "order 7", true, "prepared on p1", List.of("p1")));

    private final ByteArrayOutputStream terminal = new ByteArrayOutputStream();

    private void require(@Nullable String typed, boolean accepted) {
        PrintStream out = new PrintStream(terminal, true, StandardCharsets.UTF_8);
        try (LiveLine line = new LiveLine(out, false, 80)) {
            new DataLossConfirmation(_ -> typed, line, accepted, COMMAND).require(LOST);
        }
    }

    @Test
    void dataLoss_isAcceptedOnlyWithAnExplicitYes() {
        for (String typed : new String[] {null, "", "y", "p1", "no"}) {
            assertThatThrownBy(() -> require(typed, false))
                    .isInstanceOfSatisfying(
                            UserException.class,
                            refused -> assertThat(refused.remedy()).endsWith(COMMAND.text()));
        }
        assertThat(terminal.toString(StandardCharsets.UTF_8))
                .contains("NOT saved open prepared transaction: order 7: prepared on p1");
        require("yes", false);
        require(null, true);
    }
}
