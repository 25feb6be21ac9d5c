package muster.postgres.status;

import muster.engine.command.Advice;
import muster.engine.command.DestructiveStep;
import muster.engine.command.ForeignText;
import muster.engine.command.Suggestion;
import muster.engine.storage.ByteSize;
import muster.postgres.status.PostgresFinding.Kind;

/**
 * Finds the problems that a server has whatever its role: its disks, its certificates and its configuration files.
 *
 * @param steps the steps on the server
 * @param findings receives the problems
 */
record MachineDiagnosis(ServerSteps steps, FindingList findings) {

    /** Two WAL segments of the usual size. A server that cannot create the next one stops. */
    private static final long WAL_RESERVE = 32L << 20;

    private static final long DATA_RESERVE = 1L << 20;

    /** On a large volume, a small share is still much. */
    private static final long FULL_BELOW = 1_000_000_000L;

    private static final long NEAR_BELOW = 50 * FULL_BELOW;

    void check() {
        ServerRisks risks = steps.server().risks();
        risks.survey().volumes().forEach(this::volume);
        risks.survey().certificates().forEach(this::certificate);
        risks.damage().forEach(this::damage);
        if (!risks.invalidLines().isEmpty()) {
            findings.add(
                    Kind.INVALID_SETTINGS,
                    "%s cannot apply %s, and may not start again"
                            .formatted(name(), risks.invalidLines().getFirst()),
                    Suggestion.of("correct that line; then: %s", steps.sql(AdminSql.RELOAD)));
        }
    }

    private String name() {
        return steps.server().name();
    }

    private void volume(Volume volume) {
        long reserve = Math.max(
                volume.uses().contains("wal") ? WAL_RESERVE : DATA_RESERVE, Math.min(FULL_BELOW, volume.size() / 100));
        boolean full = volume.inodesUsedUp() || volume.free() < reserve;
        if (full || volume.free() < Math.min(NEAR_BELOW, volume.size() / 10)) {
            findings.add(
                    full ? Kind.DISK_FULL : Kind.NEAR_LIMIT,
                    "%s has %s of %s free%s on the volume of its %s: writes fail when it is full. Enlarge it, or remove other files; never remove one from pg_wal"
                            .formatted(
                                    name(),
                                    ByteSize.describe(volume.free()),
                                    ByteSize.describe(volume.size()),
                                    volume.inodesUsedUp() ? ", and no inode," : "",
                                    String.join(" and ", volume.uses()).replace("wal", "WAL")),
                    steps.diskUsage());
        }
    }

    private void certificate(TlsCertificate certificate) {
        Kind kind = certificate.expiry().urgent() ? Kind.CERTIFICATE : Kind.CERTIFICATE_ENDS;
        String end = certificate.expiry().describe();
        String file = ForeignText.line(certificate.file());
        switch (certificate.use()) {
            case SERVER ->
                findings.add(
                        kind,
                        "the certificate of %s, or one in its chain, %s; clients and standbys that verify it cannot connect after that"
                                .formatted(name(), end),
                        steps.server().answers()
                                ? Suggestion.of("renew its ssl_cert_file; then: %s", steps.sql(AdminSql.RELOAD))
                                : Suggestion.of("renew its ssl_cert_file; then reload the server"));
            case CLIENT ->
                findings.add(
                        kind, "the client certificate %s %s".formatted(file, end), Suggestion.of("renew %s", file));
            case AUTHORITY ->
                findings.add(
                        kind,
                        "the CA certificate in %s %s".formatted(file, end),
                        Suggestion.of("renew the CA certificate, and add it to %s on every client", file));
        }
    }

    private void damage(ServerRisks.Damage damage) {
        String message =
                "%s has read a page with a wrong checksum %s in %s. Its log names the file; check the disk, and restore that table or index from a sound copy"
                        .formatted(
                                name(),
                                damage.failures() == 1 ? "once" : damage.failures() + " times",
                                damage.database().isEmpty()
                                        ? "the shared catalogs"
                                        : "the database " + damage.database());
        findings.add(
                Kind.CHECKSUM_FAILURE,
                message,
                damage.database().isEmpty()
                        ? Advice.of(steps.log())
                        : Advice.afterCheck(
                                steps.log(),
                                "the damage is repaired, and only the count remains",
                                new DestructiveStep(
                                        steps.sqlIn(damage.database(), "SELECT pg_stat_reset()", "ANALYZE"),
                                        "all statistics of the database start from zero")));
    }
}
