package muster.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import muster.catalog.DurationFormat;
import muster.checker.history.HistoryFormat;
import muster.checker.model.ModelOptions;
import muster.checker.model.ModelledHistory;
import muster.checker.search.SearchBudget;
import muster.checker.verdict.ClientTimeline;
import muster.checker.verdict.HistoryVerdict;
import muster.checker.verdict.VerdictKind;
import muster.cli.check.CheckReport;
import muster.cli.check.CheckReport.CheckedFile;
import muster.cli.check.CheckReport.UncheckedFile;
import muster.cli.check.HistorySource;
import muster.cli.context.CliError;
import muster.cli.context.ErrorReporter;
import muster.cli.context.TypedArguments;
import muster.cli.flags.HistoryFlags;
import muster.cli.flags.OutputFlags;
import muster.cli.screen.CheckScreen;
import muster.cli.screen.LiveLine;
import muster.engine.error.UserException;
import muster.engine.shape.QuantityFormat;
import muster.pages.CheckPage;
import muster.pages.CheckPage.CheckedHistory;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster check FILE...}. */
@Command(
        name = "check",
        description = "Check a recorded history for linearizability or isolation.",
        footer = {
            "",
            "Models and their functions:",
            "  register     read, write, cas",
            "  kv           get, put, append, delete, cas, txn of reads and writes",
            "  mutex        acquire, release",
            "  set          add or broadcast, read",
            "  counter      add, read",
            "  bank         transfer, read",
            "  queue        enqueue, dequeue, drain",
            "  list-append  txn of [:append key element] and [:r key list]",
            "  rw-register  txn of [:w key value] and [:r key value]",
            "",
            "Exit: 0 holds, 1 broken, 2 undecided, 64 bad input.",
            "A history in which no result could have shown a violation is undecided.",
            "",
            "  muster check store/latest/history.edn",
            "  muster check history.json --initial 0 --html violation.html",
            "  muster check history.edn --consistency snapshot-isolation",
            "  muster check etcd-leader-kill"
        })
