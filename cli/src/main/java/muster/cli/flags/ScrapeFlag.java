package muster.cli.flags;

import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.cli.context.CliError;
import muster.engine.error.UserException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flag for the address at which Prometheus can scrape a command while it runs. */
public final class ScrapeFlag {

    private static final Pattern ADDRESS = Pattern.compile("(?:(?<host>[A-Za-z0-9.-]*):)?(?<port>[0-9]{1,5})");
    private static final int HIGHEST_PORT = 65_535;

    @Option(
            names = "--serve-metrics",
            paramLabel = "ADDRESS",
            description = "Address for a Prometheus /metrics endpoint, such as 127.0.0.1:9464.")
    private @Nullable String serve;

    /** Returns the address on which Muster serves metrics; null if it does not. */
    @Nullable
    public InetSocketAddress address() {
        if (serve == null) {
            return null;
        }
        Matcher parts = ADDRESS.matcher(serve);
        if (!parts.matches() || Integer.parseInt(parts.group("port")) > HIGHEST_PORT) {
            throw UserException.usage(
                    CliError.INVALID_LISTEN_ADDRESS.with(serve),
                    "use an address such as --serve-metrics 127.0.0.1:9464");
        }
        String host = parts.group("host");
        return InetSocketAddress.createUnresolved(
                host == null || host.isEmpty() ? "127.0.0.1" : host, Integer.parseInt(parts.group("port")));
    }
}
