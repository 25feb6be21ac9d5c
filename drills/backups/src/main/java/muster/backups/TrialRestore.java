package muster.backups;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import muster.backups.RestoreResults.Aspect;
import muster.engine.backup.RestoreFigures;
import muster.engine.command.ForeignText;
import muster.engine.error.UserException;
import muster.engine.storage.ByteSize;

/** One restore in progress: what every kind of backup works with, and the clock of its steps. */
final class TrialRestore {
    private final BackupRequest request;
    private final RestoreSandbox sandbox;
    private final RestoreResults results;
    private final Optional<UserQueries> queries;
    private final Map<String, Long> times = new LinkedHashMap<>();
    private volatile String step = "open";
    private volatile Supplier<String> detail = () -> "";
    private Aspect aspect = Aspect.RESTORES;
    private long since = System.nanoTime();
    private List<String> opener = List.of();

    TrialRestore(BackupRequest request, RestoreSandbox sandbox, RestoreResults results, Optional<UserQueries> queries) {
        this.request = request;
        this.sandbox = sandbox;
        this.results = results;
        this.queries = queries;
    }

    BackupRequest request() {
        return request;
    }

    RestoreSandbox sandbox() {
        return sandbox;
    }

    RestoreResults results() {
        return results;
    }

    Optional<UserQueries> queries() {
        return queries;
    }

    /** The check to which a problem belongs that is thrown now. */
    Aspect aspect() {
        return aspect;
    }

    /** Begins a step that counts as time of the restore. */
    void step(String name) {
        begin(Aspect.RESTORES, name);
        detail = () -> ByteSize.describe(sandbox.written()) + " written";
    }

    /** Begins a check, which does not count. */
    void check(Aspect checked) {
        begin(checked, "check " + checked.id());
        detail = () -> "";
    }

    private void begin(Aspect next, String name) {
        long now = System.nanoTime();
        if (aspect == Aspect.RESTORES) {
            times.merge(step, now - since, Long::sum);
        }
        since = now;
        aspect = next;
        step = name;
    }

    /** Says how far the step has come. Another thread calls the supplier. */
    void show(Supplier<String> progress) {
        detail = progress;
    }

    String progress() {
        return (step + "  " + ForeignText.line(detail.get())).strip();
    }

    /**
     * Stops the clock, after the copy's first write.
     *
     * @param open the command that starts the copy again with a client
     */
    void restored(String server, List<String> open) {
        check(Aspect.DATA_INTACT);
        opener = open;
        results.restored(
                Duration.ofNanos(
                        times.values().stream().mapToLong(Long::longValue).sum()),
                times.entrySet().stream()
                        .map(each -> each.getKey() + " " + RestoreFigures.span(Duration.ofNanos(each.getValue())))
                        .collect(Collectors.joining(", ", "into " + server + ": ", "")));
    }

    /** The command that opens a kept copy; a shell if no server has run on it. */
    List<String> opener() {
        return opener.isEmpty() ? List.of("sh") : opener;
    }

    /** Names the kind of a backup that has no WAL, and refuses the options that need it. */
    void withoutWal(String kind) {
        results.kind(kind);
        if (request.wal() != null || request.target() != null) {
            throw UserException.usage(
                    BackupError.OPTION_NOT_FOR_BACKUP.with(request.wal() != null ? "--wal" : "--to", kind),
                    "leave it out, or name a base backup");
        }
    }
}
