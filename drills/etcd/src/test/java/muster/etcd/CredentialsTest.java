package muster.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import muster.engine.error.UserException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that errors name the invalid file, the problem and the remedy. */
final class CredentialsTest {

    @TempDir
    static Path folder;

    private static TestCertificates made;

    @BeforeAll
    static void make() throws IOException, InterruptedException {
        made = TestCertificates.make(folder);
    }

    private static void assertRefused(EtcdAccess access, String file, String text) {
        assertThatThrownBy(() -> Credentials.of(access)).isInstanceOfSatisfying(UserException.class, refused -> {
            assertThat(refused.getMessage())
                    .startsWith(made.file(file).toString())
                    .contains(text)
                    .doesNotContain("\n");
            assertThat(refused.remedy()).isNotBlank().doesNotContain("\n");
        });
    }

    private static EtcdAccess key(String name) {
        return EtcdAccess.tls(made.file("ca.pem"), made.file("sec1.pem"), made.file(name));
    }

    private static String key(String name, String text) throws IOException {
        Files.writeString(made.file(name), text);
        return name;
    }

    @Test
    void plaintextAccess_hasNoCredentials() {
        assertThat(Credentials.of(EtcdAccess.plaintext())).isNull();
    }

    @Test
    void missingFile_isRefused() {
        assertRefused(EtcdAccess.tls(made.file("none.pem")), "none.pem", "does not exist");
        assertRefused(key("none.key"), "none.key", "does not exist");
    }

    @Test
    void folderInsteadOfFile_isRefused() throws IOException {
        Files.createDirectories(made.file("folder"));
        assertRefused(EtcdAccess.tls(made.file("folder")), "folder", "is a folder");
    }

    @Test
    void expiredCertificate_isRefusedWithItsDate() {
        assertRefused(EtcdAccess.tls(made.file("expired.pem")), "expired.pem", "has expired at 20");
        assertRefused(
                EtcdAccess.tls(made.file("ca.pem"), made.file("expired.pem"), made.file("sec1.key")),
                "expired.pem",
                "CN=e");
    }

    @Test
    void swappedKeyAndCertificate_areRefused() {
        assertRefused(EtcdAccess.tls(made.file("sec1.key")), "sec1.key", "contains no PEM certificate");
        assertRefused(key("sec1.pem"), "sec1.pem", "contains no PEM private key");
    }

    @Test
    void encryptedKey_isRefused() {
        assertRefused(key("locked.key"), "locked.key", "is encrypted with a password");
    }

    @Test
    void keyOfAnotherAlgorithm_isRefused() {
        assertRefused(key("pkcs1.key"), "pkcs1.key", "is not a key for");
    }

    @Test
    void keyOfAnotherCertificate_isRefused() {
        assertRefused(key("pkcs8.key"), "pkcs8.key", "is not the key of");
        assertRefused(key("wide.key"), "wide.key", "is not the key of");
        assertThat(Credentials.of(key("sec1.key"))).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-----BEGIN EC PRIVATE KEY-----\n!!\n-----END EC PRIVATE KEY-----", "garbage"})
    void invalidKey_isRefused(String text) throws IOException {
        assertRefused(key(key("garbage.key", text)), "garbage.key", "contains ");
    }

    @Test
    void keyTruncatedAtAnyByte_isRefused() throws IOException, GeneralSecurityException {
        String pem = Files.readString(made.file("sec1.key"), StandardCharsets.US_ASCII);
        String body = pem.lines().filter(line -> !line.startsWith("-")).reduce("", String::concat);
        byte[] der = Base64.getDecoder().decode(body);
        assertThat(PrivateKeys.read(pem).getAlgorithm()).isEqualTo("EC");
        for (int length = 0; length < der.length; length++) {
            String cut = Base64.getEncoder().encodeToString(Arrays.copyOf(der, length));
            String text = "-----BEGIN EC PRIVATE KEY-----\n%s\n-----END EC PRIVATE KEY-----\n".formatted(cut);
            assertThatThrownBy(() -> PrivateKeys.read(text)).isInstanceOf(GeneralSecurityException.class);
        }
    }

    @Test
    void expiredAuthorityBesideItsSuccessor_isLeftOut() throws IOException {
        Path both = Files.writeString(
                made.file("both.pem"),
                Files.readString(made.file("expired.pem")) + Files.readString(made.file("ca.pem")));

        assertThat(Credentials.of(EtcdAccess.tls(both)))
                .isNotNull()
                .satisfies(read -> assertThat(read.authorities())
                        .extracting(
                                authority -> authority.getSubjectX500Principal().getName())
                        .containsExactly("CN=ca"));
    }
}
