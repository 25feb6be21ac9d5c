package muster.kubernetes.pods;

import java.util.List;
import java.util.stream.Collectors;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.member.LeadershipView;
import muster.engine.member.StatusSample;
import muster.kubernetes.error.KubernetesError;

/**
 * Checks whether PostgreSQL servers are ready for a drill: there is one primary, all others are its standbys, and
 * every volume has enough free space.
 */
public final class PodReadiness {

    /** A complete copy of the data is kept before {@code pg_rewind}, and a second copy is made to inspect the first. */
    private static final int COPIES = 2;

    /** Space for the growth of the WAL and other files during the drill. */
    private static final long ROOM_BYTES = 256L << 20;

    private static final long MEBIBYTE = 1L << 20;

    private PodReadiness() {}

    /**
     * Requires that the servers are healthy, before a drill changes anything.
     *
     * @param view the status of each server
     * @param site the name of the site, for the suggested command
     * @throws UserException if they are not healthy; describes the first problem
     */
    public static void require(LeadershipView view, String site) {
        for (StatusSample sample : view.statusSamples()) {
            if (!(sample.response() instanceof StatusSample.ReplicationSample)) {
                throw new UserException(
                        KubernetesError.POSTGRES_UNREACHABLE.with(sample.member(), describe(sample.response())),
                        Suggestion.of("kubectl logs -n NAMESPACE %s", sample.member()));
            }
        }
        List<StatusSample> primaries = view.statusSamples().stream()
                .filter(sample -> server(sample).role() == StatusSample.Role.LEADER)
                .toList();
        String names = primaries.stream().map(StatusSample::member).collect(Collectors.joining(" and "));
        if (primaries.size() > 1) {
            throw new UserException(
                    KubernetesError.SPLIT_BRAIN.with(names), Suggestion.of("muster reconcile --site %s", site));
        }
        if (primaries.isEmpty()) {
            throw new UserException(
                    KubernetesError.NO_PRIMARY.with(), "promote the one that got farthest: SELECT pg_promote()");
        }
        view.statusSamples().forEach(sample -> requireAttached(sample, primaries.getFirst()));
    }

    private static void requireAttached(StatusSample standby, StatusSample primary) {
        StatusSample.ReplicationSample own = server(standby);
        StatusSample.ReplicationSample its = server(primary);
        if (!own.id().equals(its.id())) {
            throw new UserException(
                    KubernetesError.ANOTHER_SYSTEM_IDENTIFIER.with(
                            standby.member(), primary.member(), own.id(), its.id()),
                    "rebuild it: delete its claim and its pod");
        }
        if (own.role() == StatusSample.Role.LEADER) {
            return;
        }
        if (own.role() == StatusSample.Role.NO_LEADER) {
            throw new UserException(
                    KubernetesError.STANDBY_WITHOUT_PRIMARY.with(standby.member(), primary.member()),
                    Suggestion.of("see why it does not stream: kubectl logs -n NAMESPACE %s", standby.member()));
        }
        if (own.term() != its.term()) {
            throw new UserException(
                    KubernetesError.ANOTHER_TIMELINE.with(standby.member(), own.term(), primary.member(), its.term()),
                    Suggestion.of("see why it does not follow: kubectl logs -n NAMESPACE %s", standby.member()));
        }
    }

    /**
     * Requires that a volume has enough free space for a drill.
     *
     * @param server the name of the server
     * @param survey the output of its script: {@code used_bytes} and {@code free_bytes}, one per line
     * @throws UserException if there is not enough space, or if the output is invalid
     */
    public static void requireRoom(String server, String survey) {
        long used = value(server, survey, "used_bytes");
        long free = value(server, survey, "free_bytes");
        long wanted = COPIES * used + ROOM_BYTES;
        if (free < wanted) {
            throw new UserException(
                    KubernetesError.VOLUME_TOO_SMALL.with(server, free / MEBIBYTE, used / MEBIBYTE, wanted / MEBIBYTE),
                    "give it a larger volume claim, or delete copies in /data/kept-* that are not needed");
        }
    }

    private static long value(String server, String survey, String name) {
        return survey.lines()
                .filter(line -> line.matches(name + "=\\d+"))
                .map(line -> Long.parseLong(line.substring(name.length() + 1)))
                .findFirst()
                .orElseThrow(() -> new UserException(
                        KubernetesError.DISK_SPACE_UNKNOWN.with(server, name, survey.strip()), PodSearch.INSTALL));
    }

    private static StatusSample.ReplicationSample server(StatusSample sample) {
        return (StatusSample.ReplicationSample) sample.response();
    }

    private static String describe(StatusSample.Response response) {
        return switch (response) {
            case StatusSample.TimedOut timedOut -> timedOut.why();
            case StatusSample.ConnectionRefused closed -> closed.why();
            case StatusSample.InvalidResponse invalid -> invalid.why();
            case StatusSample.RaftSample _ -> "it speaks etcd";
            case StatusSample.ReplicationSample _ -> "it answers";
        };
    }
}
