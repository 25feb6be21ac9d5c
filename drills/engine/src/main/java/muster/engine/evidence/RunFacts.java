package muster.engine.evidence;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.time.Instant;
import java.util.List;
import muster.engine.member.Member;
import muster.engine.member.Prediction;
import muster.engine.member.StoreKind;
import muster.engine.member.Timers;
import org.jspecify.annotations.Nullable;

/**
 * What was known when a run started.
 *
 * @param run the run's name: drill and UTC time, such as {@code etcd-leader-kill/2026-11-21T02-03-04Z}
 * @param drill the drill's name; {@code observe} for a run without faults
 * @param title the drill's title
 * @param site the site's name
 * @param store the store's name in a drill file: {@code etcd}, {@code postgres}, {@code kubernetes}
 * @param storeVersion the version of the servers
 * @param musterVersion the version of Muster
 * @param started the wall-clock time, for people; never used for computation
 * @param members the voters, in the site's order
 * @param timers the timers in force; null if the store has no elections
 * @param prediction the prediction of the plan
 * @param arithmetic the plan's description of the quorum and its fault tolerance
 * @param instrument how the probe connects: its timeouts and back-off, one per line
 * @param latencyCaveat why measured latencies differ from those of real disks; null if no reason is known
 */
public record RunFacts(
        String run,
        String drill,
        String title,
        String site,
        String store,
        String storeVersion,
        String musterVersion,
        Instant started,
        List<Member> members,
        @Nullable Timers timers,
        Prediction prediction,
        String arithmetic,
        List<String> instrument,
        @JsonProperty("latencyDoubt") @Nullable String latencyCaveat) {

    public RunFacts {
        members = List.copyOf(members);
        instrument = List.copyOf(instrument);
    }

    /** Returns the kind of the store. */
    public StoreKind kind() {
        return StoreKind.of(store);
    }

    /** Returns what ran on the members, such as "etcd 3.4.23"; for a program, only its name. */
    public String servers() {
        return servers(store);
    }

    /** Like {@link #servers()}, with this name for the store. */
    public String servers(String name) {
        return kind().program() ? storeVersion : name + " " + storeVersion;
    }

    /** Returns the facts of the same run for a secondary store. There is no prediction for it. */
    RunFacts ofSecondary(Event.SecondaryStarted watched) {
        return new RunFacts(
                run,
                drill,
                title,
                site,
                watched.store(),
                watched.version(),
                musterVersion,
                started,
                watched.members(),
                watched.timers(),
                new Prediction.NoGap(),
                arithmetic,
                watched.instrument(),
                latencyCaveat);
    }

    /** Returns a copy with another prediction. */
    RunFacts predicted(Prediction other) {
        return new RunFacts(
                run,
                drill,
                title,
                site,
                store,
                storeVersion,
                musterVersion,
                started,
                members,
                timers,
                other,
                arithmetic,
                instrument,
                latencyCaveat);
    }
}
