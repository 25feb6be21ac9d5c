package muster.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateExpiryTest {
    private static final Instant NOW = Instant.parse("2027-01-05T06:30:00Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PT-1S      | true  | expired on 2027-01-05 06:29 UTC
            PT20M      | true  | expires in 20 min, on 2027-01-05 06:50 UTC
            PT2H59M50S | true  | expires in 3 h, on 2027-01-05 09:29 UTC
            PT24H      | false | expires in 24 h, on 2027-01-06 06:30 UTC
            P30D       | false | expires in 30 days, on 2027-02-04 06:30 UTC
            """)
    void nearEnd_isUrgentOnlyWithinADay(Duration left, boolean urgent, String text) {
        CertificateExpiry expiry = CertificateExpiry.of(NOW.plus(left), NOW).orElseThrow();

        assertThat(expiry.urgent()).isEqualTo(urgent);
        assertThat(expiry.describe()).isEqualTo(text);
    }

    @Test
    void laterEnd_isNotReported() {
        assertThat(CertificateExpiry.of(NOW.plus(Duration.ofDays(31)), NOW)).isEmpty();
    }
}
