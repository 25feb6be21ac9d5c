package muster.etcd;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import muster.engine.history.ByteSize;

/** Finds a database that is near its quota. Only a member's metrics tell the quota, so a member that serves none gets no finding. */
final class QuotaCheck {

    private static final String QUOTA = "etcd_server_quota_backend_bytes";
    private static final double NEAR = 0.8;

    /** No usable quota is near this size, and reading the metrics takes longer than the rest of a status. */
    private static final long SMALL_BYTES = 512 << 10;

    private final MemberQuery query;

    /** By member; 0 if it does not tell. */
    private final Map<String, Long> quotas = new HashMap<>();

    QuotaCheck(MemberQuery query) {
        this.query = query;
    }

    /** Returns the finding for the first such member; they all hold the same data. */
    Optional<EtcdFinding> check(Membership membership, Duration deadline) throws InterruptedException {
        for (MemberView member : membership.members()) {
            EtcdMemberStatus status = member.status();
            MemberAnswer answer = member.answer();
            if (status == null || answer == null) {
                quotas.remove(member.name());
            } else if (status.databaseBytes() > SMALL_BYTES && status.errors().isEmpty()) {
                long quota = quota(member.name(), answer, deadline);
                if (quota > 0 && status.databaseBytes() >= NEAR * quota) {
                    return Optional.of(new EtcdFinding(
                            EtcdFinding.Kind.NEAR_QUOTA,
                            "the database of %s has %s, and at its quota of %s etcd refuses writes: compact and defragment it, or raise quota-backend-bytes"
                                    .formatted(
                                            member.name(),
                                            ByteSize.describe(status.databaseBytes()),
                                            ByteSize.describe(quota)),
                            null));
                }
            }
        }
        return Optional.empty();
    }

    private long quota(String member, MemberAnswer answer, Duration deadline) throws InterruptedException {
        if (!quotas.containsKey(member)) {
            query.metrics(answer.asked(), deadline)
                    .ifPresent(metrics ->
                            quotas.put(member, metrics.getOrDefault(QUOTA, 0.0).longValue()));
        }
        return quotas.getOrDefault(member, 0L);
    }
}
