package muster.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import muster.engine.command.Suggestion;
import muster.lab.Distribution;
import muster.lab.PostgresFolder;

/** The installed version of PostgreSQL that restores a backup. */
record PostgresPrograms(Path folder, int major) {
    static PostgresPrograms newest(RestoreSandbox sandbox) throws IOException {
        return of(
                sandbox,
                PostgresFolder.all().reversed().stream()
                        .findFirst()
                        .orElseThrow(() -> RestoreProblem.lacks(
                                "PostgreSQL", Distribution.current().install("postgresql"))));
    }

    /** Returns that version, or else the next one. */
    static PostgresPrograms atLeast(RestoreSandbox sandbox, int major) throws IOException {
        return of(
                sandbox,
                PostgresFolder.all().stream()
                        .filter(each -> each.major() >= major)
                        .findFirst()
                        .orElseThrow(() -> missing(major)));
    }

    static PostgresPrograms exactly(RestoreSandbox sandbox, int major) throws IOException {
        return Optional.of(atLeast(sandbox, major))
                .filter(found -> found.major == major)
                .orElseThrow(() -> missing(major));
    }

    private static PostgresPrograms of(RestoreSandbox sandbox, PostgresFolder installed) throws IOException {
        for (String part : List.of("lib", "share")) {
            if (Files.exists(installed.path().resolveSibling(part))) {
                sandbox.expose(installed.path().resolveSibling(part));
            }
        }
        return new PostgresPrograms(Path.of(sandbox.expose(installed.path())), installed.major());
    }

    /** A release of Debian has one version. The script adds PostgreSQL's own repository, which has all. */
    static RestoreProblem missing(int major) {
        return RestoreProblem.lacks(
                "PostgreSQL " + major,
                Distribution.current() == Distribution.DEBIAN
                        ? Suggestion.of(
                                "%s; if apt lacks it, first run /usr/share/postgresql-common/pgdg/apt.postgresql.org.sh",
                                Distribution.DEBIAN.install("postgresql-" + major))
                        : Suggestion.of("install PostgreSQL %d, and put its programs first on PATH", major));
    }

    RestoreProblem missingExtension(String name) {
        String suffix = switch (name) {
            case "vector" -> "pgvector";
            case String postgis when postgis.startsWith("postgis") -> "postgis-3";
            default -> name.replaceFirst("^pg_(?=cron|partman|repack)", "").replace('_', '-');
        };
        return RestoreProblem.lacks(
                "the extension " + name,
                Distribution.current()
                        .install(
                                name.matches("pl(perl|python3|tcl)u?")
                                        ? "postgresql-%s-%d".formatted(name.replaceFirst("u$", ""), major)
                                        : "postgresql-%d-%s".formatted(major, suffix)));
    }

    String path(String program) {
        return folder.resolve(program).toString();
    }
}
