package muster.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The WAL of a backup, as it was when it was listed.
 *
 * @param names segments and history files without the ending of a compression; an unfinished segment ends with {@code .partial}
 */
record WalArchive(Set<String> names, WalArchive.Fetcher fetcher) {
    static final String PARTIAL = ".partial";

    private static final Pattern FILE = Pattern.compile(
            "(?:.*/)?([0-9A-F]{24}|[0-9A-F]{8}\\.history)(?:-[0-9a-f]{40}|\\.(?:partial|gz|gzip|zst|zstd|xz|bz2|lz4|zip|snappy|gpg|age))*");

    /** Writes one of the names to a file, or throws a {@link RestoreProblem}. */
    interface Fetcher {
        void fetch(String name, Path target) throws IOException;
    }

    /** Returns the name of the WAL file at a path; empty if it is none. */
    static Optional<String> nameOf(String path) {
        Matcher file = FILE.matcher(path);
        return file.matches()
                ? Optional.of(file.group(1) + (path.indexOf(PARTIAL, file.end(1)) < 0 ? "" : PARTIAL))
                : Optional.empty();
    }

    static WalArchive of(List<String> paths, Fetcher fetcher) {
        return new WalArchive(
                paths.stream().flatMap(path -> nameOf(path).stream()).collect(Collectors.toSet()), fetcher);
    }

    /** Lists folders, with two levels below them. */
    static WalArchive inFolders(RestoreSandbox sandbox, List<Path> folders) throws IOException {
        Map<String, Path> files = list(folders);
        return new WalArchive(Set.copyOf(files.keySet()), (name, target) -> {
            Path file = Objects.requireNonNull(files.get(name));
            if (Files.notExists(file)) {
                // A live archive compresses, completes and moves its files.
                files.putAll(list(folders));
                file = files.getOrDefault(name.replace(PARTIAL, ""), file);
            }
            if (file.toString().matches(".*\\.(gpg|age)")) {
                throw NoBackup.encrypted(file);
            }
            try (BackupStream stream = new BackupStream(sandbox, file)) {
                stream.save(target);
            }
        });
    }

    private static Map<String, Path> list(List<Path> folders) throws IOException {
        Map<String, Path> files = new HashMap<>();
        for (Path folder : folders) {
            collect(folder, 2, files);
        }
        return files;
    }

    private static void collect(Path folder, int depth, Map<String, Path> files) throws IOException {
        for (Path entry : BackupFolder.entries(folder)) {
            Optional<String> name = nameOf(entry.getFileName().toString());
            if (name.isPresent()) {
                files.putIfAbsent(name.get(), entry);
            } else if (depth > 0
                    && Files.isDirectory(entry)
                    && !entry.endsWith("lost+found")
                    && !entry.endsWith("pg_wal")) {
                collect(entry, depth - 1, files);
            }
        }
    }
}
