package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import muster.cli.context.CliContext;
import muster.cli.context.Terminal;
import muster.cli.screen.Style;
import muster.engine.evidence.StateFolder;
import org.junit.jupiter.api.Test;

class CommandsTest {

    static CliContext context(String... arguments) {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        Terminal terminal = new Terminal(nowhere, nowhere, new Style(false), new Style(false), false, false);
        return new CliContext(
                new StateFolder(Path.of("target/no-state")), Path.of(".."), terminal, Map.of(), List.of(arguments));
    }

    @Test
    void everySubcommand_isCreatedFromItsClass() {
        assertThat(Commands.subcommands())
                .hasSizeGreaterThan(20)
                .allSatisfy(each -> assertThat(each.create().getCommandName()).isEqualTo(each.name()));
    }

    @Test
    void namedSubcommand_isTheOnlyOneCreated() {
        assertThat(Commands.of(context("--debug", "status", "run")).getSubcommands())
                .containsOnlyKeys("status");
        assertThat(Commands.of(context("--help")).getUsageMessage()).contains("COMMAND", "reconcile", "completion");
        assertThat(Commands.of(context("completion")).getSubcommands()).hasSizeGreaterThan(20);
        assertThat(Commands.of(context("staus")).getSubcommands()).hasSizeGreaterThan(20);
    }
}
