package muster.backups;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import muster.checker.verdict.VerdictKind;
import muster.engine.backup.BackupReport;
import muster.engine.backup.BackupRuns;
import muster.engine.backup.RestoreFigures;
import muster.engine.check.Quantities;
import muster.engine.command.ForeignText;
import muster.engine.error.ErrorTemplate;
import org.jspecify.annotations.Nullable;

/** Collects what a trial restore finds, and turns it into the report. */
final class RestoreResults {
    /** The checks, in the order of the report. */
    enum Aspect {
        FILES_INTACT,
        RESTORES,
        WAL_COMPLETE,
        DATA_INTACT,
        QUERIES,
        NEWEST_BACKUP,
        RPO,
        RTO;

        String id() {
            return ErrorTemplate.codeOf(name());
        }
    }

    private static final int NAMED = 3;
    private static final int COMPARED_RUNS = 10;

    private final BackupRequest request;
    private final Instant started = Instant.now();
    private final Map<Aspect, BackupReport.BackupCheck> checks = new EnumMap<>(Aspect.class);
    private final Map<String, Long> contents = new LinkedHashMap<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private String backup;
    private String kind = "not recognized";
    private @Nullable Long restoreNanos;
    private RestoreFigures.@Nullable DataAge age;

    RestoreResults(BackupRequest request) {
        this.request = request;
        backup = request.source().describe();
    }

    /** Lists the first few of many names. */
    static String some(Collection<String> names) {
        return names.stream().limit(NAMED).collect(Collectors.joining(", "))
                + (names.size() > NAMED ? " and %d more".formatted(names.size() - NAMED) : "");
    }

    void backup(String name) {
        backup = ForeignText.line(name);
    }

    void kind(String name) {
        kind = name;
    }

    void note(String sentence) {
        notes.add(ForeignText.line(sentence));
    }

    void holds(Aspect aspect, String measured) {
        checks.put(
                aspect,
                new BackupReport.BackupCheck(aspect.id(), VerdictKind.HOLDS, ForeignText.line(measured), null, null));
    }

    void add(Aspect aspect, RestoreProblem problem) {
        checks.put(aspect, problem.as(aspect.id()));
    }

    /** Records a count, and returns it as text. */
    String count(long number, String noun) {
        contents.put(noun, number);
        return Quantities.count(number, noun);
    }

    void restored(Duration time, String details) {
        restoreNanos = time.toNanos();
        String text = RestoreFigures.span(time);
        holds(Aspect.RESTORES, text + " " + details);
        Duration limit = request.rto();
        if (limit != null && time.compareTo(limit) > 0) {
            add(
                    Aspect.RTO,
                    RestoreProblem.broken(
                            BackupError.RTO_EXCEEDED.with(text, RestoreFigures.span(limit)),
                            "take base backups more often, restore to a faster disk, or keep a standby"));
        } else if (limit != null) {
            holds(Aspect.RTO, "%s; allowed: %s".formatted(text, RestoreFigures.span(limit)));
        }
    }

    /** Records the time of the newest data; with {@code atMost}, the data may be older. */
    void newest(Instant time, boolean atMost, String evidence) {
        Duration old = Duration.between(time, Objects.requireNonNullElse(request.target(), started));
        boolean future = time.isAfter(Instant.now().plus(Duration.ofMinutes(1)));
        age = new RestoreFigures.DataAge(
                time,
                Math.max(0, old.toSeconds()),
                atMost || future,
                future ? evidence + ", which lies in the future" : evidence);
        Duration limit = request.rpo();
        if (limit == null) {
            return;
        }
        if (old.compareTo(limit) > 0) {
            add(
                    Aspect.RPO,
                    RestoreProblem.broken(
                            BackupError.RPO_EXCEEDED.with(age.text(), RestoreFigures.span(limit)),
                            "see whether the backup job and the archiving still run"));
        } else if (age.lowerBound()) {
            add(
                    Aspect.RPO,
                    RestoreProblem.undecided(
                            BackupError.AGE_UNKNOWN.with(),
                            "let the job record the time: pg_dump --verbose or -Fc; for etcd, end the name with -$(date +%s)"));
        } else {
            holds(Aspect.RPO, "%s; allowed: %s".formatted(age.text(), RestoreFigures.span(limit)));
        }
    }

    /** Creates the run's folder and its report. */
    BackupReport report(BackupRuns runs, @Nullable String kept) throws IOException {
        String source = ForeignText.line(request.source().describe())
                + (request.target() == null ? "" : " to " + request.target());
        RestoreFigures figures = new RestoreFigures(restoreNanos, age, contents);
        List<RestoreFigures> earlier = runs.all().stream()
                .filter(run -> run.source().equals(source))
                .limit(COMPARED_RUNS)
                .map(BackupReport::figures)
                .toList();
        VerdictKind verdict = VerdictKind.worst(
                checks.values().stream().map(BackupReport.BackupCheck::verdict).toList());
        return new BackupReport(
                BackupReport.SCHEMA,
                BackupRuns.NAME + "/" + runs.create(started).path().getFileName(),
                started,
                source,
                backup,
                kind,
                verdict,
                verdict.exit(),
                sentence(verdict, figures),
                List.copyOf(checks.values()),
                figures,
                List.copyOf(notes),
                figures.worseThan(earlier),
                kept);
    }

    private String sentence(VerdictKind verdict, RestoreFigures figures) {
        String reason = checks.values().stream()
                .filter(check -> check.verdict() == verdict)
                .findFirst()
                .orElseThrow()
                .measured()
                .replaceFirst("\\.$", "");
        if (restoreNanos == null) {
            return (verdict == VerdictKind.BROKEN
                            ? "The backup does not restore: "
                            : "It is not known whether the backup restores: ")
                    + reason + ".";
        }
        String data = "";
        if (age != null) {
            data = ", and its newest data is %s %s"
                    .formatted(age.text(), request.target() == null ? "old" : "older than the target");
        }
        return "The backup restores in %s%s%s."
                .formatted(figures.restoreText(), data, verdict == VerdictKind.HOLDS ? "" : ", but " + reason);
    }
}
