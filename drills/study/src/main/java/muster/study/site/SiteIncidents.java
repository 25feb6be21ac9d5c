package muster.study.site;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.Direction;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.Site;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.fault.ChangedSettings;
import muster.engine.fault.Fault;
import muster.engine.fault.NetworkIsolation;
import muster.engine.fault.NodeFault;
import muster.engine.fault.ProcessKill;
import muster.engine.fault.ProcessPause;
import muster.engine.json.StoredNames;
import muster.engine.member.Member;
import muster.engine.member.Quorum;
import muster.study.error.StudyError;
import muster.study.exam.Incident;
import muster.study.exam.Incident.Kind;
import org.jspecify.annotations.Nullable;

/**
 * The incidents that a site supports and that its owner allows there. Each is the fault of a drill, or the promotion of a standby. So the nodes
 * recover without Muster.
 */
public final class SiteIncidents {

    /** The highest level of difficulty. */
    public static final int LEVELS = 3;

    /** Longer than a practice, so that a standby replays nothing. */
    private static final Duration REPLAY_DELAY = Duration.ofHours(1);

    private final Site etcd;
    private final @Nullable Site postgres;
    private final List<String> standbys;
    private @Nullable UserException refusal;

    /** @param etcd a site whose {@link Site#scripts} refuses the faults that are not allowed */
    public SiteIncidents(Site etcd) {
        this.etcd = etcd;
        this.postgres = null;
        this.standbys = List.of();
    }

    /**
     * @param etcd a site whose {@link Site#scripts} refuses the faults that are not allowed
     * @param postgres the same site with its PostgreSQL servers
     * @param standbys the names of those that are standbys
     */
    public SiteIncidents(Site etcd, Site postgres, List<String> standbys) {
        this.etcd = etcd;
        this.postgres = postgres;
        this.standbys = List.copyOf(standbys);
    }

    /** Returns every kind of incident that can happen on this site, whatever its owner allows. */
    public List<Kind> kinds() {
        return Stream.of(Kind.values())
                .filter(kind -> members().stream().anyMatch(member -> affects(kind, member)))
                .toList();
    }

    /** Returns every member that an incident can affect: those of etcd, and then the PostgreSQL servers. */
    public List<Member> members() {
        return Stream.concat(etcd.members().stream(), servers().stream()).toList();
    }

    private List<Member> servers() {
        return postgres == null ? List.of() : postgres.members();
    }

    /**
     * Returns what can happen on the site.
     *
     * @param level the difficulty, from 1 to {@link #LEVELS}
     * @return at least one incident
     * @throws UserException if there is none
     */
    public List<Incident.Candidate> atLevel(int level) {
        int members = etcd.members().size();
        if (new Quorum(members, members).tolerates() < 1) {
            throw new UserException(
                    StudyError.PRACTICE_EXCEEDS_TOLERANCE.with(etcd.name(), members),
                    "practise in the lab: muster practice");
        }
        refusal = null;
        List<Incident.Candidate> found = candidates(level);
        UserException why = refusal;
        if (!found.isEmpty() || why == null) {
            return found;
        }
        for (int higher = level + 1; higher <= LEVELS; higher++) {
            if (!candidates(higher).isEmpty()) {
                throw none(level, why, Suggestion.of("muster practice --site %s --level %d", etcd.name(), higher));
            }
        }
        throw none(level, why, why.suggestion());
    }

    private UserException none(int level, UserException why, Suggestion next) {
        return new UserException(StudyError.NO_INCIDENT_POSSIBLE.with(level, etcd.name(), why.getMessage()), next);
    }

    private List<Incident.Candidate> candidates(int level) {
        List<Incident.Candidate> found = new ArrayList<>();
        for (Kind kind : kinds()) {
            for (Member member : members()) {
                if (kind.within(level) && affects(kind, member) && allowed(kind, member)) {
                    found.add(new Incident.Candidate(member.name(), kind));
                }
            }
        }
        return found;
    }

    private boolean affects(Kind kind, Member member) {
        return switch (kind) {
            case ENDED, SUSPENDED -> true;
            case CUT_OFF -> !servers().contains(member);
            case REPLAY_PAUSED, SECOND_PRIMARY -> standbys.contains(member.name());
        };
    }

    private boolean allowed(Kind kind, Member member) {
        try {
            var _ = scripts(kind, member);
            if (kind == Kind.SECOND_PRIMARY) {
                for (Member server : servers()) {
                    var _ = scripts(Kind.ENDED, server);
                }
            }
            return true;
        } catch (UserException e) {
            refusal = refusal == null ? e : refusal;
            return false;
        }
    }

    /**
     * Returns the fault that causes an incident, and one for every other member that the owner of the site allows. So the recovery timers of all
     * nodes are alike.
     *
     * @param incident one of {@link #atLevel}
     * @param limit how long it lasts at most
     * @return the faults in the order of {@link #members}
     */
    public List<NodeFault> faults(Incident incident, Duration limit) {
        List<NodeFault> faults = new ArrayList<>();
        for (Member member : members()) {
            if (member.name().equals(incident.member())) {
                faults.add(fault(incident.kind(), member, scripts(incident.kind(), member), limit));
            } else {
                unaffected(incident.kind(), member)
                        .ifPresent(scripts -> faults.add(fault(incident.kind(), member, scripts, limit)));
            }
        }
        return faults;
    }

    private static NodeFault fault(Kind kind, Member member, FaultScripts scripts, Duration limit) {
        return new NodeFault(
                StoredNames.kebab(kind.name()), member, scripts, null, NodeFault.latest(limit), Duration.ZERO, false);
    }

    /** Returns the scripts for a member that the incident does not affect; empty if the owner of the site does not allow any. */
    private Optional<FaultScripts> unaffected(Kind kind, Member member) {
        try {
            if (!servers().contains(member)) {
                return Optional.of(scripts(affects(kind, member) ? kind : Kind.ENDED, member));
            }
            // Of two primaries, the former one has to follow the promoted one.
            return Optional.of(
                    kind == Kind.SECOND_PRIMARY
                            ? scripts(Kind.ENDED, member)
                            : site(member).scripts(new ResolvedFault.ByHand(member)));
        } catch (UserException e) {
            return Optional.empty();
        }
    }

    private FaultScripts scripts(Kind kind, Member member) {
        return switch (kind) {
            case ENDED -> scripts(new ProcessKill(), member);
            case SUSPENDED -> scripts(new ProcessPause(), member);
            case CUT_OFF -> scripts(new NetworkIsolation(CutScope.PEERS, Direction.BOTH), member);
            case REPLAY_PAUSED -> scripts(new ChangedSettings("", "", REPLAY_DELAY), member);
            case SECOND_PRIMARY -> {
                FaultScripts byHand = site(member).scripts(new ResolvedFault.ByHand(member));
                yield new FaultScripts(
                        site(member).script(new ResolvedAction.Promote(member)),
                        byHand.verifyRecovered(),
                        byHand.recover(),
                        byHand.verifyRecovered());
            }
        };
    }

    private FaultScripts scripts(Fault fault, Member member) {
        Site site = site(member);
        List<Member> others =
                site.members().stream().filter(other -> !other.equals(member)).toList();
        return site.scripts(fault.resolve(member, others));
    }

    private Site site(Member member) {
        return postgres != null && servers().contains(member) ? postgres : etcd;
    }
}
