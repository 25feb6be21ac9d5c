package muster.etcd;

import io.etcd.jetcd.Response;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import muster.engine.call.LogPosition;

/** Maps member ids to names, based on the members' own responses. A member has the same id until it loses its data. */
final class MemberNames {

    private final Map<Long, String> names = new ConcurrentHashMap<>();

    /** Stores the name for a member id. */
    void register(long id, String name) {
        if (id != 0) {
            names.put(id, name);
        }
    }

    /** Returns the name for a member id, or the id in hexadecimal if the name is unknown. */
    String of(long id) {
        String name = names.get(id);
        return name == null ? Long.toHexString(id) : name;
    }

    /** Returns who gave a response, and where its log stood. */
    LogPosition stamp(Response answer) {
        Response.Header header = answer.getHeader();
        return new LogPosition(of(header.getMemberId()), header.getRaftTerm(), header.getRevision());
    }
}
