package muster.postgres.connection;

import java.util.List;
import java.util.Map;
import muster.engine.member.Member;

/** Finds a server's name by the address that other servers use for it. */
public final class ServerNames {

    private final List<Member> members;
    private final Map<String, String> addresses;

    /**
     * @param members the servers of a site
     * @param retention has the addresses that the servers use among each other
     */
    public ServerNames(List<Member> members, RetentionSettings retention) {
        this.members = List.copyOf(members);
        this.addresses = retention.addresses();
    }

    /**
     * Returns the name of the server at an address, or the address itself if no server matches. PostgreSQL pods reach each other by host
     * names that begin with the pod's name, while Muster connects to different addresses.
     */
    public String at(String host, int port) {
        String known = addresses.get(host);
        if (known != null) {
            return known;
        }
        return members.stream()
                .filter(member -> member.client().getPort() == port)
                .filter(member -> host.equals(member.client().getHost()))
                .findFirst()
                .or(() -> members.stream()
                        .filter(member -> host.startsWith(member.name() + "."))
                        .findFirst())
                .map(Member::name)
                .orElse(host + ":" + port);
    }
}
