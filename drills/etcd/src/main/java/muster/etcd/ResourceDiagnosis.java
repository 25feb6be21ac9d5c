package muster.etcd;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import muster.engine.cluster.DataDisk;
import muster.engine.command.Advice;
import muster.engine.command.Suggestion;
import muster.engine.storage.ByteSize;

/** Finds what a member is running out of: quota, disk space, file descriptors, or the speed of its disk. Performs no I/O. */
record ResourceDiagnosis(Membership membership, ProbedMembers probed, EtcdHosts hosts, EtcdSteps steps) {

    /** The share of a limit from which it is reported. etcd itself warns of its file descriptors from here on. */
    static final double NEAR = 0.8;

    /** etcd allocates its log in files of this size, and stops if it cannot (etcd-io/etcd, {@code wal.SegmentSizeBytes}). */
    private static final long SEGMENT_BYTES = 64_000_000;

    /** A tenth of a large disk is plenty: this is room to defragment the largest database that etcd recommends. */
    private static final long PLENTY_BYTES = 8L << 30;

    List<EtcdFinding> findings() {
        List<EtcdFinding> findings = new ArrayList<>();
        quota().ifPresent(findings::add);
        for (MemberView member : membership.members()) {
            space(member).ifPresent(findings::add);
            speed(member).ifPresent(findings::add);
            descriptors(member).ifPresent(findings::add);
        }
        return findings;
    }

    List<String> notExamined() {
        List<String> subjects = new ArrayList<>();
        lacking("free space", member -> !hosts.disks().containsKey(member.name()))
                .ifPresent(subjects::add);
        lacking("metrics", member -> !probed.of(member).metrics().served())
                .ifPresent(subject -> subjects.add(subject + " (quota, fsync times, open files)"));
        return subjects;
    }

    private Optional<String> lacking(String subject, Predicate<MemberView> lacks) {
        List<MemberView> answering =
                membership.members().stream().filter(MemberView::answers).toList();
        List<MemberView> lacking = answering.stream().filter(lacks).toList();
        if (lacking.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                lacking.size() == answering.size()
                        ? subject
                        : subject + " of "
                                + lacking.stream().map(MemberView::name).collect(Collectors.joining(" and ")));
    }

    /** Reports only the fullest member; they all hold the same data. */
    private Optional<EtcdFinding> quota() {
        return membership.members().stream()
                .filter(member ->
                        member.status() != null && member.status().errors().isEmpty())
                .filter(member -> probed.of(member).metrics().quota() > 0 && share(member) >= NEAR)
                .max(Comparator.comparingDouble(this::share))
                .map(this::nearQuota);
    }

    private double share(MemberView member) {
        return (double) Objects.requireNonNull(member.status()).databaseBytes()
                / probed.of(member).metrics().quota();
    }

    private EtcdFinding nearQuota(MemberView member) {
        MemberMetrics metrics = probed.of(member).metrics();
        Suggestion defragment = steps.shrink(false, false);
        Advice advice = metrics.inUse() < NEAR * metrics.quota()
                ? Advice.of(defragment)
                : Advice.afterCheck(
                        defragment,
                        "that frees too little, quota-backend-bytes cannot be raised, and no client needs old revisions",
                        steps.compact());
        return new EtcdFinding(
                EtcdFinding.Kind.NEAR_QUOTA,
                "the database of %s has %s, %s of it in use, and at its quota of %s etcd refuses writes. A member does not answer while it defragments"
                        .formatted(
                                member.name(),
                                ByteSize.describe(
                                        Objects.requireNonNull(member.status()).databaseBytes()),
                                ByteSize.describe(metrics.inUse()),
                                ByteSize.describe(metrics.quota())),
                steps.possible() ? advice : null);
    }

    private Optional<EtcdFinding> space(MemberView member) {
        DataDisk disk = hosts.disks().get(member.name());
        if (disk == null) {
            return Optional.empty();
        }
        boolean full = disk.freeBytes() < SEGMENT_BYTES;
        if (!full && disk.freeBytes() >= Math.min(disk.sizeBytes() / 10, PLENTY_BYTES)) {
            return Optional.empty();
        }
        return Optional.of(new EtcdFinding(
                full ? EtcdFinding.Kind.DISK_FULL : EtcdFinding.Kind.DISK_LOW,
                "the disk of %s has %s of %s free; etcd stops when its next log file of %s does not fit"
                        .formatted(
                                member.name(),
                                ByteSize.describe(disk.freeBytes()),
                                ByteSize.describe(disk.sizeBytes()),
                                ByteSize.describe(SEGMENT_BYTES)),
                Advice.of(Suggestion.of(
                        "on %s, make room, but leave etcd's own files. The largest folders: du -xhd 3 \"$(stat -c %%m %s)\" | sort -h | tail",
                        member.name(), disk.folder()))));
    }

    private Optional<EtcdFinding> speed(MemberView member) {
        MemberMetrics metrics = probed.of(member).metrics();
        return metrics.slow(MemberMetrics.FSYNC)
                .map(slow -> describe(slow, "fsyncs of its log"))
                .or(() -> metrics.slow(MemberMetrics.COMMIT).map(slow -> describe(slow, "commits of its database")))
                .map(text -> new EtcdFinding(
                        EtcdFinding.Kind.SLOW_DISK,
                        "%s: %s".formatted(member.name(), text),
                        Advice.of(Suggestion.of(
                                "on %s, see whether the disk is slow or other programs keep it busy: iostat -x 2 5",
                                member.name()))));
    }

    private static String describe(MemberMetrics.Operations slow, String what) {
        return "%d of %d %s %s took over %d ms; the mean is %d ms"
                .formatted(
                        slow.slow(),
                        slow.count(),
                        what,
                        slow.recent() ? "just now" : "since its start",
                        MemberMetrics.SLOW_MILLIS,
                        Math.round(slow.seconds() * 1000 / slow.count()));
    }

    private Optional<EtcdFinding> descriptors(MemberView member) {
        MemberMetrics metrics = probed.of(member).metrics();
        long open = metrics.value("process_open_fds");
        long limit = metrics.value("process_max_fds");
        if (limit <= 0 || open < NEAR * limit) {
            return Optional.empty();
        }
        return Optional.of(new EtcdFinding(
                EtcdFinding.Kind.FILE_DESCRIPTORS,
                "%s has %d of at most %d files and connections open; at the limit it accepts no client, and cannot begin a log file"
                        .formatted(member.name(), open, limit),
                Advice.of(Suggestion.of(
                        "on %s, raise LimitNOFILE in its unit, and for the running process: prlimit --nofile=%d --pid PID",
                        member.name(), limit * 4))));
    }
}
