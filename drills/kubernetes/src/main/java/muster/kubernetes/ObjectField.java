package muster.kubernetes;

import java.net.URI;
import java.util.regex.Pattern;
import muster.engine.error.UserException;
import muster.kubernetes.error.KubernetesError;
import org.jspecify.annotations.Nullable;

/**
 * A field of a Kubernetes object, with methods that validate and parse it. Field values are untrusted: write access
 * to such a field must not allow anyone to choose which program runs on a node, or which host Muster connects to.
 * Every method that parses the value throws {@link UserException} if it is invalid. The message names the object,
 * the field and the value.
 *
 * @param object the kind and name of the object: {@code node n1}
 * @param field the path of the field, or the name of the annotation
 * @param value the value; null if not set
 */
public record ObjectField(
        String object, String field, @Nullable String value) {

    /** The names of nodes, pods and most other objects (RFC 1123). */
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?");

    /** K3s names an etcd member after its node, followed by a hyphen and a random number. */
    private static final Pattern MEMBER = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,299}");

    private static final Pattern UID = Pattern.compile("[A-Za-z0-9-]{1,64}");

    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
    private static final Pattern IPV6 = Pattern.compile("(?=.*:.*:)[0-9A-Fa-f:]{2,39}(" + IPV4 + ")?");

    private static final Pattern SERVER =
            Pattern.compile("https?://([A-Za-z0-9][A-Za-z0-9.-]{0,252}|\\[[0-9A-Fa-f:.]{2,45}])(:\\d{1,5})?");

    /** Returns the value as the name of an object. */
    public String name() {
        return matching(NAME, "name of an object");
    }

    /** Returns the value as the name of an etcd member. */
    public String memberName() {
        return matching(MEMBER, "name of an etcd member");
    }

    /** Returns the value as a UID, which distinguishes an object from an earlier one with the same name. */
    public String uid() {
        return matching(UID, "UID");
    }

    /** Returns the value as a numeric IP address. */
    public String address() {
        return value != null && isAddress(value) ? value : matching(IPV4, "IP address");
    }

    /**
     * Returns the scheme, host and port of an HTTP URL: {@code http://10.42.0.9:8008}.
     *
     * @param path the path that the URL in the field must end with
     */
    public URI server(String path) {
        if (value == null || !value.endsWith(path)) {
            throw refused("URL of a server that ends with " + path);
        }
        String server = value.substring(0, value.length() - path.length());
        return URI.create(new ObjectField(object, field, server).matching(SERVER, "URL of an HTTP server"));
    }

    /** Returns whether a text is a numeric IP address. */
    public static boolean isAddress(String text) {
        return IPV4.matcher(text).matches() || IPV6.matcher(text).matches();
    }

    private String matching(Pattern pattern, String what) {
        if (value == null || !pattern.matcher(value).matches()) {
            throw refused(what);
        }
        return value;
    }

    private UserException refused(String what) {
        return new UserException(
                value == null
                        ? KubernetesError.OBJECT_FIELD_MISSING.with(object, field)
                        : KubernetesError.OBJECT_FIELD_INVALID.with(object, field, what, value),
                "find out who wrote that field, and correct it with kubectl");
    }
}
