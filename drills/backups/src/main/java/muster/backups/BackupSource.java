package muster.backups;

import java.nio.file.Path;
import muster.engine.evidence.Passwords;

/** Where backups are kept. */
public sealed interface BackupSource {
    /** Names it in reports. */
    default String describe() {
        return switch (this) {
            case OnDisk disk -> disk.path().toString();
            case Stanza stanza -> "pgBackRest " + stanza.name();
            case BarmanServer server -> "Barman " + server.name();
            case Bucket bucket -> Passwords.hide(bucket.url()) + " " + bucket.server();
        };
    }

    /** A backup, or a folder of backups, by its absolute path. */
    record OnDisk(Path path) implements BackupSource {}

    /** A stanza of pgBackRest's configuration. */
    record Stanza(String name) implements BackupSource {}

    /** A server of Barman's configuration. */
    record BarmanServer(String name) implements BackupSource {}

    /** What barman-cloud wrote to S3. The endpoint is empty for AWS. */
    record Bucket(String url, String server, String endpoint) implements BackupSource {}
}
