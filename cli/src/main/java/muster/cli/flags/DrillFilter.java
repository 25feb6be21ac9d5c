package muster.cli.flags;

import java.util.Locale;
import java.util.stream.Stream;
import muster.cli.context.CliContext;
import muster.engine.drill.Drill;
import muster.sites.DrillGroup;
import muster.sites.SiteDrills;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The flags that select drills from the catalog. */
public final class DrillFilter {

    @Option(names = "--store", paramLabel = "etcd|postgres|k3s", description = "Store or cluster under test.")
    private @Nullable DrillGroup group;

    @Option(names = "--site", paramLabel = "NAME", description = "Site that can run the drills, or lab.")
    private @Nullable String site;

    @Parameters(paramLabel = "WORD", arity = "0..1", description = "Word in the name or description, such as disk.")
    private String word = "";

    /**
     * Selects the drills that match all given flags, in their order.
     *
     * @throws muster.engine.error.UserException if the site does not exist
     */
    public Stream<Drill> select(CliContext context, Stream<Drill> drills) {
        String searchText = word.toLowerCase(Locale.ROOT);
        Stream<Drill> found = drills.filter(drill -> group == null || DrillGroup.of(drill) == group)
                .filter(drill -> text(drill).contains(searchText));
        return site == null ? found : found.filter(SiteDrills.of(context.sites(), site));
    }

    private static String text(Drill drill) {
        return String.join("\n", drill.name(), drill.title(), drill.believes(), String.join("\n", drill.teaches()))
                .toLowerCase(Locale.ROOT);
    }
}
