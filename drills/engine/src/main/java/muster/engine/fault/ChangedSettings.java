package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;

/**
 * Overrides settings of a PostgreSQL server, without a restart.
 *
 * @param synchronousStandbys {@code synchronous_standby_names}; empty to leave it unchanged
 * @param synchronousCommit {@code synchronous_commit}; empty to leave it unchanged
 * @param applyDelay {@code recovery_min_apply_delay}: how long a standby delays WAL replay; zero for no delay
 */
@JsonTypeName("settings")
public record ChangedSettings(String synchronousStandbys, String synchronousCommit, Duration applyDelay)
        implements Fault {
    @Override
    public String id() {
        return "settings";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.Configure(member, lines());
    }

    /** The server keeps responding. */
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
        return "it runs with " + String.join(", ", lines());
    }

    @Override
    public String recoveryText() {
        return "the server's own settings are restored";
    }

    private List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (!synchronousStandbys.isEmpty()) {
            lines.add("synchronous_standby_names = '%s'".formatted(synchronousStandbys));
        }
        if (!synchronousCommit.isEmpty()) {
            lines.add("synchronous_commit = '%s'".formatted(synchronousCommit));
        }
        if (!applyDelay.isZero()) {
            lines.add("recovery_min_apply_delay = '%dms'".formatted(applyDelay.toMillis()));
        }
        return lines;
    }
}
