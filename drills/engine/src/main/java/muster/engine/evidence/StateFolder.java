package muster.engine.evidence;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.command.Suggestion;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.member.StoreKind;
import muster.engine.storage.Folders;
import muster.engine.storage.StatePermissions;
import org.jspecify.annotations.Nullable;

/**
 * The directory where Muster stores its state between commands.
 *
 * @param path such as {@code ~/.local/state/muster}
 */
public record StateFolder(Path path) {

    /** Returns the directory that the environment defines: MUSTER_STATE_HOME, else muster in XDG_STATE_HOME, else ~/.local/state/muster. */
    public static StateFolder of(Map<String, String> environment) {
        return named(environment)
                .orElseThrow(() -> new UserException(EngineError.NO_HOME.with(), "set HOME or MUSTER_STATE_HOME"));
    }

    /** Like {@link #of}; empty if none of the variables is set. */
    public static Optional<StateFolder> named(Map<String, String> environment) {
        return below(environment.get("MUSTER_STATE_HOME"), "")
                .or(() -> below(environment.get("XDG_STATE_HOME"), "muster"))
                .or(() -> below(environment.get("HOME"), ".local/state/muster"));
    }

    private static Optional<StateFolder> below(@Nullable String folder, String rest) {
        return folder == null || folder.isEmpty()
                ? Optional.empty()
                : Optional.of(new StateFolder(Path.of(folder, rest).toAbsolutePath()));
    }

    /**
     * Removes the permissions of other users, if the directory exists: its mode becomes 700, that of its files 600.
     *
     * @throws UserException if it belongs to another user, or if other users share it with Muster
     * @throws IOException if a permission cannot be read or changed
     */
    public void restrictToOwner() throws IOException {
        new StatePermissions(path).restrict();
    }

    /** The runs, one folder per drill. */
    public Path runs() {
        return path.resolve("runs");
    }

    /** The recoveries from split brain, one folder each. */
    public Path reconciliations() {
        return path.resolve("reconciliations");
    }

    /** The recoveries from etcd quorum loss, one folder each. */
    public Path recoveries() {
        return path.resolve("recoveries");
    }

    /** The comparisons of two stores in the same drills, one folder per pair. */
    public Path comparisons() {
        return path.resolve("comparisons");
    }

    /** The results of the exams, one file each. */
    public Path exams() {
        return path.resolve("exams");
    }

    /** The commands that somebody types in Muster's shells on a site during an exam or a practice. */
    public Path typedCommands(String site) {
        return path.resolve("typed-commands").resolve(site + ".jsonl");
    }

    /** The results of the user's hash rings, one file each. */
    public Path rings() {
        return path.resolve("rings");
    }

    /** The weekly logs, one file each. */
    public Path logs() {
        return path.resolve("log");
    }

    /** The decision records of the user, one file each. */
    public Path decisions() {
        return path.resolve("adr");
    }

    /** The runbook pages of the user, one file each. */
    public Path runbooks() {
        return path.resolve("runbooks");
    }

    /** The items of the study plan that the user ticked by hand. */
    public Path studyTicks() {
        return path.resolve("progress.json");
    }

    /** The HTML page about all runs and exams. */
    public Path historyPage() {
        return path.resolve("history.html");
    }

    /** The open faults. */
    public Path ledger() {
        return path.resolve("ledger.jsonl");
    }

    /** The lock file of the drill that injects faults; contains a description of the holder. */
    public Path drillLock() {
        return path.resolve("drill.lock");
    }

    /** Exists while a drill holds the lock of a site; names the site. */
    public Path heldLock() {
        return path.resolve("site-lock.json");
    }

    /** The data that runs have written into stores and not yet deleted, one record per run. */
    public Path workloads() {
        return path.resolve("workloads");
    }

    /** The folder that records which receivers of metrics have not heard the end of a drill. */
    public Path metricReceivers() {
        return path.resolve("metric-receivers");
    }

    /** Exists while drills are halted; contains the reason. */
    public Path halted() {
        return path.resolve("halted");
    }

    /** The sites that the operator has registered. */
    public Path sites() {
        return path.resolve("sites");
    }

    /** The sockets of SSH connections to nodes. */
    public Path connections() {
        return path.resolve("ssh");
    }

    /** The files of the lab. */
    public Path lab() {
        return path.resolve("lab");
    }

    /** The files of the lab that is a K3s cluster. */
    public Path clusterLab() {
        return path.resolve(StoreKind.CLUSTER_LAB);
    }

    /**
     * Creates the folder of a new run.
     *
     * @param name {@code <drill>/<UTC time>}
     * @throws UserException if it cannot be created
     */
    public RunFolder begin(String name) {
        Path folder = runs().resolve(name);
        try {
            Files.createDirectories(folder.getParent());
            Files.createDirectory(folder);
            return new RunFolder(folder);
        } catch (IOException e) {
            throw new UserException(
                    EngineError.DIRECTORY_NOT_CREATED.with(folder, e),
                    Suggestion.of("make %s writable, or set MUSTER_STATE_HOME to another folder", path),
                    e);
        }
    }

    /** Deletes the folder of a run that measured nothing, and that of its drill if this was its only run. */
    public void discard(RunFolder run) {
        try {
            Folders.delete(run.path());
            Files.delete(Objects.requireNonNull(run.path().getParent()));
        } catch (DirectoryNotEmptyException _) {
            // The drill has other runs.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Points the link {@code latest}, in the folder of the drill, to a run. */
    public void markLatest(RunFolder run) {
        Path latest = run.path().resolveSibling("latest");
        Path fresh = run.path().resolveSibling(".latest-" + run.path().getFileName());
        try {
            Files.createSymbolicLink(fresh, run.path().getFileName());
            Files.move(fresh, latest, java.nio.file.StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns every run that has a journal, newest first. */
    public List<RunFolder> all() {
        if (!Files.isDirectory(runs())) {
            return List.of();
        }
        try (Stream<Path> folders = Files.walk(runs(), 2)) {
            return folders.filter(folder -> !Files.isSymbolicLink(folder))
                    .map(RunFolder::new)
                    .filter(run -> Files.exists(run.journal()))
                    .sorted(Comparator.comparing((RunFolder run) -> run.path().getFileName())
                            .reversed())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Finds a run by its name: {@code <drill>/<time>}, {@code <drill>} or {@code latest} for the newest, a time, or a path.
     *
     * @throws UserException if there is none
     */
    public RunFolder find(String name) {
        List<RunFolder> all = all();
        if (!all.isEmpty() && name.equals("latest")) {
            return all.getFirst();
        }
        for (RunFolder run : all) {
            String full = runs().relativize(run.path()).toString();
            if (full.equals(name) || full.startsWith(name + "/") || full.endsWith("/" + name)) {
                return run;
            }
        }
        Path path = Path.of(name);
        if (Files.exists(new RunFolder(path).journal())) {
            return new RunFolder(path.toAbsolutePath().normalize());
        }
        throw UserException.usage(
                all.isEmpty()
                        ? EngineError.NO_RUN_YET.with()
                        : EngineError.UNKNOWN_RUN.with(name.toLowerCase(Locale.ROOT)),
                all.isEmpty()
                        ? Suggestion.of("muster run %s", StoreKind.FIRST_DRILL)
                        : Suggestion.of("muster runs list"));
    }
}
