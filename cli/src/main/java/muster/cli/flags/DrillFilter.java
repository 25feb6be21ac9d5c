package muster.cli.flags;

import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.engine.drill.Drill;
import muster.engine.error.UserException;
import muster.sites.DrillGroup;
import muster.sites.SiteDrills;
import muster.study.progress.StudyPattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The flags that select drills from the catalog. */
public final class DrillFilter {

    @Option(names = "--store", paramLabel = "STORE", description = "What is under test: ${COMPLETION-CANDIDATES}.")
    private @Nullable DrillGroup group;

    @Option(names = "--site", paramLabel = "NAME", description = "Site that can run the drills, or lab.")
    private @Nullable String site;

    @Option(
            names = "--teaches",
            paramLabel = "PATTERN",
            completionCandidates = Patterns.class,
            description = "Pattern of the study plan (${COMPLETION-CANDIDATES}), or another word under teaches.")
    private @Nullable String teaches;

    @Parameters(paramLabel = "WORD", arity = "0..1", description = "Word in the name or description, such as disk.")
    private String word = "";

    /** The values that help and completion offer. */
    static final class Patterns implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return StudyPattern.ids().iterator();
        }
    }

    /**
     * Selects the drills that match all given flags, in their order.
     *
     * @throws muster.engine.error.UserException if the site does not exist, or no drill and no pattern has the word of {@code --teaches}
     */
    public Stream<Drill> select(CliContext context, Stream<Drill> drills) {
        String searchText = word.toLowerCase(Locale.ROOT);
        List<Drill> all = drills.toList();
        String taught = teaches == null ? null : teaches.toLowerCase(Locale.ROOT);
        if (taught != null
                && !StudyPattern.ids().contains(taught)
                && all.stream().noneMatch(drill -> drill.teaches().contains(taught))) {
            throw UserException.usage(
                    CliError.UNKNOWN_PATTERN.with(taught, String.join(", ", StudyPattern.ids())),
                    "muster drills --teaches consensus");
        }
        Stream<Drill> found = all.stream()
                .filter(drill -> taught == null || drill.teaches().contains(taught))
                .filter(drill -> group == null || DrillGroup.of(drill) == group)
                .filter(drill -> text(drill).contains(searchText));
        return site == null ? found : found.filter(SiteDrills.of(context.sites(), site));
    }

    private static String text(Drill drill) {
        return String.join("\n", drill.name(), drill.title(), drill.believes(), String.join("\n", drill.teaches()))
                .toLowerCase(Locale.ROOT);
    }

    /** True if the user asks for this pattern. */
    public boolean teaches(StudyPattern pattern) {
        return pattern.id().equalsIgnoreCase(teaches);
    }
}
