package muster.cli.command;

import java.util.concurrent.ThreadLocalRandom;
import muster.cli.context.CliError;
import muster.cli.exam.LabPractice;
import muster.cli.exam.SitePractice;
import muster.cli.run.LabSession;
import muster.engine.error.UserException;
import muster.study.site.SiteIncidents;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code muster practice}. */
@Command(
        name = "practice",
        description = "Find and repair an unannounced failure in the lab or on a site.",
        footer = {
            "",
            "Something fails within two minutes. You notice, diagnose and repair it with your",
            "own tools; Muster measures your times and shows them with the events. After",
            "15 minutes it repairs everything itself.",
            "",
            "On a site, a member of etcd or a PostgreSQL pod fails. Its node recovers at the",
            "latest 30 s after the time limit, also without Muster. Pods of a K3s server that",
            "is down for 5 minutes move to other nodes.",
            "",
            "Exit: 0 you repaired it, 1 Muster did.",
            "",
            "  muster practice",
            "  muster practice --level 3",
            "  muster practice --site prod"
        })
public final class PracticeCommand extends MusterCommand {

    private static final int SEEDS = 1_000_000;

    @Option(names = "--level", paramLabel = "1..3", description = "Difficulty (default: 1).")
    private int level = 1;

    @Option(names = "--seed", paramLabel = "N", description = "Repeat an earlier incident.")
    private @Nullable Long seed;

    @Option(names = "--keep", description = "Keep the lab that this command started.")
    private boolean keep;

    @Option(
            names = "--site",
            paramLabel = "NAME",
            description = "Site to practise on instead of the lab. Needs muster site allow.")
    private @Nullable String site;

    @Override
    public Integer call() throws InterruptedException {
        if (level < 1 || level > SiteIncidents.LEVELS) {
            throw UserException.usage(
                    CliError.LEVEL_OUT_OF_RANGE.with(level, SiteIncidents.LEVELS), "muster practice --level 2");
        }
        if (!terminal().answers()) {
            throw UserException.usage(CliError.PRACTICE_NEEDS_TERMINAL.with(), "start it in a terminal");
        }
        long chosen = seed == null ? ThreadLocalRandom.current().nextInt(SEEDS) : seed;
        return site == null
                ? new LabSession(context(), keep)
                        .withBothStores(lab -> new LabPractice(context(), lab).hold(level, chosen))
                : new SitePractice(context(), site).hold(level, chosen);
    }
}
