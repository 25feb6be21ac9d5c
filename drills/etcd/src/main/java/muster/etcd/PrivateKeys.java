package muster.etcd;

import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses private keys in PEM. The JDK and Netty support only PKCS#8 (RFC 5958), but K3s writes SEC1 (RFC 5915), and
 * older versions of OpenSSL write PKCS#1 (RFC 8017). This class wraps both in PKCS#8.
 */
final class PrivateKeys {

    private static final Pattern BLOCK = Pattern.compile(
            "-----BEGIN ((?:EC |RSA |ENCRYPTED )?PRIVATE KEY)-----(.*?)-----END \\1-----", Pattern.DOTALL);

    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final int PARAMETERS = 0xA0;
    private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};
    private static final byte[] EC_OID = HexFormat.of().parseHex("06072a8648ce3d0201");
    private static final byte[] RSA_OID_NULL = HexFormat.of().parseHex("06092a864886f70d0101010500");

    private PrivateKeys() {}

    /**
     * Parses the first private key in a PEM text.
     *
     * @throws GeneralSecurityException if there is no valid key; the message contains the reason
     */
    static PrivateKey read(String pem) throws GeneralSecurityException {
        Matcher block = BLOCK.matcher(pem);
        if (!block.find()) {
            throw new InvalidKeySpecException("contains no PEM private key");
        }
        if (block.group(2).contains("Proc-Type: 4,ENCRYPTED") || block.group(1).startsWith("ENCRYPTED")) {
            throw new InvalidKeySpecException("is encrypted with a password");
        }
        byte[] body = decode(block.group(2));
        return switch (block.group(1)) {
            case "EC PRIVATE KEY" -> key(wrap(join(EC_OID, curve(body)), body));
            case "RSA PRIVATE KEY" -> key(wrap(RSA_OID_NULL, body));
            default -> key(body);
        };
    }

    private static byte[] decode(String text) throws InvalidKeySpecException {
        try {
            return Base64.getMimeDecoder().decode(text.strip());
        } catch (IllegalArgumentException e) {
            throw new InvalidKeySpecException("contains a private key that is not valid base64", e);
        }
    }

    private static PrivateKey key(byte[] pkcs8) throws GeneralSecurityException {
        InvalidKeySpecException none =
                new InvalidKeySpecException("contains a private key that is neither EC, RSA nor Ed25519");
        for (String algorithm : new String[] {"EC", "RSA", "Ed25519"}) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            } catch (InvalidKeySpecException e) {
                none.addSuppressed(e);
            }
        }
        throw none;
    }

    private static byte[] wrap(byte[] algorithm, byte[] body) {
        return tagged(SEQUENCE, join(VERSION_0, tagged(SEQUENCE, algorithm), tagged(OCTET_STRING, body)));
    }

    /** Returns the identifier of the curve: the content of the element with the tag [0] in an ECPrivateKey. */
    private static byte[] curve(byte[] sec1) throws InvalidKeySpecException {
        try {
            int[] outer = element(sec1, 0);
            for (int at = outer[0]; at < outer[1]; ) {
                int[] inner = element(sec1, at);
                if ((sec1[at] & 0xFF) == PARAMETERS) {
                    return java.util.Arrays.copyOfRange(sec1, inner[0], inner[1]);
                }
                at = inner[1];
            }
        } catch (ArrayIndexOutOfBoundsException e) {
            throw new InvalidKeySpecException("contains a truncated EC private key", e);
        }
        throw new InvalidKeySpecException("contains an EC private key without a curve");
    }

    /** Returns the start and the end offset of the content of a DER element. */
    private static int[] element(byte[] der, int offset) throws InvalidKeySpecException {
        int length = der[offset + 1] & 0xFF;
        int start = offset + 2;
        if (length >= 0x80) {
            int count = length & 0x7F;
            length = 0;
            for (int i = 0; i < count; i++) {
                length = (length << 8) | (der[start++] & 0xFF);
            }
        }
        if (length < 0 || length > der.length - start) {
            throw new InvalidKeySpecException("contains a truncated EC private key");
        }
        return new int[] {start, start + length};
    }

    private static byte[] tagged(int tag, byte[] content) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (content.length < 0x80) {
            out.write(content.length);
        } else {
            byte[] length = Integer.toHexString(content.length).length() <= 2
                    ? new byte[] {(byte) content.length}
                    : new byte[] {(byte) (content.length >> 8), (byte) content.length};
            out.write(0x80 | length.length);
            out.writeBytes(length);
        }
        out.writeBytes(content);
        return out.toByteArray();
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            out.writeBytes(part);
        }
        return out.toByteArray();
    }
}
