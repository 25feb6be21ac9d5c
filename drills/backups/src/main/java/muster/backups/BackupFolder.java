package muster.backups;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The backups in a folder and up to four levels below it. A damaged one counts too: an older one must not hide that the job fails. */
final class BackupFolder {
    private static final int DEPTH = 4;
    private static final Pattern BESIDE = Pattern.compile(
            "(?i)\\..*|lost\\+found|@eaDir|readme.*|token|\\w*sums|.*\\.(log(\\.\\d+)?(\\.gz)?|err|txt|md|sh|py|json|ya?ml|conf|env|lock|pid|ok|done|sig|md5(sum)?|sha\\d*(sum)?)");
    private static final Pattern UNFINISHED = Pattern.compile(".*[.-](part|partial|tmp|in_progress)");
    private static final Pattern USUAL_NAME =
            Pattern.compile("(?i).*(sql|dump|dmp|snap|\\.(backup|bak|db|tar|tgz|gz|zst|xz|bz2|lz4|zip|gpg|age)$).*");

    /** A backup with the time in its path, or else that of its last change. */
    private record Dated(Path path, Instant time, Instant modified) {}

    private final Path root;
    private final List<Dated> backups = new ArrayList<>();
    private final List<Path> archives = new ArrayList<>();
    private final List<String> unfinished = new ArrayList<>();

    BackupFolder(Path root) throws IOException {
        this.root = root;
        search(root, DEPTH);
    }

    static List<Path> entries(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList();
        }
    }

    /** True if the folder is one backup, whole or not. */
    static boolean isBackup(Path folder) throws IOException {
        return BaseBackup.isIn(folder) || DumpBackup.isIn(folder);
    }

    private void search(Path folder, int depth) throws IOException {
        List<Path> entries = entries(folder);
        if (entries.stream()
                .anyMatch(entry -> WalArchive.nameOf(entry.toString()).isPresent())) {
            archives.add(folder);
        }
        for (Path entry : entries) {
            String name = entry.getFileName().toString();
            if (BESIDE.matcher(name).matches()
                    || name.matches("[0-9A-F]{24}.*|[0-9A-F]{8}\\.history.*")
                    || isAlias(entry)) {
                continue;
            }
            Optional<Instant> named = BackupDates.inName(root.relativize(entry).toString());
            if (UNFINISHED.matcher(name).matches()) {
                unfinished.add(name);
            } else if (isCandidate(entry, named.isPresent())) {
                Instant modified = Files.getLastModifiedTime(entry).toInstant();
                backups.add(new Dated(
                        entry,
                        named.map(time -> BackupDates.refine(time, modified)).orElse(modified),
                        modified));
            } else if (Files.isDirectory(entry) && depth > 0) {
                search(entry, depth - 1);
            }
        }
    }

    /** A link such as {@code latest} is no backup of its own. */
    private boolean isAlias(Path entry) throws IOException {
        return Files.isSymbolicLink(entry)
                && (!Files.exists(entry) || entry.toRealPath().startsWith(root.toRealPath()));
    }

    private static boolean isCandidate(Path entry, boolean dated) throws IOException {
        String name = entry.getFileName().toString();
        if (Files.isDirectory(entry)) {
            return isBackup(entry)
                    || (BackupDates.inName(name).isPresent() && entries(entry).isEmpty());
        }
        if (!Files.isRegularFile(entry)) {
            return false;
        }
        if (dated || (USUAL_NAME.matcher(name).matches() && !name.endsWith(".sql"))) {
            return true;
        }
        // A file of SQL without a date may be the user's queries.
        try (InputStream content = Files.newInputStream(entry)) {
            String head = new String(content.readNBytes(512), ISO_8859_1);
            return DumpBackup.begins(head)
                    || EtcdSnapshotBackup.begins(head)
                    || (name.endsWith(".sql")
                            && (head.isBlank()
                                    || NoBackup.JOB_MESSAGE.matcher(head).find()));
        }
    }

    /** The folders with WAL files. */
    List<Path> archives() {
        return archives;
    }

    /** Returns the newest backup that fits the request, and notes the choice. */
    Path newest(BackupRequest request, RestoreResults results) throws IOException {
        List<Dated> fitting = prefer(
                backups,
                each -> !each.path().getFileName().toString().matches("(?i)(.*[^a-z])?(globals?|roles)[^a-z].*"));
        Instant target = request.target();
        if (request.wal() != null || target != null) {
            fitting = prefer(
                    fitting,
                    each -> Files.isDirectory(each.path())
                            || each.path().toString().matches(".*\\.(tgz|tar(\\.\\w+)?)"));
        }
        fitting = prefer(fitting, each -> target == null || each.time().isBefore(target));
        if (!unfinished.isEmpty()) {
            results.note("Unfinished by their names, and left out: %s.".formatted(RestoreResults.some(unfinished)));
        }
        Path newest = fitting.stream()
                .max(Comparator.comparing(Dated::time).thenComparing(Dated::modified))
                .map(Dated::path)
                .orElseThrow(() -> RestoreProblem.broken(
                        BackupError.NO_BACKUP.with(request.source().describe()),
                        "see whether the job runs and writes there, and whether the disk is mounted"));
        if (backups.size() > 1) {
            results.note("Took %s, the newest of %d backups%s."
                    .formatted(
                            root.relativize(newest),
                            backups.size(),
                            target == null ? "" : " that is before the target"));
        }
        List<String> others = backups.stream()
                .map(each -> series(each.path()))
                .distinct()
                .filter(each -> !each.equals(series(newest)))
                .toList();
        if (!others.isEmpty()) {
            results.note("Not verified, and named differently: %s.".formatted(RestoreResults.some(others)));
        }
        return newest;
    }

    private String series(Path backup) {
        return root.relativize(backup).toString().replaceAll("\\d[\\d_:T-]+\\d", "*");
    }

    private static List<Dated> prefer(List<Dated> all, Predicate<Dated> wanted) {
        return all.stream().anyMatch(wanted) ? all.stream().filter(wanted).toList() : all;
    }
}
