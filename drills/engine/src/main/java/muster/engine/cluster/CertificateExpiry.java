package muster.engine.cluster;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/**
 * The end of a certificate that has passed or is at most 30 days away.
 *
 * @param end the last moment at which the certificate is valid
 * @param left the time until then; negative if it has expired
 */
public record CertificateExpiry(Instant end, Duration left) {

    private static final Duration NOTICE = Duration.ofDays(30);
    private static final DateTimeFormatter MINUTE =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Returns the expiry if it is near enough to be reported. */
    public static Optional<CertificateExpiry> of(Instant end, Instant now) {
        return Optional.of(new CertificateExpiry(end, Duration.between(now, end)))
                .filter(expiry -> expiry.left.compareTo(NOTICE) <= 0);
    }

    /** Returns the first expiry in a chain, which ends with any of its certificates. */
    public static Optional<CertificateExpiry> of(Collection<X509Certificate> chain, Instant now) {
        return chain.stream()
                .map(certificate -> certificate.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .flatMap(end -> of(end, now));
    }

    /** Returns true if the end is less than a day away, or has passed. Only then does it change an exit code. */
    public boolean urgent() {
        return left.toDays() < 1;
    }

    /** Describes the end as a predicate: "expires in 3 h, on 2027-01-05 09:30 UTC". */
    public String describe() {
        if (left.isNegative()) {
            return "expired on " + MINUTE.format(end);
        }
        // Rounded, so that three hours less a few seconds are not called two.
        long hours = left.plusMinutes(30).toHours();
        String time = hours >= 48
                ? left.plusHours(12).toDays() + " days"
                : left.toHours() >= 1 ? hours + " h" : left.toMinutes() + " min";
        return "expires in %s, on %s".formatted(time, MINUTE.format(end));
    }
}
