package muster.cli.flags;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.backups.BackupDates;
import muster.backups.BackupError;
import muster.backups.BackupRequest;
import muster.backups.BackupSource;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.engine.error.UserException;
import muster.engine.evidence.Passwords;
import muster.engine.shape.QuantityFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What {@code backup verify} restores, and what it expects. */
public final class BackupFlags {
    private static final Pattern DAYS = Pattern.compile("([1-9]\\d{0,3}) ?(?:days?|d) ?");
    private static final Duration LONGEST = Duration.ofDays(10_000);

    @Parameters(
            paramLabel = "BACKUP",
            arity = "0..1",
            description = "File or folder; with --barman-cloud, the server's name.")
    private @Nullable Path backup;

    @Option(names = "--wal", paramLabel = "DIR", description = "WAL archive of a base backup.")
    private @Nullable Path wal;

    @Option(names = "--to", paramLabel = "TIME", description = "Recover to a time: '2026-12-20 14:00+01'.")
    private @Nullable String to;

    @Option(names = "--pgbackrest", paramLabel = "STANZA", description = "Newest backup of a pgBackRest stanza.")
    private @Nullable String stanza;

    @Option(names = "--barman", paramLabel = "SERVER", description = "Newest backup of a server of Barman.")
    private @Nullable String barman;

    @Option(names = "--barman-cloud", paramLabel = "URL", description = "s3://BUCKET/PATH, as CloudNativePG writes it.")
    private @Nullable String bucket;

    @Option(
            names = "--endpoint-url",
            paramLabel = "URL",
            description = "S3 server (default: AWS_ENDPOINT_URL, or AWS).")
    private @Nullable String endpoint;

    @Option(names = "--rpo", paramLabel = "DURATION", description = "Greatest age of the newest data: 24h, 7d.")
    private @Nullable String rpo;

    @Option(names = "--rto", paramLabel = "DURATION", description = "Longest time of the restore: 15m.")
    private @Nullable String rto;

    @Option(names = "--query", paramLabel = "FILE", description = "SQL checks; false, 0, NULL or no row fails.")
    private @Nullable Path queries;

    @Option(
            names = "--preload",
            paramLabel = "LIBRARY",
            split = ",",
            description = "shared_preload_libraries of the copy.")
    private List<String> preload = new ArrayList<>();

    @Option(names = "--work-dir", paramLabel = "DIR", description = "Place of the copy (default: TMPDIR, or /var/tmp).")
    private Path workDir = Path.of(System.getProperty("java.io.tmpdir"));

    @Option(names = "--keep", description = "Keep the copy until muster heal.")
    private boolean keep;

    /**
     * Returns the request. Reads no file.
     *
     * @throws UserException if the flags are invalid
     */
    public BackupRequest request(CliContext context) {
        BackupSource source = source(context);
        if (wal != null && !(source instanceof BackupSource.OnDisk)) {
            throw needless("--wal", context);
        }
        if (endpoint != null && bucket == null) {
            throw needless("--endpoint-url", context);
        }
        for (String library : preload) {
            if (!library.matches("[\\w-]+")) {
                throw invalid("--preload", library, "timescaledb", context);
            }
        }
        String time = to;
        return new BackupRequest(
                source,
                wal == null ? null : wal.toAbsolutePath(),
                time == null
                        ? null
                        : BackupDates.parse(time)
                                .orElseThrow(() -> invalid("--to", time, "2026-12-20 14:00+01", context)),
                duration("--rpo", rpo, "24h", context),
                duration("--rto", rto, "15m", context),
                queries,
                preload,
                workDir,
                keep,
                context.environment());
    }

    private BackupSource source(CliContext context) {
        if (Stream.of(backup, stanza, barman).filter(Objects::nonNull).count() != 1
                || (bucket != null && backup == null)
                || String.valueOf(backup).isEmpty()) {
            throw UserException.usage(CliError.ONE_BACKUP_NEEDED.with(), "muster backup verify --help");
        }
        if (backup == null) {
            return stanza != null
                    ? new BackupSource.Stanza(stanza)
                    : new BackupSource.BarmanServer(Objects.requireNonNull(barman));
        }
        if (bucket == null) {
            return new BackupSource.OnDisk(backup.toAbsolutePath().normalize());
        }
        if (!bucket.matches("s3://[^/]+.*")) {
            throw invalid("--barman-cloud", Passwords.hide(bucket), "s3://BUCKET/PATH", context);
        }
        Map<String, String> variables = context.environment();
        return new BackupSource.Bucket(
                bucket,
                backup.toString(),
                Objects.requireNonNullElse(
                        endpoint,
                        variables.getOrDefault("AWS_ENDPOINT_URL_S3", variables.getOrDefault("AWS_ENDPOINT_URL", ""))));
    }

    private static @Nullable Duration duration(
            String option, @Nullable String text, String example, CliContext context) {
        return text == null
                ? null
                : QuantityFormat.lengthUpTo(LONGEST)
                        .value(inHours(text))
                        .orElseThrow(() -> invalid(option, text, example, context));
    }

    private static String inHours(String text) {
        Matcher days = DAYS.matcher(text);
        return days.lookingAt() ? Integer.parseInt(days.group(1)) * 24 + "h" + text.substring(days.end()) : text;
    }

    private static UserException invalid(String option, String value, String example, CliContext context) {
        return UserException.usage(
                CliError.UNEXPECTED_VALUE.with(option, value, "a value such as " + example),
                context.typed().with(option, example).suggestion());
    }

    private static UserException needless(String option, CliContext context) {
        return UserException.usage(
                BackupError.OPTION_NOT_FOR_BACKUP.with(option, "kind of backup"),
                context.typed().without(option).suggestion());
    }
}
