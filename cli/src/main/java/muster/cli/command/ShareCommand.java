package muster.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import muster.cli.context.CliError;
import muster.cli.flags.RunParameter;
import muster.cli.run.RunFiles;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.drill.Observation;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.RunFolder;
import muster.engine.fault.Ledger;
import muster.engine.storage.Folders;
import muster.pages.markup.PageFile;
import muster.pages.share.IdentifierKind;
import muster.pages.share.SharedReport;
import muster.pages.share.SharedRun;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code muster share [RUN]}. */
@Command(
        name = "share",
        description = "Write an anonymized report of a run to share.",
        footer = {
            "",
            "Replaces names of nodes, members, sites, pods, namespaces, users and hosts,",
            "IP addresses, URLs and paths. Fails if one of them remains in the page.",
            "Keeps drill names and server versions.",
            "",
            "Exit: 0 page written, 3 not written.",
            "",
            "  muster share",
            "  muster share etcd-leader-kill --out failover.html"
        })
public final class ShareCommand extends MusterCommand {

    @Mixin
    private RunParameter chosen = new RunParameter();

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "Output file (default: DRILL-TIME.html in this directory).")
    private @Nullable Path out;

    @Option(names = "--overwrite", description = "Overwrite an existing file.")
    private boolean overwrite;

    @Override
    public Integer call() throws IOException {
        RunFolder run = chosen.find(context());
        Path file = out == null ? defaultFile(run) : out;
        if (!overwrite && Files.exists(file)) {
            throw new UserException(
                    CliError.FILE_EXISTS.with(file),
                    Suggestion.of("muster share %s --out %s --overwrite", chosen.name(), file));
        }
        write(file, page(shared(run)));
        notice("Written: %s. Check it before you share it.".formatted(file));
        return Exit.OK;
    }

    /** Returns the default file name, which consists of the drill's name and the time, like the run's folder. */
    private static Path defaultFile(RunFolder run) {
        Path folder = run.path().toAbsolutePath();
        Path name = folder.subpath(Math.max(0, folder.getNameCount() - 2), folder.getNameCount());
        return Path.of(name.toString().replace('/', '-') + ".html");
    }

    private SharedRun shared(RunFolder run) throws IOException {
        Evidence evidence = run.evidence();
        Drill drill = RunFiles.drill(run, evidence);
        String text = Files.readString(run.drill());
        return new SharedRun(
                run,
                drill,
                text,
                Observation.named(drill.name()).isPresent()
                        || context().drills().holds(drill.name(), text),
                Ledger.recoveredIn(state().ledger(), evidence.facts().run()));
    }

    private String page(SharedRun shared) throws IOException {
        Path scratch = Files.createTempDirectory("muster-share-");
        try {
            return new SharedReport(shared, scratch).page(machine());
        } finally {
            Folders.delete(scratch);
        }
    }

    /** Returns the names that identify this machine and its user. */
    private Map<String, IdentifierKind> machine() throws IOException {
        Map<String, IdentifierKind> names = new LinkedHashMap<>();
        names.put(Files.readString(Path.of("/proc/sys/kernel/hostname")).strip(), IdentifierKind.HOST);
        names.put(System.getProperty("user.name"), IdentifierKind.USER);
        names.put(state().path().toString(), IdentifierKind.PATH);
        names.put(context().home().toString(), IdentifierKind.PATH);
        names.put(context().environment().getOrDefault("HOME", ""), IdentifierKind.PATH);
        return names;
    }

    private static void write(Path file, String page) {
        try {
            PageFile.put(file.toAbsolutePath(), page);
        } catch (IOException e) {
            throw new UserException(CliError.FILE_NOT_WRITTEN.with(file, e), "muster share --out /tmp/report.html", e);
        }
    }
}
