package muster.backups;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LeaseRenewalTest {
    /** A Lease as the API server stores it. */
    static final String LEASE =
            "azhzAAofChZjb29yZGluYXRpb24uazhzLmlvL3YxEgVMZWFzZRIiCgQKAm4xEhoKAm4xECgaCAjg57bKBhAAIggI9aa8ygYQAA==";

    static final Instant RENEWED = Instant.ofEpochSecond(1_766_790_005);

    @Test
    void lease_givesItsRenewal_andADamagedOneNeverThrows() {
        byte[] lease = Base64.getDecoder().decode(LEASE);
        assertThat(LeaseRenewal.of(lease)).contains(RENEWED);
        assertThat(LeaseRenewal.of("k8s:enc:aescbc:v1:key".getBytes(UTF_8))).isEmpty();
        Random random = new Random(1);
        for (int turn = 0; turn < 5000; turn++) {
            byte[] damaged = Arrays.copyOf(lease, 1 + random.nextInt(lease.length));
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            assertThat(LeaseRenewal.of(damaged)).isNotNull();
        }
    }
}
