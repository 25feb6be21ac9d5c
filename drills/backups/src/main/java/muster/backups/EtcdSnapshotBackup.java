package muster.backups;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import muster.backups.RestoreResults.Aspect;
import muster.engine.check.Quantities;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;

/** A snapshot of etcd or K3s. One etcd member serves the copy; K3s never starts on it. */
final class EtcdSnapshotBackup {
    private static final String BBOLT_MAGIC = "\355\332\014\355";
    private static final int MAGIC_AT = 16;
    private static final int PAGE_SIZE_AT = 24;
    private static final int PAGES_AT = 56;
    private static final int SECTOR = 512;
    private static final int CHECKSUM = 32;
    private static final Map<String, String> KINDS = Map.of(
            "minions",
            "node",
            "namespaces",
            "namespace",
            "pods",
            "pod",
            "deployments",
            "Deployment",
            "secrets",
            "Secret",
            "configmaps",
            "ConfigMap",
            "persistentvolumes",
            "PersistentVolume");

    private final TrialRestore trial;
    private final RestoreSandbox sandbox;
    private final RestoreResults results;

    EtcdSnapshotBackup(TrialRestore trial) {
        this.trial = trial;
        sandbox = trial.sandbox();
        results = trial.results();
    }

    static boolean begins(String head) {
        return head.startsWith(BBOLT_MAGIC, MAGIC_AT) && head.length() >= PAGES_AT + Long.BYTES;
    }

    void restore(BackupStream stream) throws IOException {
        trial.withoutWal(stream.describe("etcd snapshot"));
        if (trial.queries().isPresent()) {
            throw UserException.usage(
                    BackupError.OPTION_NOT_FOR_BACKUP.with("--query", "etcd snapshot"),
                    "leave it out; with --keep, you can read the copy's keys");
        }
        Path client = sandbox.require("etcdctl", "etcd-client");
        ShellCommand script = ShellCommand.resource(
                EtcdSnapshotBackup.class,
                "restored-etcd.sh",
                sandbox.expose(sandbox.require("etcd", "etcd-server")),
                sandbox.expose(client),
                sandbox.expose(sandbox.find("etcdutl").orElse(client)));
        Path file = stream.file();
        boolean summed = save(stream);
        trial.step("restore");
        SandboxProcess.Ended restored =
                sandbox.run(RestoreSandbox.shell(script.with("restore", "--skip-hash-check=" + !summed)));
        if (!restored.ok()) {
            trial.check(Aspect.FILES_INTACT);
            throw RestoreProblem.unreadable(
                    file,
                    restored.reason().contains("expected sha256")
                            ? "its SHA-256 does not match"
                            : withoutKeys(restored.reason()));
        }
        if (summed) {
            results.holds(Aspect.FILES_INTACT, "its SHA-256 matches");
        } else {
            results.add(
                    Aspect.FILES_INTACT,
                    RestoreProblem.undecided(
                            BackupError.NO_CHECKSUM.with(file.getFileName()),
                            "take the backup with etcdctl snapshot save"));
        }
        trial.step("start");
        SandboxProcess member = sandbox.start(RestoreSandbox.shell(script.with("survey")));
        String version = member.readLine();
        if (version == null) {
            String log = String.join("\n", member.await().errors());
            throw log.matches("(?is).*(downgrade|storage version|storage schema).*")
                    ? RestoreProblem.lacks(
                            "an etcd as new as the snapshot",
                            Suggestion.of("put etcd, etcdctl and etcdutl of the cluster's version first on PATH"))
                    : RestoreProblem.broken(BackupError.SERVER_FAILS.with(withoutKeys(log)));
        }
        trial.restored("etcd " + version, RestoreSandbox.shell(script.with("open")));
        survey(member, file);
    }

    /** The errors of bbolt may quote keys in hexadecimal. */
    private static String withoutKeys(String message) {
        return message.replaceAll("[0-9a-f]{24,}", "…");
    }

    /** Returns whether the snapshot ends with a checksum. */
    private boolean save(BackupStream stream) throws IOException {
        trial.step("copy");
        stream.requireNoTerminal();
        ByteBuffer meta = ISO_8859_1.encode(stream.head()).order(ByteOrder.LITTLE_ENDIAN);
        Path snapshot = sandbox.scratch().resolve("snapshot");
        stream.save(snapshot);
        long size = Files.size(snapshot);
        long expected = meta.getLong(PAGES_AT) * meta.getInt(PAGE_SIZE_AT);
        if (size < expected || (size % SECTOR != 0 && size < expected + CHECKSUM)) {
            throw RestoreProblem.cut(
                    stream.file(),
                    "it has %s of %s bytes"
                            .formatted(Quantities.grouped(size), Quantities.grouped(expected + CHECKSUM)));
        }
        // etcd allocates two WAL files of 64 MB.
        sandbox.requireSpace(size + (128L << 20));
        sandbox.handOver(snapshot);
        return size % SECTOR != 0;
    }

    private void survey(SandboxProcess member, Path file) throws IOException {
        Map<String, Long> counts = new TreeMap<>();
        NavigableSet<Instant> renewals = new TreeSet<>();
        for (String line = member.readLine(); line != null; line = member.readLine()) {
            String[] words = line.split(" ", 2);
            if (words[0].equals("lease")) {
                LeaseRenewal.of(Base64.getDecoder().decode(words[1])).ifPresent(renewals::add);
            } else {
                counts.put(words[0], Long.parseLong(words[1]));
            }
        }
        Optional<Instant> named = BackupDates.epochIn(file.getFileName().toString());
        if (!renewals.isEmpty()) {
            results.newest(renewals.last(), false, "the last renewal of a Lease");
        } else if (named.isPresent()) {
            results.newest(named.get(), false, "the time in the snapshot's name");
        } else {
            BackupDates.bound(file, results);
        }
        SandboxProcess.Ended ended = member.await();
        if (!ended.ok()) {
            throw RestoreProblem.broken(BackupError.DATA_CORRUPT.with(withoutKeys(ended.reason())));
        }
        judge(counts);
    }

    private void judge(Map<String, Long> counts) {
        List<String> parts = new ArrayList<>(List.of("revision " + counts.get("revision")));
        Long keys = counts.get("keys");
        if (keys == null) {
            results.note("The snapshot requires a login. Its pages were checked, but no key was counted or written.");
        } else {
            parts.add(results.count(keys, "key"));
        }
        if (counts.getOrDefault("keys", counts.getOrDefault("revision", 0L)) == 0) {
            throw RestoreProblem.undecided(
                    BackupError.NO_DATA.with("keys"), "see whether the job names the right cluster");
        }
        counts.forEach((prefix, count) -> Optional.ofNullable(KINDS.get(prefix.substring(1)))
                .ifPresent(kind -> parts.add(results.count(count, kind))));
        if (counts.containsKey("bootstrap")) {
            results.note(
                    "K3s restores it only with the cluster's server/token. Neither that nor the data of volumes is in a snapshot.");
        }
        if (counts.containsKey("alarms")) {
            results.note("The snapshot has an alarm. After a restore, writes need: etcdctl alarm disarm");
        }
        results.holds(Aspect.DATA_INTACT, String.join(", ", parts));
    }
}
