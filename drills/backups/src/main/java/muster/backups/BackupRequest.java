package muster.backups;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What to verify, and against which objectives.
 *
 * @param wal the WAL archive of a base backup
 * @param target the time to recover to; null for the end of the archive
 * @param queries a file with the user's SQL checks
 * @param preload libraries that the copy loads at its start
 * @param workDir the folder in which the copy is made
 * @param keep true to keep the copy's files
 * @param environment the user's variables, for the backup tools; the copy gets none
 */
public record BackupRequest(
        BackupSource source,
        @Nullable Path wal,
        @Nullable Instant target,
        @Nullable Duration rpo,
        @Nullable Duration rto,
        @Nullable Path queries,
        List<String> preload,
        Path workDir,
        boolean keep,
        Map<String, String> environment) {}
