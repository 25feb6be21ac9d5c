package muster.lab;

import muster.engine.cluster.FaultScripts;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.member.Member;

/** The separate file systems for the data of the lab's members, if the lab has them. */
final class MemberDisks {

    private final LabFolder folder;
    private final LabSpec spec;

    MemberDisks(LabFolder folder, LabSpec spec) {
        this.folder = folder;
        this.spec = spec;
    }

    /**
     * Returns the scripts that fill a member's file system and free it again.
     *
     * @throws UserException if the member has no separate file system
     */
    FaultScripts fill(Member member) {
        if (spec.disk() == null) {
            throw new UserException(
                    LabError.NO_OWN_DISK.with(member.name()),
                    Suggestion.of(
                            "muster lab down && %s", spec.with(DiskLimit.USUAL).command()));
        }
        return new FaultScripts(
                command("fill", member),
                command("full", member),
                command("free", member),
                command("has-space", member));
    }

    private ShellCommand command(String verb, Member member) {
        return ShellCommand.of("sh", folder.diskScript().toString(), verb, member.name());
    }
}
