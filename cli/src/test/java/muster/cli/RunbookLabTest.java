package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import muster.catalog.SourcedDrill;
import muster.cli.context.CliContext;
import muster.cli.context.Terminal;
import muster.cli.screen.Style;
import muster.engine.cluster.Shell;
import muster.engine.drill.Drill;
import muster.engine.evidence.StateFolder;
import muster.lab.Lab;
import muster.lab.LabSpec;
import muster.lab.TimerProfile;
import muster.pages.runbook.PageCommand;
import muster.pages.runbook.RunbookFile;
import muster.pages.runbook.RunbookRecording;
import muster.pages.runbook.SiteKind;
import muster.study.rehearsal.PageCommandRunner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs every command that only reads, of every page for the lab, in a healthy lab. */
@Tag("servers")
class RunbookLabTest {

    @TempDir
    private Path folder;

    @Test
    void readingCommands_succeedInTheLab() throws Exception {
        StateFolder state = new StateFolder(folder.resolve("state"));
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        CliContext context = new CliContext(
                state,
                Path.of("..").toRealPath(),
                new Terminal(nowhere, nowhere, new Style(false), new Style(false), false, false),
                Map.of(),
                List.of("runbook"));
        Lab lab = Lab.up(state.lab(), new LabSpec(3, TimerProfile.STOCK, 2), true, text -> {})
                .lab();
        try {
            Set<String> tried = new HashSet<>();
            for (SourcedDrill sourced : context.drills().list().drills()) {
                Drill drill = sourced.drill();
                if (SiteKind.of(drill).contains(SiteKind.lab)) {
                    List<PageCommand> page = PageCommand.of(RunbookFile.of(drill, SiteKind.lab, RunbookRecording.NONE));
                    PageCommandRunner runner = new PageCommandRunner(context.state(), lab, page);
                    for (PageCommand command : page) {
                        if (!command.changes() && !command.isSetup() && tried.add(command.text())) {
                            Shell.Result result = runner.run(command, Map.of());
                            assertThat(result.exit())
                                    .as("%s, line %d: %s%n%s", drill.name(), command.line(), command.text(), result)
                                    .isZero();
                        }
                    }
                }
            }
            assertThat(tried).hasSizeGreaterThan(40);
        } finally {
            Lab.down(state.lab(), text -> {});
        }
    }
}
