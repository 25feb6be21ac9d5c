package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonTypeName;
import java.util.List;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;

/** Fills the file system of the member's data. The member crashes when its database or log must grow. */
@JsonTypeName("disk-full")
public record DiskFull() implements Fault {
    @Override
    public String id() {
        return "disk-full";
    }

    @Override
    public ResolvedFault resolve(Member member, List<Member> rest) {
        return new ResolvedFault.FillDisk(member);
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
        return "its file system is filled, and it crashes at its next write (ENOSPC)";
    }

    @Override
    public String recoveryText() {
        return "the space is freed and the process started again with its data";
    }
}
