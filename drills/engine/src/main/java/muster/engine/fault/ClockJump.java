package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.time.Duration;
import java.util.List;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;

/**
 * Shifts the clock of a server's process.
 *
 * @param by forward, or backward if negative
 */
@JsonTypeName("clock-jump")
public record ClockJump(Duration by) implements Fault {
    @Override
    public String id() {
        return "clock-jump";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.ClockJump(member, by);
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
        return "its clock jumps by %d s".formatted(by.toSeconds());
    }

    @Override
    public String recoveryText() {
        return "its clock is reset";
    }
}
