package muster.engine.fault;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.function.Predicate;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.GuardConfig;
import muster.engine.cluster.Procedure;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.RetainedData;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.error.FakeError;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.engine.member.Timers;

/** A site whose shell gives the answers that a test defines, and records its scripts. */
public final class ScriptedSite implements Site {

    private final List<Member> members = new ArrayList<>();
    private final Function<String, Shell.Result> answers;
    private final List<String> asked = new ArrayList<>();
    private final ScriptedGuard guard = new ScriptedGuard();
    private volatile Map<String, CountDownLatch> mute = Map.of();
    private volatile Optional<Procedure> procedure = Optional.empty();
    private volatile boolean copies;
    private volatile Predicate<ResolvedFault> forbidden = _ -> false;

    /**
     * @param size the number of members
     * @param answers the shell's answer to a script; scripts are {@code inject m1}, {@code bit m1}, {@code heal m1},
     *     {@code clean m1}
     */
    public ScriptedSite(int size, Function<String, Shell.Result> answers) {
        for (int i = 1; i <= size; i++) {
            members.add(new Member("m" + i, "n" + i, URI.create("http://198.18.1." + i + ":2379")));
        }
        this.answers = answers;
    }

    /** A site with these members, on which every script succeeds. */
    public static ScriptedSite of(Member... members) {
        ScriptedSite site = working(0);
        site.members.addAll(List.of(members));
        return site;
    }

    /** A site on which every script succeeds. */
    public static ScriptedSite working(int size) {
        return new ScriptedSite(size, script -> new Shell.Result(0, script + ": done", ""));
    }

    /** The scripts that were run, in order. Scripts that went through a guard appear without the guard's command. */
    public synchronized List<String> asked() {
        return List.copyOf(asked);
    }

    /** Delays every answer of a node until the latch opens. Then the node counts as unreachable. */
    void mute(String node, CountDownLatch until) {
        mute = Map.of(node, until);
    }

    /** The nodes that were asked to renew the lock, in order. */
    List<String> renewed() {
        return guard.renewed();
    }

    /** Lets all locks expire, as if their owner had slept past the lease. */
    public void leasesRunOut() {
        guard.leasesRunOut();
    }

    @Override
    public String name() {
        return "lab";
    }

    @Override
    public List<Member> members() {
        return List.copyOf(members);
    }

    @Override
    public List<String> nodes() {
        return members.stream().map(Member::node).toList();
    }

    @Override
    public Timers timers() {
        return new Timers(Duration.ofMillis(100), Duration.ofSeconds(1));
    }

    @Override
    public Shell shell(String node) {
        return (command, deadline) -> {
            if (mute.containsKey(node)) {
                mute.get(node).await();
                throw new ClusterException(FakeError.FAILED.with("%s cannot be reached".formatted(node)));
            }
            if (ScriptedGuard.meant(command)) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                return guard.answer(command, this::answer);
            }
            Shell.Result result = answer(command.text());
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            return result;
        };
    }

    private Shell.Result answer(String script) {
        synchronized (this) {
            asked.add(script);
        }
        return answers.apply(script);
    }

    @Override
    public String instanceId() {
        return "the only one";
    }

    @Override
    public ShellCommand script(ResolvedAction act) {
        return ShellCommand.of("act", act.member().name());
    }

    /** Makes every action run this procedure. */
    public void proceeds(Procedure all) {
        procedure = Optional.of(all);
    }

    @Override
    public Optional<Procedure> procedure(ResolvedAction act) {
        return procedure;
    }

    /** Makes each node retain a copy of its member's old data. */
    public void keepsCopies() {
        copies = true;
    }

    @Override
    public Optional<RetainedData> retainedData(Member member) {
        return copies
                ? Optional.of(new RetainedData(
                        member,
                        _ -> ShellCommand.of("kept", member.name()),
                        _ -> ShellCommand.of("serve", member.name()),
                        ShellCommand.of("end", member.name())))
                : Optional.empty();
    }

    @Override
    public GuardConfig guardConfig(String node) {
        return ScriptedGuard.guardConfig(node);
    }

    /** Refuses these faults, like a site whose owner does not allow them. */
    public void forbids(Predicate<ResolvedFault> faults) {
        forbidden = faults;
    }

    @Override
    public FaultScripts scripts(ResolvedFault fault) {
        if (forbidden.test(fault)) {
            throw new UserException(
                    FakeError.FAILED.with(
                            "not allowed on %s".formatted(fault.member().name())),
                    "allow it");
        }
        String name = fault.member().name();
        return new FaultScripts(
                ShellCommand.of("inject", name),
                ShellCommand.of("bit", name),
                ShellCommand.of("heal", name),
                ShellCommand.of("clean", name));
    }

    @Override
    public void close() {}
}
