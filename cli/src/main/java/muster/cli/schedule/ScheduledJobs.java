package muster.cli.schedule;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import muster.cli.context.CliError;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.evidence.StateFolder;
import muster.engine.json.Json;
import muster.engine.storage.Folders;
import muster.pages.markup.PageFile;

/** The stored jobs, each with its last result. Only their owner can read them. */
public record ScheduledJobs(StateFolder state) {
    private static final String JOB = "job.json";
    private static final String RESULT = "result.json";

    private Path root() {
        return state.path().resolve("schedules");
    }

    private Path folder(String name) {
        return root().resolve(ScheduledJob.requireName(name));
    }

    /** Returns the names of all jobs, sorted. */
    public List<String> names() throws IOException {
        if (!Files.isDirectory(root())) {
            return List.of();
        }
        try (Stream<Path> folders = Files.list(root())) {
            return folders.filter(folder -> Files.exists(folder.resolve(JOB)))
                    .map(folder -> folder.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    /** Throws a {@link UserException} if there is no such job. */
    public void require(String name) {
        if (!Files.exists(folder(name).resolve(JOB))) {
            throw UserException.usage(CliError.UNKNOWN_SCHEDULE.with(name), "muster schedule list");
        }
    }

    /** Returns a job, which must exist. */
    public ScheduledJob find(String name) throws IOException {
        require(name);
        return read(name, JOB, text -> Json.read(ScheduledJob.class, text));
    }

    /** Returns the last result of a job; empty if it has not run. */
    public Optional<JobResult> last(String name) throws IOException {
        return Files.exists(folder(name).resolve(RESULT))
                ? Optional.of(read(name, RESULT, text -> Json.read(JobResult.class, text)))
                : Optional.empty();
    }

    private <T> T read(String name, String file, Function<String, T> parser) throws IOException {
        try {
            return parser.apply(Files.readString(folder(name).resolve(file)));
        } catch (IllegalArgumentException _) {
            // The parser's message could quote a secret.
            throw new UserException(
                    CliError.SCHEDULE_DAMAGED.with(folder(name).resolve(file)),
                    Suggestion.of("muster schedule remove %s", name));
        }
    }

    /** Stores or replaces a job, and returns its file. */
    public Path put(ScheduledJob job) throws IOException {
        remove(job.name());
        return write(job.name(), JOB, job);
    }

    void record(String name, JobResult result) throws IOException {
        write(name, RESULT, result);
    }

    private Path write(String name, String file, Object value) throws IOException {
        Files.createDirectories(
                folder(name), PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        return PageFile.put(folder(name).resolve(file), Json.writeIndented(value) + "\n");
    }

    /** Deletes a job with its secrets. */
    public void remove(String name) throws IOException {
        Folders.delete(folder(name));
    }
}
