package muster.backups;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** A dump of {@code pg_dump} in any format, or of {@code pg_dumpall}. {@code pg_restore} turns an archive into SQL, and {@code psql} loads it. */
final class DumpBackup {
    static final String TAR_START = "toc.dat\0";

    private static final String CUSTOM_START = "PGDMP";
    private static final Pattern HEADER = Pattern.compile("(?m)^-- PostgreSQL database (cluster )?dump$");

    private final TrialRestore trial;
    private final RestoreSandbox sandbox;

    DumpBackup(TrialRestore trial) {
        this.trial = trial;
        sandbox = trial.sandbox();
    }

    static boolean begins(String head) {
        return head.startsWith(CUSTOM_START)
                || head.startsWith(TAR_START)
                || HEADER.matcher(head).find();
    }

    static boolean isIn(Path folder) throws IOException {
        return BackupFolder.entries(folder).stream()
                .anyMatch(file -> file.getFileName().toString().matches("(toc|\\d{1,7})\\.dat(\\.\\w+)?"));
    }

    void restoreDirectory(Path folder) throws IOException {
        trial.withoutWal("directory dump");
        if (Files.notExists(folder.resolve("toc.dat"))) {
            throw RestoreProblem.cut(folder, "it has no toc.dat");
        }
        sandbox.requireSpace(BaseBackup.size(folder));
        try (BackupStream stream = new BackupStream(sandbox, folder.resolve("toc.dat"))) {
            stream.through(sandbox.tool(toSql(folder.toString()), false), ended -> unreadable(folder, ended));
            load(stream, folder, true);
        }
    }

    void restore(BackupStream stream) throws IOException {
        String head = stream.head();
        boolean archive = head.startsWith(CUSTOM_START) || head.startsWith(TAR_START);
        sandbox.requireSpace(Files.size(stream.file()));
        if (archive) {
            String format = head.startsWith(TAR_START) ? "tar" : "custom";
            trial.withoutWal(stream.describe(format + " dump"));
            stream.requireNoTerminal();
            stream.through(sandbox.start(toSql("--format=" + format)), ended -> unreadable(stream.file(), ended));
        } else {
            trial.withoutWal(
                    stream.describe(head.contains("database cluster dump") ? "dump of pg_dumpall" : "plain dump"));
        }
        load(stream, stream.file(), archive);
    }

    /** With --verbose, the SQL has the archive's time. That is a local time without a zone. */
    private List<String> toSql(String argument) throws IOException {
        return List.of(
                "env",
                "TZ=" + ZoneId.systemDefault(),
                PostgresPrograms.newest(sandbox).path("pg_restore"),
                "--verbose",
                "--file=-",
                argument);
    }

    private static RestoreProblem unreadable(Path file, SandboxProcess.Ended ended) {
        // Version 16 writes the format 1.15, and version 17 the format 1.16.
        Optional<String> format = PostgresMessages.find("unsupported version \\(1\\.(1[5-9])\\)", ended.reason());
        if (format.isPresent()) {
            return PostgresPrograms.missing(Integer.parseInt(format.get()) + 1);
        }
        String table = ended.errors().reversed().stream()
                .flatMap(line -> PostgresMessages.find("processing data for (table .*)", line).stream())
                .findFirst()
                .map(name -> ", in " + name)
                .orElse("");
        return RestoreProblem.unreadable(file, ended.reason().replace("pg_restore: error: ", "") + table);
    }

    private void load(BackupStream stream, Path file, boolean archive) throws IOException {
        String head = stream.head();
        Optional<Integer> source = PostgresMessages.find("(?m)^-- Dumped from database version (\\d{1,3})", head)
                .map(Integer::parseInt);
        PostgresPrograms programs =
                source.isPresent() ? PostgresPrograms.atLeast(sandbox, source.get()) : PostgresPrograms.newest(sandbox);
        source.filter(major -> major != programs.major())
                .ifPresent(major -> trial.results()
                        .note("The dump is from PostgreSQL %d, which this machine lacks.".formatted(major)));
        trial.step("start");
        PostgresCopy server = new PostgresCopy(trial, programs);
        server.create(PostgresMessages.find("(?m)^SET client_encoding = '(SQL_ASCII)'", head)
                .orElse("UTF8"));
        trial.step("load");
        if (!Files.isDirectory(file)) {
            trial.show(stream::progress);
        }
        run(server, stream, file);
        trial.results().holds(RestoreResults.Aspect.FILES_INTACT, "the dump is whole, up to its closing comment");
        server.firstWrite();
        Optional<Instant> started = PostgresMessages.find("(?m)^-- Started on (.*)$", head)
                .flatMap(
                        time -> BackupDates.parse(time).or(() -> BackupDates.parse(time.replaceFirst(" [A-Z].*", ""))));
        if (started.isPresent()) {
            trial.results()
                    .newest(
                            started.get(),
                            false,
                            archive ? "the dump's header, read in this machine's time zone" : "the dump's header");
        } else {
            BackupDates.bound(file, trial.results());
        }
        new RestoredDatabases(trial, server).check();
    }

    private void run(PostgresCopy server, BackupStream stream, Path file) throws IOException {
        List<String> created = new ArrayList<>();
        DumpScript script = new DumpScript(file, (kind, name) -> {
            server.query("CREATE %s %s%s".formatted(kind, name, kind.equals("ROLE") ? "" : " LOCATION ''"));
            created.add(kind.toLowerCase(Locale.ROOT) + " " + name);
        });
        SandboxProcess psql = server.psql(PostgresCopy.FIRST_DATABASE, "--output=/dev/null", "--file=-");
        psql.drain();
        // A PrintStream goes on after psql has stopped at an error. A cut or a wrong checksum further on is the better
        // explanation.
        try (PrintStream input = new PrintStream(psql.input(), false, UTF_8)) {
            if (!script.copy(stream.content(), input)) {
                throw RestoreProblem.cut(file, "it lacks the comment that closes a dump");
            }
        }
        SandboxProcess.Ended ended = psql.await();
        if (!ended.ok()) {
            PostgresMessages.SqlError error = server.error(ended);
            throw !script.hasSchema() && error.state().matches("42P01|3F000")
                    ? RestoreProblem.undecided(
                            BackupError.DUMP_WITHOUT_SCHEMA.with(file.getFileName()), "dump without --data-only")
                    : RestoreProblem.broken(
                            BackupError.DUMP_FAILS.with(file.getFileName(), error.line(), error.text()));
        }
        if (!created.isEmpty()) {
            trial.results()
                    .note("Created first, since the dump lacks them: %s. pg_dumpall --globals-only saves them."
                            .formatted(RestoreResults.some(created)));
        }
    }
}
