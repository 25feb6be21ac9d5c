package muster.cli.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.cli.rehearsal.RunbookPages;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.pages.runbook.IncidentDrills;
import muster.pages.runbook.PageAddresses;
import muster.pages.runbook.PageSettings;
import muster.pages.runbook.RunbookFile;
import muster.pages.runbook.RunbookFolder;
import muster.pages.runbook.SiteKind;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster runbook DRILL}. */
@Command(
        name = "runbook",
        description = "Print the runbook page of a drill, for people on call.",
        subcommands = {RunbookCheckCommand.class, RehearseCommand.class},
        footer = {
            "",
            "The commands on a page are those of one kind of site, and none needs Muster.",
            "Drills of one incident share a page; DRILL.md then leads to it.",
            "--out keeps the text between the markers for notes of an existing page.",
            "",
            "  muster runbook etcd-member-down",
            "  muster runbook postgres-failover --for hosts",
            "  muster runbook etcd-quorum-loss --site home --out wiki",
            "  muster runbook --out wiki               all drills, with an index",
            "  muster runbook check wiki/*.md"
        })
public final class RunbookCommand extends MusterCommand {

    @Parameters(
            paramLabel = "DRILL",
            arity = "0..1",
            description = "Name of a drill (see: muster drills) or a page, or a drill file.")
    private @Nullable String name;

    @Option(names = "--site", paramLabel = "NAME", description = "Write the page for this site: lab or your own.")
    private @Nullable String site;

    @Option(
            names = "--for",
            paramLabel = "KIND",
            description = "Kind of site: k3s, hosts or lab (default: depends on the drill).")
    private @Nullable SiteKind kind;

    @Option(names = "--out", paramLabel = "DIR", description = "Write DRILL.md into this directory.")
    private @Nullable Path out;

    @Override
    public Integer call() throws IOException {
        if (site != null && kind != null) {
            throw UserException.usage(
                    CliError.SITE_WITH_FOR.with(),
                    context().typed().without("--for").suggestion());
        }
        RunbookPages pages = new RunbookPages(context());
        if (name != null) {
            Drill drill = pages.drill(name).drill();
            IncidentDrills incident = pages.of(drill);
            String page = page(incident, kindFor(drill));
            if (out == null) {
                stdout().print(page);
                return Exit.OK;
            }
            RunbookFolder folder = new RunbookFolder(out);
            if (!name.equals(incident.name())) {
                writePointer(folder, drill).ifPresent(this::written);
            }
            written(write(folder, incident.name(), page));
            return Exit.OK;
        }
        if (out == null) {
            throw UserException.usage(CliError.NO_DRILL_GIVEN.with(), "muster runbook etcd-leader-kill");
        }
        all(new RunbookFolder(out), pages);
        return Exit.OK;
    }

    private void all(RunbookFolder folder, RunbookPages pages) throws IOException {
        SiteKind asked = chosen();
        List<Drill> drills = pages.drills().stream()
                .filter(drill -> asked == null || SiteKind.of(drill).contains(asked))
                .toList();
        for (IncidentDrills incident : IncidentDrills.of(drills)) {
            write(folder, incident.name(), page(incident, kindFor(incident.first())));
        }
        for (Drill drill : drills) {
            var _ = writePointer(folder, drill);
        }
        try {
            written(folder.writeIndex(drills));
        } catch (IOException e) {
            throw unwritable(folder, e);
        }
    }

    private @Nullable SiteKind chosen() {
        if (site == null) {
            return kind;
        }
        if (site.equals(SiteKind.lab.name())) {
            return SiteKind.lab;
        }
        return kind(context(), site);
    }

    private SiteKind kindFor(Drill drill) {
        // The page of a program is the same everywhere.
        SiteKind asked = drill.onProgram() ? null : chosen();
        if (asked != null && !SiteKind.of(drill).contains(asked)) {
            throw UserException.usage(
                    CliError.NO_PAGE_FOR_THIS_SITE.with(drill.name(), asked.title(drill)),
                    Suggestion.of("muster runbook %s", drill.name()));
        }
        return asked == null ? SiteKind.defaultFor(drill) : asked;
    }

    private String page(IncidentDrills incident, SiteKind chosen) throws IOException {
        String page = installed(context()).text(incident, chosen);
        return site == null || chosen == SiteKind.lab
                ? page
                : new PageSettings(sites().registry().k3sSettings(site))
                        .fill(new PageAddresses(sites().registry().etcdUrls(site)).fill(page));
    }

    /** Returns the kind of a site that the operator has added. */
    static SiteKind kind(CliContext context, String site) {
        return context.sites().registry().find(site).hosts() == null ? SiteKind.k3s : SiteKind.hosts;
    }

    /** Returns the folder with the pages that belong to Muster. */
    static RunbookFolder installed(CliContext context) {
        return new RunbookFolder(context.home().resolve("runbooks"));
    }

    /** Writes the file with a drill's name, if its page has another one. */
    private Optional<Path> writePointer(RunbookFolder folder, Drill drill) {
        return IncidentDrills.page(drill).equals(drill.name())
                ? Optional.empty()
                : Optional.of(write(folder, drill.name(), RunbookFile.pointer(drill, kindFor(drill))));
    }

    private Path write(RunbookFolder folder, String file, String page) {
        try {
            folder.copyIfEdited(file, page)
                    .ifPresent(copy -> notice("Text outside the notes is replaced. The page as it was: "
                            + context().shorten(copy)));
            return folder.write(file, page);
        } catch (IOException e) {
            throw unwritable(folder, e);
        }
    }

    private static UserException unwritable(RunbookFolder folder, IOException cause) {
        return new UserException(
                CliError.FOLDER_NOT_WRITTEN.with(folder.path(), cause), "muster runbook --out /tmp/runbooks", cause);
    }

    private void written(Path file) {
        notice("Written: " + file);
    }
}
