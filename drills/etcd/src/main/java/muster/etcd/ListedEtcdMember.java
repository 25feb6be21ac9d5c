package muster.etcd;

import java.util.List;
import muster.engine.command.ForeignText;

/**
 * An entry of a member's member list, which may be stale.
 *
 * @param id the member id in hexadecimal
 * @param name its name; empty if it was never started
 * @param learner true if it is a learner, which has no vote
 * @param clients its advertised client URLs
 * @param peers its peer URLs
 */
public record ListedEtcdMember(String id, String name, boolean learner, List<String> clients, List<String> peers) {
    /** Reduces each text to one line without control characters. */
    public ListedEtcdMember {
        name = ForeignText.line(name);
        clients = clients.stream().map(ForeignText::line).toList();
        peers = peers.stream().map(ForeignText::line).toList();
    }
}
