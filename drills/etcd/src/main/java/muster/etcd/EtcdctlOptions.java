package muster.etcd;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;

/**
 * Formats calls of etcdctl.
 *
 * @param credentials its options for TLS; empty for plain text
 * @param installed false if this machine lacks the program; the suggestion then says how to install it
 * @param unset the environment variables to remove for a call: etcdctl refuses a variable and an option with the same meaning
 */
public record EtcdctlOptions(List<String> credentials, boolean installed, List<String> unset) {

    private static final List<String> VARIABLES =
            List.of("ETCDCTL_ENDPOINTS", "ETCDCTL_CACERT", "ETCDCTL_CERT", "ETCDCTL_KEY");

    public EtcdctlOptions {
        credentials = List.copyOf(credentials);
        unset = List.copyOf(unset);
    }

    /**
     * Returns the options for the same files that Muster uses.
     *
     * @param environment the environment of the shell in which the calls are typed
     */
    public static EtcdctlOptions of(EtcdAccess access, boolean installed, Map<String, String> environment) {
        List<String> options = new ArrayList<>();
        if (access.authority() != null) {
            options.add("--cacert=" + access.authority());
        }
        if (access.certificate() != null) {
            options.add("--cert=" + access.certificate());
            options.add("--key=" + Objects.requireNonNull(access.key()));
        }
        List<String> unset = new ArrayList<>(VARIABLES);
        EtcdLogin login = access.login();
        String named = environment.getOrDefault("ETCDCTL_USER", "").split(":", 2)[0];
        if (login != null && !named.equals(login.user())) {
            // etcdctl asks for the password.
            options.add("--user=" + login.user());
            unset.add("ETCDCTL_USER");
        }
        unset.retainAll(environment.keySet());
        return new EtcdctlOptions(options, installed, unset);
    }

    /** Returns the calls as one command; see {@link EtcdCommands#etcdctl}. */
    public Suggestion calls(List<String> endpoints, List<List<String>> calls) {
        Suggestion command = calls.stream()
                .map(words -> Suggestion.of(
                        "%s",
                        program()
                                .with("--endpoints=" + String.join(",", endpoints))
                                .with(credentials)
                                .with(words)))
                .reduce((first, second) -> Suggestion.of("%s; %s", first, second))
                .orElseThrow();
        return installed ? command : Suggestion.of("%s # first: apt install etcd-client", command);
    }

    private ShellCommand program() {
        if (unset.isEmpty()) {
            return ShellCommand.of("etcdctl");
        }
        ShellCommand cleaned = ShellCommand.of("env");
        for (String variable : unset) {
            cleaned = cleaned.with("-u", variable);
        }
        return cleaned.with("etcdctl");
    }
}
