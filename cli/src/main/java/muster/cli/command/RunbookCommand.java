package muster.cli.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import muster.catalog.SourcedDrill;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.pages.runbook.PageAddresses;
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
            "--out keeps the text between the markers for notes of an existing page.",
            "",
            "  muster runbook etcd-leader-kill",
            "  muster runbook postgres-failover --for hosts",
            "  muster runbook etcd-quorum-loss --site home --out wiki",
            "  muster runbook --out wiki               all drills, with an index",
            "  muster runbook check wiki/*.md"
        })
public final class RunbookCommand extends MusterCommand {

    @Parameters(
            paramLabel = "DRILL",
            arity = "0..1",
            description = "Drill name (see: muster drills), or path to a drill file.")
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
        if (name != null) {
            Drill drill = context().drills().find(name).drill();
            String page = page(drill);
            if (out == null) {
                stdout().print(page);
            } else {
                written(write(new RunbookFolder(out), drill, page));
            }
            return Exit.OK;
        }
        if (out == null) {
            throw UserException.usage(CliError.NO_DRILL_GIVEN.with(), "muster runbook etcd-leader-kill");
        }
        all(new RunbookFolder(out));
        return Exit.OK;
    }

    private void all(RunbookFolder folder) throws IOException {
        SiteKind asked = chosen();
        List<Drill> drills = context().drills().list().drills().stream()
                .map(SourcedDrill::drill)
                .filter(drill -> asked == null || SiteKind.of(drill).contains(asked))
                .toList();
        for (Drill drill : drills) {
            write(folder, drill, page(drill));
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

    private String page(Drill drill) throws IOException {
        SiteKind asked = chosen();
        if (asked != null && !SiteKind.of(drill).contains(asked)) {
            throw UserException.usage(
                    CliError.NO_PAGE_FOR_THIS_SITE.with(drill.name(), asked.title(drill)),
                    Suggestion.of("muster runbook %s", drill.name()));
        }
        SiteKind chosen = asked == null ? SiteKind.defaultFor(drill) : asked;
        String page = RunbookFile.of(drill, chosen, installed(context()).recording(drill.name(), chosen));
        return site == null || asked == SiteKind.lab
                ? page
                : new PageAddresses(sites().registry().etcdUrls(site)).fill(page);
    }

    /** Returns the kind of a site that the operator has added. */
    static SiteKind kind(CliContext context, String site) {
        return context.sites().registry().find(site).hosts() == null ? SiteKind.k3s : SiteKind.hosts;
    }

    /** Returns the folder with the pages that belong to Muster. */
    static RunbookFolder installed(CliContext context) {
        return new RunbookFolder(context.home().resolve("runbooks"));
    }

    private Path write(RunbookFolder folder, Drill drill, String page) {
        try {
            folder.copyIfEdited(drill.name(), page)
                    .ifPresent(copy -> notice("Text outside the notes is replaced. The page as it was: "
                            + context().shorten(copy)));
            return folder.write(drill.name(), page);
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
