package muster.lab;

import java.util.List;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.RetainedData;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.fault.PacketFilters;
import muster.engine.member.Member;

/**
 * Builds the fault scripts for a PostgreSQL server. Every recovery ends with {@code rejoin}: while a server was away another may have become the
 * primary, and then it must come back as a standby.
 */
final class LabServerFaults {

    private final LabFolder folder;
    private final PacketFilters filters;
    private final MemberDisks disks;
    private final LabSpec spec;

    LabServerFaults(LabFolder folder, LabSpec spec, PacketFilters filters, MemberDisks disks) {
        this.folder = folder;
        this.spec = spec;
        this.filters = filters;
        this.disks = disks;
    }

    FaultScripts scripts(ResolvedFault fault, List<Member> others) {
        Member member = fault.member();
        return switch (fault) {
            case ResolvedFault.Kill _ -> scripts(member, "kill", "is-down", "rejoin");
            case ResolvedFault.Terminate _ -> scripts(member, "terminate", "is-down", "rejoin");
            case ResolvedFault.Pause _ -> scripts(member, "pause", "is-paused", "resume");
            case ResolvedFault.Impair impair -> thenRejoin(member, filters.impair(impair, others));
            case ResolvedFault.Cut cut -> thenRejoin(member, filters.cut(cut));
            case ResolvedFault.Archive archive -> {
                folder.requireBackupScript();
                yield new FaultScripts(
                        command("begin-archiving", member).with(Long.toString(archive.timeoutSeconds())),
                        command("is-archiving", member),
                        command("end-archiving", member),
                        command("is-not-archiving", member));
            }
            case ResolvedFault.LoseDisk _ -> {
                folder.requireBackupScript();
                yield new FaultScripts(
                        command("lose", member),
                        command("lost", member),
                        command("return-disk", member),
                        command("restored", member));
            }
            case ResolvedFault.Configure configure ->
                new FaultScripts(
                        settings("configure", configure),
                        settings("configured", configure),
                        settings("unconfigure", configure),
                        settings("is-unconfigured", configure));
            case ResolvedFault.LoseData _ ->
                new FaultScripts(
                        command("lose", member),
                        command("lost", member),
                        command("rejoin-and-clean", member),
                        command("restored", member));
            case ResolvedFault.FillDisk _ -> disks.fill(member);
            case ResolvedFault.SecondPrimary _ -> scripts(member, "promote", "is-second-primary", "demote");
            case ResolvedFault.ClockJump jump -> clocks(jump);
            case ResolvedFault.Reboot _,
                    ResolvedFault.PowerCut _,
                    ResolvedFault.LoseNode _,
                    ResolvedFault.PartNode _,
                    ResolvedFault.KillPod _,
                    ResolvedFault.Drain _,
                    ResolvedFault.Switchover _,
                    ResolvedFault.ByHand _,
                    ResolvedFault.FillQuota _ ->
                throw LabService.POSTGRES.faults().refusal(fault);
        };
    }

    private FaultScripts clocks(ResolvedFault.ClockJump jump) {
        Member member = jump.member();
        if (!spec.clocks()) {
            throw new UserException(
                    LabError.NO_OWN_CLOCK.with(member.name()),
                    Suggestion.of("muster lab down && %s", spec.withClocks().command()));
        }
        String seconds = String.valueOf(jump.by().toSeconds());
        return new FaultScripts(
                command("shift-clock", member).with(seconds),
                command("is-clock-shifted", member).with(seconds),
                command("reset-clock", member),
                command("is-clock-reset", member));
    }

    /** Returns the command for an action on a server. */
    ShellCommand script(ResolvedAction action) {
        return switch (action) {
            case ResolvedAction.Promote promote -> command("promote", promote.member());
            case ResolvedAction.Rejoin rejoin -> command("rejoin", rejoin.member());
            case ResolvedAction.Rebuild rebuild -> command("rebuild", rebuild.member());
            case ResolvedAction.CancelWaiting cancel -> command("cancel-waiting", cancel.member());
            case ResolvedAction.Replace replace ->
                throw new UserException(
                        LabError.POSTGRES_HAS_NO_MEMBERS.with(replace.member().name()),
                        "use the action rebuild in the drill");
            case ResolvedAction.Snapshot _ -> command("base-backup", action.member());
            case ResolvedAction.Mark _ -> command("mark", action.member());
            case ResolvedAction.DeleteRows _ -> command("delete-rows", action.member());
            case ResolvedAction.Restore _ -> command("restore", action.member());
            case ResolvedAction.RestoreToMark _ ->
                command("restore", action.member()).with("mark");
            case ResolvedAction.Recover _ -> throw LabSite.noDisk(action.member());
        };
    }

    RetainedData retainedData(Member member) {
        return new RetainedData(
                new Member(member.name(), member.node(), LabAddresses.retainedServer(member.name())),
                since -> command("copies-since", member).with(since),
                copy -> command("serve-copy", member).with(copy),
                command("stop-serving-copy", member));
    }

    private ShellCommand settings(String verb, ResolvedFault.Configure configure) {
        return command(verb, configure.member()).with(configure.lines());
    }

    private FaultScripts scripts(Member member, String inject, String verifyInjected, String recover) {
        return new FaultScripts(
                command(inject, member),
                command(verifyInjected, member),
                command(recover, member),
                command("is-healthy", member));
    }

    private FaultScripts thenRejoin(Member member, FaultScripts filter) {
        return new FaultScripts(
                filter.inject(),
                filter.verifyInjected(),
                filter.recover().and(command("rejoin", member)),
                filter.verifyRecovered().and(command("is-healthy", member)));
    }

    private ShellCommand command(String verb, Member member) {
        return ShellCommand.of("sh", folder.serverScript().toString(), verb, member.name());
    }
}
