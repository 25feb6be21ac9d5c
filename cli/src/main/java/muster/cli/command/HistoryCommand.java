package muster.cli.command;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Pattern;
import muster.cli.context.CliError;
import muster.cli.flags.OutputFlags;
import muster.cli.run.EarlierReports;
import muster.cli.screen.BackupScreen;
import muster.cli.screen.HistoryScreen;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.json.Json;
import muster.study.history.ErrorBudget;
import muster.study.history.HistoryFiles;
import muster.study.history.HistoryPage;
import muster.study.history.RunHistory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code muster history}. */
@Command(
        name = "history",
        description = "Compare the results of each drill over time.",
        footer = {
            "",
            "Writes history.html, a page that works offline. An exact Mann-Whitney U test",
            "compares the 3 latest runs of a drill on a site with the earlier runs; it",
            "needs 6 runs.",
            "",
            "--slo 99.9 sets an error budget: writes may fail for 0.1%% of 30 days, which",
            "is 43.2 min. A drill spends its write outage: the longest time without an",
            "acknowledged write, measured by a client.",
            "",
            "Exit: 0 page written.",
            "",
            "  muster history",
            "  muster history --slo 99.9",
            "  muster history --json"
        })
public final class HistoryCommand extends MusterCommand {

    private static final int LONGEST_WINDOW = 366;

    /** A percentage below 100 with at most five decimal places. 99.99999% of a year leaves 3 s. */
    private static final Pattern PERCENT = Pattern.compile("[0-9]{1,2}(\\.[0-9]{1,5})?%?");

    @Option(names = "--json", description = "Short for -o json.")
    private boolean json;

    @Option(
            names = "--slo",
            paramLabel = "PERCENT",
            description = "Availability objective; shows the error budget that drills spent.")
    private String slo = "";

    @Option(names = "--window-days", paramLabel = "DAYS", description = "Period of the error budget (default: 30).")
    private int days = ErrorBudget.USUAL_DAYS;

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() throws IOException {
        EarlierReports.rebuild(context());
        Optional<ErrorBudget> budget = budget();
        RunHistory all = HistoryFiles.read(state(), Instant.now());
        RunHistory history = budget.map(all::withBudget).orElse(all);
        boolean data = json || format.json();
        if (history.isEmpty() && !data) {
            notice("No runs yet. Next: muster run etcd-leader-kill");
            return Exit.OK;
        }
        String page = history.isEmpty() ? "" : context().shorten(HistoryPage.write(history, state()));
        stdout().print(
                        data
                                ? Json.writeIndented(history) + "\n"
                                : new BackupScreen(terminal().outStyle()).history(history.backupsBySource())
                                        + new HistoryScreen(terminal().outStyle()).show(history, page));
        return Exit.OK;
    }

    private Optional<ErrorBudget> budget() {
        if (days < 1 || days > LONGEST_WINDOW) {
            throw UserException.usage(
                    CliError.WINDOW_OUT_OF_RANGE.with(days, LONGEST_WINDOW),
                    "muster history --slo 99.9 --window-days 30");
        }
        if (slo.isEmpty()) {
            return Optional.empty();
        }
        if (!PERCENT.matcher(slo).matches() || Double.parseDouble(slo.replace("%", "")) <= 0) {
            throw UserException.usage(CliError.INVALID_PERCENTAGE.with(slo), "muster history --slo 99.9");
        }
        return Optional.of(new ErrorBudget(Double.parseDouble(slo.replace("%", "")), days));
    }
}
