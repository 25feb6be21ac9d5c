package muster.cli.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import muster.cli.context.CliError;
import muster.cli.flags.OutputFlags;
import muster.cli.rehearsal.RunbookPages;
import muster.engine.check.Quantities;
import muster.engine.command.ForeignText;
import muster.engine.command.Suggestion;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.json.Json;
import muster.pages.markup.EditedPage;
import muster.pages.runbook.IncidentDrills;
import muster.pages.runbook.RunbookCheck;
import muster.pages.runbook.RunbookCheck.Problem;
import muster.pages.runbook.RunbookFile;
import muster.pages.runbook.RunbookFile.Stamp;
import muster.pages.runbook.RunbookRecording;
import muster.pages.runbook.SiteKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code muster runbook check [FILE...]}. */
@Command(
        name = "check",
        description = "Find runbook pages that are stale, expired or broken.",
        footer = {
            "",
            "Exit: 0 all pages are good, 1 one has a problem.",
            "",
            "  muster runbook check",
            "  muster runbook check wiki/*.md -o json"
        })
public final class RunbookCheckCommand extends MusterCommand {

    /** The index of a folder with pages, which is no page itself. */
    private static final String INDEX = "README.md";

    @Parameters(
            paramLabel = "FILE",
            arity = "0..*",
            description = "Pages or folders to check (default: those of Muster).")
    private List<Path> files = List.of();

    @Mixin
    private OutputFlags format = new OutputFlags();

    /** A problem with the file that has it, and the command that repairs it. */
    record FileProblem(String file, Problem problem, String next) {}

    @Override
    public Integer call() throws IOException {
        RunbookPages known = new RunbookPages(context());
        RunbookCheck check = new RunbookCheck(stamp -> current(known, stamp), LocalDate.now(ZoneOffset.UTC));
        List<Path> pages = new ArrayList<>();
        for (Path path :
                files.isEmpty() ? List.of(RunbookCommand.installed(context()).path()) : files) {
            pages.addAll(pagesAt(path));
        }
        if (pages.isEmpty()) {
            throw UserException.usage(CliError.NO_PAGES.with(), "muster runbook --out DIR");
        }
        List<FileProblem> found = new ArrayList<>();
        for (Path page : pages) {
            for (Problem problem : check.problems(read(page))) {
                found.add(new FileProblem(page.toString(), problem, next(known, page, problem)));
            }
        }
        if (format.json()) {
            stdout().println(Json.writeIndented(found));
        } else {
            found.forEach(each -> stdout().println("%s:%d: %s%n  next: %s"
                    .formatted(
                            ForeignText.line(each.file()),
                            each.problem().line(),
                            ForeignText.line(each.problem().text()),
                            ForeignText.line(each.next()))));
            if (found.isEmpty()) {
                stdout().println("%s checked, no problem found.".formatted(Quantities.count(pages.size(), "page")));
            }
        }
        return found.isEmpty() ? Exit.OK : 1;
    }

    private static List<Path> pagesAt(Path path) throws IOException {
        try (Stream<Path> all = Files.isDirectory(path)
                ? Files.list(path).filter(file -> file.toString().endsWith(".md"))
                : Stream.of(path)) {
            return all.filter(file -> !file.endsWith(INDEX)).sorted().toList();
        }
    }

    private static String read(Path page) {
        try {
            return EditedPage.read(page).text();
        } catch (IOException e) {
            throw new UserException(CliError.PAGE_UNREADABLE.with(page), Suggestion.of("ls -l %s", page), e);
        }
    }

    private Optional<String> current(RunbookPages known, Stamp stamp) {
        return kind(stamp.site())
                .flatMap(kind -> known.named(stamp.drill())
                        .filter(incident -> SiteKind.of(incident.first()).contains(kind))
                        .map(incident -> text(incident, kind))
                        .or(() -> known.drills().stream()
                                .filter(drill -> drill.name().equals(stamp.drill()))
                                .findFirst()
                                .map(drill -> RunbookFile.pointer(drill, kind))));
    }

    private String text(IncidentDrills incident, SiteKind kind) {
        try {
            return RunbookCommand.installed(context()).text(incident, kind);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String next(RunbookPages known, Path page, Problem problem) {
        if (problem.drill().isEmpty()) {
            return Suggestion.of("muster runbook DRILL --out %s", folder(page)).text();
        }
        if (!problem.kind().equals("expired")) {
            return Suggestion.of("muster runbook %s --for %s --out %s", problem.drill(), problem.site(), folder(page))
                    .text();
        }
        String drill = known.named(problem.drill())
                .map(incident -> incident.first().name())
                .orElse(problem.drill());
        boolean fromLab = kind(problem.site())
                .map(kind -> recording(drill, kind).kind() == SiteKind.lab)
                .orElse(true);
        return (fromLab
                        ? Suggestion.of("muster runbook rehearse %s --record", drill)
                        : Suggestion.of("muster runbook rehearse %s --record --site NAME", drill))
                .text();
    }

    private static Optional<SiteKind> kind(String name) {
        return Arrays.stream(SiteKind.values())
                .filter(each -> each.name().equals(name))
                .findFirst();
    }

    private RunbookRecording recording(String drill, SiteKind kind) {
        try {
            return RunbookCommand.installed(context()).recording(drill, kind);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path folder(Path page) {
        return Optional.ofNullable(page.getParent()).orElse(Path.of("."));
    }
}
