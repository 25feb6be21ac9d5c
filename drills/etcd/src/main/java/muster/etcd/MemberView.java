package muster.etcd;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member of a cluster, with the answer of its address.
 *
 * @param name its name for people
 * @param entry its entry in the member list
 * @param answer the answer of its address; null if it was not asked
 * @param foreign true if a member of another cluster answers at its address
 */
record MemberView(
        String name, ListedEtcdMember entry, @Nullable MemberAnswer answer, boolean foreign) {

    /** Returns its status; null if this member reported none. */
    @Nullable
    EtcdMemberStatus status() {
        return answer == null || foreign ? null : answer.status();
    }

    /** Returns whether this member answered, even if it refuses this user its status. */
    boolean answers() {
        return answer != null && !foreign && answer.identified();
    }

    /** Returns whether it has a vote. */
    boolean votes() {
        return !entry.learner();
    }

    /** Returns whether it has ever been started. etcd knows the name of a member only from then on. */
    boolean started() {
        return !entry.name().isEmpty();
    }

    /** Returns whether it has been started, and its address was not given. */
    boolean unasked() {
        return answer == null && started();
    }

    /** Returns its peer URLs with TLS. */
    List<String> tlsPeers() {
        return entry.peers().stream().filter(url -> url.startsWith("https://")).toList();
    }

    /** Returns the address where it should answer. */
    String address() {
        if (answer != null) {
            return answer.asked().client().toString();
        }
        return entry.clients().isEmpty()
                ? String.join(", ", entry.peers())
                : entry.clients().getFirst();
    }
}
