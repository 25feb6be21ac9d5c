package muster.kubernetes.recover;

import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.kubernetes.ObjectField;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.status.NodeSurvey;

/**
 * Which cluster a machine belongs to, according to its own files and its etcd member. Needs no API server and no
 * quorum.
 *
 * @param host the name of the machine in the ssh configuration
 * @param survey the state of its K3s server
 * @param unit the K3s unit that is installed: {@code k3s}, {@code k3s-agent}, or empty if there is none
 * @param addresses the IP addresses of the machine
 * @param authority a digest of the cluster's CA certificate; empty if the machine has none
 * @param voters the voters that the member knows; empty if it does not run
 */
record DiscoveredServer(
        String host, NodeSurvey survey, String unit, List<String> addresses, String authority, List<Voter> voters) {

    private static final Duration DEADLINE = Duration.ofSeconds(25);
    private static final int NO_CURL = 9;

    /** The URLs of K3s's members contain numeric addresses. */
    private static final Pattern VOTER = Pattern.compile("https://\\[?([0-9A-Fa-f:.]+?)]?:\\d+ ?([A-Za-z0-9._-]*)");

    /**
     * The port for other members returns the member list even while the member waits for a quorum. The port for
     * clients does not.
     */
    private static final ShellCommand QUERY = ShellCommand.script("""
            command -v curl >/dev/null || exit 9
            data=$1
            for unit in k3s-agent k3s; do
                [ "$(systemctl show --property=LoadState --value "$unit")" = not-found ] || echo "unit $unit"
            done
            echo "addresses $(hostname -I)"
            echo "authority $(sha256sum "$data/server/tls/server-ca.crt" 2>/dev/null | cut -c 1-64)"
            [ -d "$data/server/db/etcd/member/wal" ] || exit 0
            cd "$data/server/tls/etcd" || exit 0
            for _ in 1 2 3 4 5 6; do
                case $(systemctl is-active k3s) in active | activating) ;; *) exit 0 ;; esac
                members=$(curl --silent --http1.1 --max-time 2 --cacert peer-ca.crt --cert peer-server-client.crt \\
                    --key peer-server-client.key https://127.0.0.1:2380/members)
                case $members in *'"peerURLs"'*) break ;; esac
                sleep 1
            done
            printf '%s\\n' "$members" | tr '{' '\\n' | sed -n -e '/"isLearner":true/d' \\
                -e 's/.*"peerURLs":\\["\\([^"]*\\)"[^"]*\\("name":"\\([^"]*\\)"\\)\\{0,1\\}.*/voter \\1 \\3/p'
            """);

    /**
     * A voter in etcd's member list.
     *
     * @param address its IP address
     * @param name its name; empty if it was never started
     */
    record Voter(String address, String name) {
        /** Returns a text such as {@code n3-1a2b3c4d (10.0.0.3)}. */
        String describe() {
            return name.isEmpty() ? address : "%s (%s)".formatted(name, address);
        }
    }

    /**
     * Queries one machine.
     *
     * @throws ClusterException if it cannot be reached
     * @throws UserException if access is denied, or if it lacks a program
     * @throws InterruptedException if this thread is interrupted
     */
    static DiscoveredServer of(String host, Shell shell) throws InterruptedException {
        NodeSurvey survey = NodeSurvey.of(host, shell);
        Shell.Result result = shell.run(QUERY.with(survey.data()), DEADLINE);
        if (result.exit() == NO_CURL) {
            throw new UserException(
                    KubernetesError.PROGRAM_MISSING.with(host), Suggestion.of("install the package curl on %s", host));
        }
        if (!result.ok()) {
            throw new ClusterException(KubernetesError.ETCD_UNREADABLE.with(host, result.describe()));
        }
        return new DiscoveredServer(
                host,
                survey,
                last(result, "unit"),
                List.of(last(result, "addresses").split(" ")).stream()
                        .filter(ObjectField::isAddress)
                        .toList(),
                last(result, "authority"),
                values(result, "voter").stream()
                        .map(VOTER::matcher)
                        .filter(Matcher::matches)
                        .map(found -> new Voter(found.group(1), found.group(2)))
                        .toList());
    }

    /** Returns whether a voter is the etcd member of this machine. */
    boolean is(Voter voter) {
        return voter.name().equals(survey.member()) || addresses.contains(voter.address());
    }

    private static String last(Shell.Result result, String key) {
        List<String> values = values(result, key);
        return values.isEmpty() ? "" : values.getLast();
    }

    private static List<String> values(Shell.Result result, String key) {
        return result.out()
                .lines()
                .filter(line -> line.startsWith(key + " "))
                .map(line -> line.substring(key.length() + 1).strip())
                .toList();
    }
}
