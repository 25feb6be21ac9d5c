package muster.kubernetes.recover;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SnapshotFileTest {

    private static final int PAGE = 4096;

    /** Returns a database whose buckets are key and lease, and whose last revision is two levels below the bucket. */
    static byte[] snapshot(long revision) {
        ByteBuffer file = ByteBuffer.allocate(6 * PAGE).order(ByteOrder.LITTLE_ENDIAN);
        for (int meta = 0; meta < 2; meta++) {
            int at = meta * PAGE;
            // The first page has the earlier transaction, and a root that is out of date.
            file.putInt(at + 16, 0xED0CDAED).putInt(at + 24, PAGE).putLong(at + 32, meta == 0 ? 5 : 2);
            file.putLong(at + 56, 6).putLong(at + 64, 7 + meta);
        }
        byte[] bucket = Arrays.copyOf(new byte[] {3}, 16);
        leaf(file, 2, bucket, "key".getBytes(US_ASCII), "lease".getBytes(US_ASCII));
        file.putShort(3 * PAGE + 8, (short) 1).putShort(3 * PAGE + 10, (short) 2);
        file.putInt(3 * PAGE + 16, 100).putInt(3 * PAGE + 20, 17).putLong(3 * PAGE + 24, 5);
        file.putInt(3 * PAGE + 32, 100).putInt(3 * PAGE + 36, 17).putLong(3 * PAGE + 40, 4);
        leaf(file, 4, new byte[1], key(revision - 1), key(revision));
        leaf(file, 5, new byte[1], key(1));
        return file.array();
    }

    private static byte[] key(long revision) {
        return ByteBuffer.allocate(17).putLong(revision).put((byte) '_').array();
    }

    private static void leaf(ByteBuffer file, int page, byte[] value, byte[]... keys) {
        file.putShort(page * PAGE + 8, (short) 2).putShort(page * PAGE + 10, (short) keys.length);
        for (int number = 0; number < keys.length; number++) {
            int element = page * PAGE + 16 + number * 16;
            int position = 100 * (number + 1);
            file.putInt(element + 4, position)
                    .putInt(element + 8, keys[number].length)
                    .putInt(element + 12, value.length);
            file.put(element + position, keys[number]).put(element + position + keys[number].length, value);
        }
    }

    private static SnapshotFile of(byte[] bytes) {
        return new SnapshotFile(block -> block == 0 ? bytes : new byte[0]);
    }

    @Test
    void revision_isThatOfTheLastKey() throws InterruptedException {
        assertThat(of(snapshot(70_000)).complete()).isTrue();
        assertThat(of(snapshot(70_000)).revision()).hasValue(70_000);
    }

    @Test
    void otherOrTruncatedFile_isNotComplete() throws InterruptedException {
        assertThat(of(Arrays.copyOf(snapshot(9), 5 * PAGE)).complete()).isFalse();
        assertThat(of(new byte[0]).complete()).isFalse();
        assertThat(of(new byte[6 * PAGE]).complete()).isFalse();
        assertThat(of(new byte[6 * PAGE]).revision()).isEmpty();
    }

    @Test
    void damagedFile_causesNoError() {
        Random random = new Random(11);
        for (int round = 0; round < 500; round++) {
            byte[] bytes = snapshot(9);
            for (int damage = 0; damage < 4; damage++) {
                bytes[random.nextInt(6) * PAGE + random.nextInt(72)] = (byte) random.nextInt();
            }
            assertThatCode(() -> of(bytes).revision()).doesNotThrowAnyException();
            assertThatCode(() -> of(bytes).complete()).doesNotThrowAnyException();
        }
    }
}
