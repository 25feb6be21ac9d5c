package muster.postgres;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes the schema and the statement of {@code observe --throughput} for pgbench into a folder. A part of a benchmark, not a test. */
final class PgbenchScript {
    private PgbenchScript() {}

    public static void main(String[] arguments) throws IOException {
        RunSchema schema = RunSchema.of("pgbench");
        Files.writeString(Path.of(arguments[0], "create.sql"), schema.create());
        Files.writeString(Path.of(arguments[0], "drop.sql"), schema.drop());
        // The ID of a write serves as its key and its value too.
        Files.writeString(Path.of(arguments[0], "insert.sql"), """
                \\set turn :turn + 1
                \\set op :turn * 1000 + :client_id
                %s;
                """.formatted(
                        new RunStatements(schema, "").insert().sql().replace("?", ":op")));
    }
}
