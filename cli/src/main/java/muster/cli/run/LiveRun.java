package muster.cli.run;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.ServerLog;
import muster.engine.member.LeadershipView;

/** An attended run while it goes on. Reading it does not affect the run. Thread-safe. */
public interface LiveRun {

    /** Returns the latest status of the members, by the name of their store. Quick. */
    Map<String, LeadershipView> views();

    /** Reads the evidence up to about a second ago. This takes seconds in a long run. */
    Evidence evidence() throws IOException;

    /** Reads the log messages of some members since the start. */
    List<ServerLog> logs(List<String> members) throws InterruptedException;

    /** True once the observation has ended. */
    boolean over();
}
