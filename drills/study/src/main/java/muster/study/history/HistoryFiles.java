package muster.study.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.backup.BackupReport;
import muster.engine.backup.BackupRuns;
import muster.engine.command.Suggestion;
import muster.engine.error.FileErrors;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.StateFolder;
import muster.engine.json.Json;
import muster.engine.report.Findings;
import muster.study.exam.ExamRecord;

/** Reads the history from a state directory. Unreadable files are listed in the result and do not stop the reading. */
public final class HistoryFiles {

    private final StateFolder state;
    private final List<PastRun> runs = new ArrayList<>();
    private final List<BackupReport> backups = new ArrayList<>();
    private final List<ExamRecord> exams = new ArrayList<>();
    private final List<UnreadableRun> unreadable = new ArrayList<>();

    private HistoryFiles(StateFolder state) {
        this.state = state;
    }

    /**
     * Reads the history.
     *
     * @param state the state directory
     * @param now the current time
     */
    public static RunHistory read(StateFolder state, Instant now) {
        HistoryFiles files = new HistoryFiles(state);
        for (Path drill : files.entries(state.runs())) {
            if (Files.isDirectory(drill)) {
                files.entries(drill).forEach(files::addRun);
            }
        }
        files.entries(state.exams()).stream()
                .filter(file -> file.toString().endsWith(".json"))
                .forEach(files::addExam);
        return RunHistory.of(now, files.runs, files.exams, files.unreadable).withBackups(files.backups);
    }

    /** Returns the entries of a directory, without links such as {@code latest}; empty if the directory does not exist. */
    private List<Path> entries(Path directory) {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> !Files.isSymbolicLink(entry))
                    .sorted()
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            unreadable.add(new UnreadableRun(name(directory), why(e), allow(directory)));
            return List.of();
        }
    }

    private void addRun(Path path) {
        if (!Files.isDirectory(path)) {
            return;
        }
        RunFolder run = new RunFolder(path);
        try {
            if (path.startsWith(state.runs().resolve(BackupRuns.NAME))) {
                backups.add(BackupRuns.read(run));
                return;
            }
            Findings findings = Json.read(Findings.class, Files.readString(run.report("json")));
            runs.add(PastRun.of(name(path), findings, present(run)));
        } catch (NoSuchFileException e) {
            unreadable.add(new UnreadableRun(
                    name(path),
                    Files.exists(run.journal()) ? "no report was written" : "it has neither a journal nor a report",
                    repairHint(run)));
        } catch (IOException e) {
            unreadable.add(new UnreadableRun(name(path), why(e), allow(run.report("json"))));
        } catch (IllegalArgumentException e) {
            unreadable.add(new UnreadableRun(name(path), "report.json: " + e.getMessage(), repairHint(run)));
        }
    }

    private void addExam(Path file) {
        try {
            exams.add(Json.read(ExamRecord.class, Files.readString(file)));
        } catch (IOException e) {
            unreadable.add(new UnreadableRun(name(file), why(e), allow(file)));
        } catch (IllegalArgumentException e) {
            unreadable.add(new UnreadableRun(
                    name(file), String.valueOf(e.getMessage()), "restore the file from a copy, or delete it"));
        }
    }

    /** Returns how to restore a missing report. The journal is enough to write it again. */
    private String repairHint(RunFolder run) {
        return Files.exists(run.journal())
                ? Suggestion.of("muster report %s", name(run.path())).text()
                : "restore the folder from a copy, or delete it";
    }

    private static List<String> present(RunFolder run) {
        return Stream.of(run.report("html"), run.runbook(), run.decision())
                .filter(Files::isRegularFile)
                .map(file -> String.valueOf(file.getFileName()))
                .toList();
    }

    /** Returns the name of a run, or the path of another file within the state directory. */
    private String name(Path path) {
        Path from = path.startsWith(state.runs()) && !path.equals(state.runs()) ? state.runs() : state.path();
        return from.relativize(path).toString();
    }

    private static String why(IOException e) {
        return "cannot be read: " + FileErrors.of(e).map(FileErrors::reason).orElseGet(e::getMessage);
    }

    private static String allow(Path path) {
        return Suggestion.of("ls -ld %s", path).text();
    }
}
