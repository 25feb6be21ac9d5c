package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;

/** Suspends the process (SIGSTOP). Its connections stay open, but it does not respond. */
@JsonTypeName("pause")
public record ProcessPause() implements Fault {
    @Override
    public String id() {
        return "pause";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.Pause(member);
    }

    @Override
    public boolean takesVoter() {
        return true;
    }

    @Override
    public boolean stopsWrites() {
        return true;
    }

    @Override
    public String effectText() {
        return "its process is suspended (SIGSTOP) and keeps its connections";
    }

    @Override
    public String recoveryText() {
        return "the process resumes (SIGCONT)";
    }
}
