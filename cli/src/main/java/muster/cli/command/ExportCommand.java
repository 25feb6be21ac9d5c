package muster.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import muster.cli.flags.OutputFlags;
import muster.engine.check.Quantities;
import muster.engine.command.ForeignText;
import muster.engine.error.Exit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code muster export}. */
@Command(
        name = "export",
        description = "Copy the manifests, dashboards or runbooks, to apply or edit.",
        footer = {
            "",
            "Never overwrites a file: your changes stay.",
            "",
            "  muster export manifests homelab",
            "  muster export runbooks notes"
        })
public final class ExportCommand extends MusterCommand {

    /** What can be exported. */
    enum Part {
        manifests,
        dashboards,
        runbooks
    }

    /**
     * The result.
     *
     * @param folders the folders that have the copies
     * @param written the new files
     * @param kept the files that existed with other content
     */
    record Export(List<String> folders, List<String> written, List<String> kept) {}

    @Parameters(index = "0", paramLabel = "manifests|dashboards|runbooks", description = "What to copy.")
    private Part part = Part.manifests;

    @Parameters(index = "1", paramLabel = "DIR", description = "Folder in which the copies get their own folder.")
    private Path folder = Path.of("");

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() throws IOException {
        // The manifests for monitoring include the dashboards beside them.
        List<String> names = part == Part.manifests ? List.of("k8s-manifests", "dashboards") : List.of(part.name());
        Export export = new Export(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (String name : names) {
            copy(context().home().resolve(name), folder.resolve(name), export);
        }
        format.print(
                terminal(),
                export,
                _ -> "Wrote %s to %s.\n"
                        .formatted(
                                Quantities.count(export.written().size(), "file"),
                                ForeignText.line(String.join(" and ", export.folders()))));
        export.kept()
                .forEach(file -> notice("Kept %s, which differs from Muster's.".formatted(ForeignText.line(file))));
        return Exit.OK;
    }

    private static void copy(Path from, Path to, Export export) throws IOException {
        export.folders().add(to.toString());
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.sorted().toList()) {
                Path copy = to.resolve(from.relativize(file));
                if (Files.isDirectory(file)) {
                    Files.createDirectories(copy);
                } else if (!Files.exists(copy)) {
                    // Files.copy would keep the permissions of a read-only installation.
                    Files.write(copy, Files.readAllBytes(file));
                    export.written().add(copy.toString());
                } else if (Files.mismatch(file, copy) >= 0) {
                    export.kept().add(copy.toString());
                }
            }
        }
    }
}
