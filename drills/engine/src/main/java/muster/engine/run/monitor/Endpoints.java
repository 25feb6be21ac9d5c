package muster.engine.run.monitor;

import java.util.List;
import muster.engine.cluster.Site;
import muster.engine.member.Member;
import muster.engine.member.Timers;
import org.jspecify.annotations.Nullable;

/**
 * The members that a read-only command inspects. They need no site, so the command also works for members that Muster can reach but cannot
 * inject faults into.
 *
 * @param name the site's name, or {@code endpoints}
 * @param members the members in display order
 * @param timers the members' timers; null if unknown
 */
public record Endpoints(
        String name, List<Member> members, @Nullable Timers timers) {

    public Endpoints {
        members = List.copyOf(members);
    }

    /** Returns the members of a site. */
    public static Endpoints of(Site site) {
        return new Endpoints(site.name(), site.members(), site.timers());
    }
}
