package muster.postgres.reconcile.salvage;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import muster.engine.command.ForeignText;
import muster.engine.error.ClusterException;
import muster.postgres.reconcile.table.SqlText;

/**
 * Applies each {@code salvage.sql} to a throw-away copy of the winner's data before somebody applies it to the winner. Rows that are impossible
 * there move to {@code conflicts.sql} with the server's reason. Afterwards, {@code check.sql} compares every row with the loser's.
 */
public final class SalvageTrial {

    private static final String SALVAGE = "salvage.sql";
    private static final String CONFLICTS = "conflicts.sql";
    private static final String CHECK = "check.sql";
    private static final String NEW = ".new";

    /** The line that {@link #ready} replaces. Earlier versions wrote it too, so it must not change. */
    static final String NOT_TRIED = SqlText.comment("Not tried yet on a copy of the winner's data.");

    /** A row that refers to an impossible one becomes impossible in the next round. */
    private static final int ROUNDS = 20;

    private static final int PART_BYTES = 64 << 10;

    private static final Pattern ERROR = Pattern.compile("psql:[^:]*:(\\d+): ERROR: +(.*)");

    private final TrialServer server;
    private final Path folder;
    private long moved;
    private int files;

    private SalvageTrial(TrialServer server, Path folder) {
        this.server = server;
        this.folder = folder;
    }

    /**
     * The result of a trial.
     *
     * @param ready true if every {@code salvage.sql} was applied, and all its rows arrived as they are on the loser
     * @param moved the number of rows that moved to {@code conflicts.sql}
     * @param finding what was found, or why there was no trial
     */
    public record Result(boolean ready, long moved, String finding) {}

    /**
     * Tries the files of a salvage.
     *
     * @param folder the salvage
     * @param copy watches the server's data being copied; it is closed after that
     * @throws ClusterException if the server's machine cannot be reached
     */
    public static Result of(TrialServer server, Path folder, Closeable copy) throws InterruptedException, IOException {
        Optional<String> refusal;
        try (copy) {
            refusal = server.begin();
        }
        if (refusal.isPresent()) {
            return new Result(false, 0, "not tested on a copy: " + refusal.get());
        }
        try {
            return new SalvageTrial(server, folder).databases();
        } finally {
            server.end();
        }
    }

    private Result databases() throws InterruptedException, IOException {
        List<String> failures = new ArrayList<>();
        for (String database : names()) {
            Path place = folder.resolve(SalvageFileName.of(database));
            if (Files.exists(place.resolve(SALVAGE))) {
                database(database, place).ifPresent(failure -> failures.add(database + ": " + failure));
            }
        }
        String rest = moved == 0 ? "" : "; %d rows that cannot be applied there are in conflicts.sql".formatted(moved);
        return failures.isEmpty()
                ? new Result(true, moved, "applied to a copy of the winner's data, without errors" + rest)
                : new Result(false, moved, String.join("; ", failures) + rest);
    }

    private List<String> names() throws InterruptedException, IOException {
        String file = send(
                out -> write(
                        out,
                        "COPY (SELECT pg_catalog.encode(pg_catalog.convert_to(datname, 'UTF8'), 'hex') FROM pg_catalog.pg_database WHERE datallowconn ORDER BY 1) TO STDOUT;"));
        return server.run("template1", file)
                .out()
                .lines()
                .map(line -> new String(HexFormat.of().parseHex(line.strip()), StandardCharsets.UTF_8))
                .toList();
    }

    /** Returns why the file is not ready; empty if it is. */
    private Optional<String> database(String database, Path place) throws InterruptedException, IOException {
        for (int round = 0; round < ROUNDS; round++) {
            TrialServer.Output whole = server.run(database, send(place.resolve(SALVAGE), false));
            if (whole.exit() == 0) {
                return check(database, place);
            }
            NavigableMap<Integer, String> errors = errors(
                    server.run(database, send(place.resolve(SALVAGE), true)).errors());
            long before = moved;
            move(place, errors);
            if (moved == before) {
                return Optional.of(ForeignText.line(whole.errors()));
            }
        }
        return Optional.of("rows still failed after %d rounds".formatted(ROUNDS));
    }

    private Optional<String> check(String database, Path place) throws InterruptedException, IOException {
        TrialServer.Output output = server.run(database, send(place.resolve(CHECK), false));
        String different = output.out().strip();
        if (output.exit() == 0 && different.isEmpty()) {
            ready(place);
            return Optional.empty();
        }
        return Optional.of(
                output.exit() == 0
                        ? "%d rows differ from the losing server's after the test: %s"
                                .formatted(different.lines().count(), ForeignText.line(different))
                        : ForeignText.line(output.errors()));
    }

    /** Returns the errors by the line of the file. */
    private static NavigableMap<Integer, String> errors(String text) {
        NavigableMap<Integer, String> errors = new TreeMap<>();
        for (String line : text.split("\n", -1)) {
            Matcher matcher = ERROR.matcher(line);
            if (matcher.matches()) {
                errors.putIfAbsent(Integer.valueOf(matcher.group(1)), matcher.group(2));
            }
        }
        return errors;
    }

