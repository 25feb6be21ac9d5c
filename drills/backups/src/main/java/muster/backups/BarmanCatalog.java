package muster.backups;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import muster.engine.json.Json;

/**
 * What Barman's own library lists. Its commands cannot list the WAL in a bucket, and connect to the live server to show a folder's path.
 *
 * @param backups oldest first, without those that still run
 * @param wal the folders with WAL, or its objects in a bucket
 */
record BarmanCatalog(List<RepositoryTool.Listed> backups, List<String> wal) {
    /** Runs {@code barman-catalog.py} with the Python of one of Barman's programs. */
    static BarmanCatalog read(RepositoryTool tool, Path program, List<String> arguments) throws IOException {
        String python = PostgresMessages.find("^#! ?(.*python.*)", Files.readString(program, ISO_8859_1))
                .orElse("python3");
        List<String> command = new ArrayList<>(List.of(python.strip().split(" +", -1)));
        Path script = tool.trial().sandbox().scratch().resolve("barman-catalog.py");
        try (InputStream source =
                Objects.requireNonNull(BarmanCatalog.class.getResourceAsStream("barman-catalog.py"))) {
            Files.copy(source, script);
        }
        command.add(script.toString());
        command.addAll(arguments);
        return Json.read(BarmanCatalog.class, tool.list(command).text());
    }

    /** Restores the newest backup with a command that takes its ID, a folder and the places of its tablespaces. Returns the ID. */
    String restore(RepositoryTool tool, List<String> program) throws IOException {
        RepositoryTool.Listed chosen = tool.choose(backups);
        List<String> command = new ArrayList<>(program);
        command.addAll(List.of(chosen.id(), tool.data().toString()));
        chosen.tablespaces()
                .forEach((oid, name) -> command.add(
                        "--tablespace=%s:%s".formatted(name, tool.tablespaces().resolve(oid))));
        tool.fetch(chosen.id(), command);
        return chosen.id();
    }
}
