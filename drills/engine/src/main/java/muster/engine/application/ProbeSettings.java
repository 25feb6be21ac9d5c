package muster.engine.application;

import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A repeated read-only call to an application. The URL and the headers may hold secrets, or name them as <code>${VARIABLE}</code>: show and store only
 * what {@link #withoutSecrets} returns.
 *
 * @param url with the scheme http, https, tcp or dns
 * @param application {@code NAMESPACE/NAME}; null to find it by the URL
 * @param contains a text that the body of an HTTP response must have
 * @param status the HTTP status to expect; null for 200 to 299
 * @param headers each as {@code Name: value}
 * @param ca the file with the certificates to trust; null for those of Java
 * @param startWithin how long a new pod of the application may take until it serves
 */
public record ProbeSettings(
        String name,
        String url,
        @Nullable String application,
        @Nullable String contains,
        @Nullable Integer status,
        List<String> headers,
        @Nullable String ca,
        int ratePerSecond,
        Duration deadline,
        Duration startWithin) {

    public static final Pattern NAME = Pattern.compile("^[a-z0-9][a-z0-9-]{0,39}$");
    public static final Pattern APPLICATION = Pattern.compile("^[a-z0-9][a-z0-9-]{0,62}/[a-z0-9][a-z0-9.-]{0,252}$");
    public static final int RATE = 5;

    /** A probe measures an application, and must be no load for it. */
    public static final int RATE_LIMIT = 50;

    /** Fewer failures together may be the network's or this machine's. */
    public static final int FEWEST_FAILURES = 3;

    public static final Duration DEADLINE = Duration.ofSeconds(1);
    public static final Duration START_WITHIN = Duration.ofSeconds(30);

    public ProbeSettings {
        headers = List.copyOf(headers);
    }

    /** Creates a probe with the usual settings. */
    public static ProbeSettings of(String name, String url) {
        return new ProbeSettings(name, url, null, null, null, List.of(), null, RATE, DEADLINE, START_WITHIN);
    }

    /** Returns a copy for files and pages. It is equal to this one if nothing may be a secret. */
    public ProbeSettings withoutSecrets() {
        return new ProbeSettings(
                name,
                ProbeSecrets.hideInUrl(url),
                application,
                contains,
                status,
                headers.stream().map(ProbeSecrets::hideInHeader).toList(),
                ca,
                ratePerSecond,
                deadline,
                startWithin);
    }

    @Override
    public String toString() {
        return name + "=" + ProbeSecrets.hideInUrl(url);
    }
}