    /**
     * Moves the rows with an error, and the rest of their transactions. All files are written before the first one is replaced, because the disk may be full. conflicts.sql is
     * replaced first, so that a crash leaves no row out.
     */
    private void move(Path place, NavigableMap<Integer, String> errors) throws IOException {
        RefusedRows refused = RefusedRows.of(place.resolve(SALVAGE), errors);
        StringBuilder impossible = new StringBuilder();
        // The checks are in the order of the rows.
        Set<Integer> places = new HashSet<>();
        Counter row = new Counter();
        read(place.resolve(SALVAGE), part -> {
            int number = part.row() ? row.next() : 0;
            refused.reason(part).ifPresent(error -> {
                impossible.append("\n%s\n%s".formatted(SqlText.comment(error), part.text()));
                places.add(number);
            });
        });
        moved += places.size();
        writeNew(
                place,
                CONFLICTS,
                part -> Optional.of(part.text().equals(SalvageScript.ROWS) ? part.text() + impossible : part.text()));
        Counter check = new Counter();
        writeNew(
                place,
                CHECK,
                part -> Optional.of(part.text())
                        .filter(text -> !text.startsWith(SqlText.CHECK) || !places.contains(check.next())));
        writeNew(
                place,
                SALVAGE,
                part -> Optional.of(part.text())
                        .filter(_ -> refused.reason(part).isEmpty()));
        for (String name : List.of(CONFLICTS, CHECK, SALVAGE)) {
            replace(place, name);
        }
    }

    private static final class Counter {
        private int value;

        int next() {
            return ++value;
        }
    }

    private static void read(Path file, Consumer<SalvageScript.Part> consumer) throws IOException {
        try (SalvageScript script = new SalvageScript(file)) {
            SalvageScript.Part part = script.next();
            while (part != null) {
                consumer.accept(part);
                part = script.next();
            }
        }
    }

    private static void ready(Path place) throws IOException {
        String tried = SqlText.comment("Tested at %s on a copy of the winner's data: every row was applied."
                .formatted(Instant.now().truncatedTo(ChronoUnit.SECONDS)));
        writeNew(place, SALVAGE, part -> Optional.of(part.text().equals(NOT_TRIED) ? tried : part.text()));
        replace(place, SALVAGE);
    }

    /** Returns the report of a salvage after a trial has moved rows. */
    public static SalvageReport updated(SalvageReport report, long moved) throws IOException {
        Path folder = Path.of(report.folder());
        List<SalvageReport.SavedFile> files = new ArrayList<>();
        for (SalvageReport.SavedFile file : report.files()) {
            Path path = folder.resolve(file.path());
            files.add(
                    file.path().endsWith(".sql")
                            ? new SalvageReport.SavedFile(
                                    file.path(), rows(path), Files.size(path), DurableFile.sumOf(path))
                            : file);
        }
        return new SalvageReport(
                report.folder(),
                report.loser(),
                report.winner(),
                report.seenTo(),
                report.rows(),
                report.conflicts() + moved,
                report.acknowledged(),
                files,
                report.unsalvaged());
    }

    private static long rows(Path file) throws IOException {
        Counter rows = new Counter();
        read(file, part -> {
            if (part.row()) {
                rows.next();
            }
        });
        return rows.value;
    }

    /** Returns what a part becomes; empty to leave it out. */
    private interface Change {
        Optional<String> of(SalvageScript.Part part);
    }

    /** Writes the new version of a file next to it. */
    private static void writeNew(Path place, String name, Change change) throws IOException {
        try (SalvageScript old = new SalvageScript(place.resolve(name));
                DurableFile file = new DurableFile(place.resolve(name + NEW))) {
            SalvageScript.Part part = old.next();
            while (part != null) {
                Optional<String> text = change.of(part);
                if (text.isPresent()) {
                    file.line(text.get());
                }
                part = old.next();
            }
            file.finish(place);
        }
    }

    private static void replace(Path place, String name) throws IOException {
        Files.move(
                place.resolve(name + NEW),
                place.resolve(name),
                StandardCopyOption.ATOMIC_MOVE,
                StandardCopyOption.REPLACE_EXISTING);
    }

    /**
     * Sends a script of the salvage and returns its name there.
     *
     * @param alone true to change it so that each row is tried by itself, and nothing remains
     */
    private String send(Path path, boolean alone) throws InterruptedException, IOException {
        return send(out -> {
            try (SalvageScript script = new SalvageScript(path)) {
                SalvageScript.Part part = script.next();
                while (part != null) {
                    write(out, alone && !part.row() ? eachAlone(part.text()) : part.text());
                    part = script.next();
                }
            }
        });
    }

    private interface Content {
        void write(OutputStream out) throws IOException;
    }

    private String send(Content content) throws InterruptedException, IOException {
        Path packed = Files.createTempFile(folder, "trial", ".gz");
        try {
            try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(packed))) {
                content.write(out);
            }
            String name = "%d.sql.gz".formatted(++files);
            try (InputStream in = Files.newInputStream(packed)) {
                byte[] part = in.readNBytes(PART_BYTES);
                while (part.length > 0) {
                    server.add(name, part);
                    part = in.readNBytes(PART_BYTES);
                }
            }
            return name;
        } finally {
            Files.delete(packed);
        }
    }

    private static void write(OutputStream out, String line) throws IOException {
        out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Deferred constraints are checked with each row, because an error at the end names no row. */
    private static String eachAlone(String line) {
        return switch (line) {
            case SalvageProcedures.STOP -> "\\set ON_ERROR_STOP off \\set ON_ERROR_ROLLBACK on";
            case SalvageProcedures.CHECKED -> line + " SET CONSTRAINTS ALL IMMEDIATE;";
            case "COMMIT;" -> "ROLLBACK;";
            default -> line;
        };
    }
}
