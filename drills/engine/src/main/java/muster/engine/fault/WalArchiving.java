package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;
import java.util.List;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;

/**
 * The server archives its WAL to a place that outlives its disk. Like changed settings, this harms nothing, and is reverted.
 *
 * @param timeout {@code archive_timeout}; zero if a segment is archived only when it is full
 */
@JsonTypeName("archive")
public record WalArchiving(Duration timeout) implements Fault {
    /** Its name in a drill file. */
    public static final String ID = "archive";

    @Override
    public String id() {
        return ID;
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.Archive(member, seconds());
    }

    private long seconds() {
        return Math.ceilDiv(timeout.toMillis(), 1000);
    }

    @Override
    public boolean takesVoter() {
        return false;
    }

    @Override
    public boolean stopsWrites() {
        return false;
    }

    @Override
    public String effectText() {
        return timeout.isZero()
                ? "it restarts, and archives each full WAL segment; nothing limits the RPO"
                : "it restarts, and archives its WAL every %1$d s, for an RPO of %1$d s".formatted(seconds());
    }

    @Override
    public String recoveryText() {
        return "archiving ends, the standbys follow again, and the backup is deleted";
    }
}
