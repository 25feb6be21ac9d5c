package muster.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import muster.cli.context.CliError;
import muster.cli.flags.OutputFlags;
import muster.cli.flags.RunParameter;
import muster.cli.screen.TimelineScreen;
import muster.engine.command.Suggestion;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.RunFolder;
import muster.telemetry.timeline.EventTimeline;
import muster.telemetry.timeline.MessageTimeline;
import muster.telemetry.timeline.RunTimeline;
import muster.telemetry.timeline.ServerLogs;
import muster.telemetry.timeline.ShivizLog;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code muster timeline [RUN]}. */
@Command(
        name = "timeline",
        description = "Show the events of a run in order.",
        footer = {
            "",
            "Faults, role changes, writes and server logs. Sorted by cause, then by",
            "Muster's clock; the servers' clocks are not used. For a drill on your own",
            "program, --shiviz exports the messages around each fault.",
            "",
            "  muster timeline",
            "  muster timeline etcd-leader-kill",
            "  muster timeline --shiviz run.log     for https://bestchai.bitbucket.io/shiviz/"
        })
public final class TimelineCommand extends MusterCommand {

    @Mixin
    private RunParameter chosen = new RunParameter();

    @Option(names = "--shiviz", paramLabel = "FILE", description = "Output file in ShiViz log format.")
    private @Nullable Path shiviz;

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() throws IOException {
        RunFolder run = chosen.find(context());
        Evidence evidence = run.evidence();
        EventTimeline timeline = shiviz != null && evidence.facts().kind().program()
                ? MessageTimeline.of(evidence)
                : RunTimeline.of(evidence, ServerLogs.read(run.serverLogs()));
        if (shiviz != null) {
            export(timeline, shiviz);
            return Exit.OK;
        }
        format.print(terminal(), timeline, style -> new TimelineScreen(style).show(timeline));
        return Exit.OK;
    }

    private void export(EventTimeline timeline, Path file) {
        try {
            Files.writeString(file, ShivizLog.of(timeline));
        } catch (IOException e) {
            throw new UserException(
                    CliError.FILE_NOT_WRITTEN.with(file, e),
                    Suggestion.of("muster timeline %s --shiviz /tmp/run.log", chosen.name()),
                    e);
        }
        notice("Written: %s".formatted(context().shorten(file)));
    }
}