public final class CheckCommand extends MusterCommand {
    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "History file, its folder, a run, or - for standard input.")
    private List<Path> files = List.of();

    @Mixin
    private HistoryFlags flags = new HistoryFlags();

    @Option(names = "--timeout", paramLabel = "DURATION", description = "Time to search each file (default: 30s).")
    private String timeout = "30s";

    @Option(names = "--html", paramLabel = "FILE", description = "Write a page that draws each violation.")
    private @Nullable Path html;

    @Mixin
    private OutputFlags output = new OutputFlags();

    private final List<CheckedFile> checked = new ArrayList<>();
    private final List<UncheckedFile> unchecked = new ArrayList<>();
    private final List<CheckedHistory> sections = new ArrayList<>();

    @Override
    public Integer call() throws IOException {
        Duration time = DurationFormat.parse(timeout)
                .filter(Duration::isPositive)
                .orElseThrow(() -> UserException.usage(
                        CliError.INVALID_DURATION.with("--timeout", timeout),
                        context()
                                .typed()
                                .without("--timeout")
                                .with("--timeout", "30s")
                                .suggestion()));
        HistoryFormat format = flags.format();
        ModelOptions options = flags.options();
        if (html != null) {
            requireNoHistory(html);
        }
        for (Path file : files) {
            try {
                check(file.toString(), format, options, time);
            } catch (UserException e) {
                if (files.size() == 1) {
                    throw e;
                }
                unchecked.add(new UncheckedFile(
                        file.toString(), e.error().text(), e.error().template().code(), e.remedy(), e.exit()));
                if (!output.json()) {
                    new ErrorReporter(terminal(), context().arguments()).report(e);
                }
            }
        }
        CheckReport report = CheckReport.of(checked, unchecked);
        output.print(terminal(), report, _ -> files.size() == 1 ? "" : summary());
        if (html != null && !sections.isEmpty()) {
            write(html);
        }
        suggestNext(time);
        return report.exit();
    }

    /** Catches {@code --html *.edn}, where the shell makes the first history the page. */
    private void requireNoHistory(Path page) throws IOException {
        if (Files.isRegularFile(page) && HistorySource.holdsHistory(page)) {
            throw UserException.usage(
                    CliError.PAGE_REPLACES_HISTORY.with(page),
                    context()
                            .typed()
                            .without("--html")
                            .with("--html", "check.html")
                            .suggestion());
        }
    }

    private void check(String word, @Nullable HistoryFormat format, ModelOptions options, Duration time) {
        HistorySource source = HistorySource.of(word, this::state);
        HistoryVerdict verdict;
        try (LiveLine progress = context().liveLine()) {
            long began = System.nanoTime();
            progress.set(() -> "Checking %s: %d s"
                    .formatted(
                            source.name(),
                            Duration.ofNanos(System.nanoTime() - began).toSeconds()));
            verdict = decide(source, format, options, time);
        } catch (OutOfMemoryError e) {
            throw UserException.undecided(
                    CliError.HISTORY_TOO_LARGE.with(
                            source.name(), Runtime.getRuntime().maxMemory() >> 20),
                    "allow more, such as with MUSTER_JAVA_OPTIONS=-Xmx8g, or split the history by key");
        }
        if (!output.json()) {
            stdout().print((checked.isEmpty() ? "" : "\n")
                    + new CheckScreen(terminal().outStyle()).show(source.name(), verdict));
        }
        checked.add(new CheckedFile(source.name(), verdict));
    }

    private HistoryVerdict decide(
            HistorySource source, @Nullable HistoryFormat format, ModelOptions options, Duration time) {
        ModelledHistory history = source.read(format, options);
        HistoryVerdict verdict = HistoryVerdict.of(history, SearchBudget.of(time));
        if (html != null) {
            sections.add(new CheckedHistory(source.name(), verdict, ClientTimeline.around(history, verdict)));
        }
        return verdict;
    }

    private String summary() {
        return "\n%d files: %d hold, %d broken, %d undecided, %d not checked.\n"
                .formatted(
                        files.size(),
                        CheckReport.count(checked, VerdictKind.HOLDS),
                        CheckReport.count(checked, VerdictKind.BROKEN),
                        CheckReport.count(checked, VerdictKind.UNDECIDED),
                        unchecked.size());
    }

    private void write(Path page) {
        try {
            Files.writeString(page, CheckPage.of(sections));
        } catch (IOException e) {
            throw new UserException(
                    CliError.FILE_NOT_WRITTEN.with(page, e),
                    context()
                            .typed()
                            .without("--html")
                            .with("--html", "/tmp/check.html")
                            .suggestion(),
                    e);
        }
        notice("Written: %s".formatted(context().shorten(page)));
    }

    private void suggestNext(Duration time) {
        if (output.json()) {
            return;
        }
        List<String> limits = checked.stream()
                .map(file -> file.result().progress())
                .flatMap(Stream::ofNullable)
                .map(HistoryVerdict.SearchProgress::limit)
                .toList();
        TypedArguments typed = context().typed();
        if (limits.contains("time") && time.compareTo(QuantityFormat.DRILL_LIMIT) < 0) {
            String longer = Math.clamp(time.toSeconds() * 10, 30, QuantityFormat.DRILL_LIMIT.toSeconds()) + "s";
            notice("next: "
                    + typed.without("--timeout").with("--timeout", longer).suggestion());
        } else if (limits.stream().anyMatch(limit -> !limit.equals("time"))) {
            notice("next: MUSTER_JAVA_OPTIONS=-Xmx%dm %s"
                    .formatted(Runtime.getRuntime().maxMemory() >> 19, typed.suggestion()));
        } else if (html == null && files.size() == 1 && CheckReport.count(checked, VerdictKind.BROKEN) == 1) {
            notice("next: " + typed.with("--html", "check.html").suggestion());
        }
    }
}
