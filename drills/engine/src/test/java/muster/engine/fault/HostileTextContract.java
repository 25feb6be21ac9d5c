package muster.engine.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.Procedure;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.cluster.TrapMachine;
import muster.engine.command.ShellCommand;
import muster.engine.command.TestCommand;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Text in names, addresses, paths and versions must never run as code. Every fault and action of a site runs in a real shell, with text that
 * starts a program if the shell executes it. A site's test extends this class and builds the site from such text.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class HostileTextContract {

    private static final Duration AMPLE = Duration.ofSeconds(30);
    private static final String TOKEN = "a-token";

    /** The machine on which operators type suggested commands. */
    private static final String ELSEWHERE = "elsewhere";

    /** Texts that run the bait: unquoted, in single and in double quotes; in sed; as a line of a systemd unit. */
    private static final List<String> TEXTS = List.of(
            "a b$(muster-bait)'$(muster-bait)'\"$(muster-bait)\"\nmuster-bait #",
            "x//;e muster-bait\n#",
            "x\nExecStartPre=muster-bait\n");

    @TempDir
    protected Path folder;

    private final Map<String, TrapMachine> machines = new HashMap<>();

    /** A site with at least two members. Its names, addresses, paths and versions contain the text; its nodes use {@link #shell}. */
    protected abstract Site site(String text);

    /** Further requests to nodes. Each may be refused. */
    protected abstract List<Question> questions(String text);

    /** The shell of a node. */
    protected final Shell shell(String node) {
        return machines.computeIfAbsent(node, missing -> new TrapMachine()).shell();
    }

    /** A request with its name in the test report. */
    public record Question(String name, Asking asking) {}

    /** Sends a request. */
    @FunctionalInterface
    public interface Asking {
        /**
         * Sends the request.
         *
         * @throws InterruptedException if this thread is interrupted
         */
        void ask() throws InterruptedException;
    }

    @AfterAll
    void end() {
        machines.values().forEach(TrapMachine::close);
    }

    private boolean caught() throws InterruptedException {
        boolean caught = false;
        for (TrapMachine machine : machines.values()) {
            caught |= machine.caught();
        }
        return caught;
    }

    @Test
    void trap_catchesEveryHostileText() throws InterruptedException {
        for (String template : List.of("echo %s", "echo '%s'", "echo \"%s\"")) {
            shell(ELSEWHERE).run(TestCommand.of(template.formatted(TEXTS.getFirst())), AMPLE);
            assertThat(caught()).as(template).isTrue();
        }
        shell(ELSEWHERE).run(ShellCommand.script("echo x | sed -n \"s/^$1=//p\"", TEXTS.get(1)), AMPLE);
        assertThat(caught()).as("sed").isTrue();
        shell(ELSEWHERE)
                .run(
                        ShellCommand.script(
                                "echo \"ExecStart=$1\" >/etc/systemd/system/a.service; systemctl daemon-reload; rm /etc/systemd/system/a.service",
                                TEXTS.getLast()),
                        AMPLE);
        assertThat(caught()).as("a unit").isTrue();
        assertThat(caught()).as("once").isFalse();
    }

    @TestFactory
    Stream<DynamicTest> noFaultActOrQuestionRunsTextOfTheCluster() {
        return TEXTS.stream().flatMap(text -> {
            List<DynamicTest> tests = new ArrayList<>();
            Site site = site(text);
            Member member = site.members().getFirst();
            boolean whole = text.equals(TEXTS.getFirst());
            for (Fault fault : EveryFault.of(text)) {
                tests.add(watched(fault.toString(), () -> inject(site, member, fault, whole)));
            }
            for (ResolvedAction act : EveryFault.acts(member)) {
                tests.add(watched(act.toString(), () -> perform(site, act)));
            }
            for (Question question : questions(text)) {
                tests.add(watched(question.name(), question.asking()));
            }
            return tests.stream();
        });
    }

    private DynamicTest watched(String name, Asking asking) {
        return dynamicTest(name.replaceAll("\\s+", " "), () -> {
            try {
                asking.ask();
            } catch (ClusterException e) {
                assertThat(e.getMessage()).isNotBlank();
            } catch (UserException e) {
                // Operators copy suggested commands.
                shell(ELSEWHERE).run(TestCommand.of(e.remedy()), AMPLE);
            }
            assertThat(caught()).isFalse();
        });
    }

    /** @param whole true to inject the fault also as a drill does, through the ledger and the node's guard */
    private void inject(Site site, Member member, Fault fault, boolean whole) throws InterruptedException {
        List<Member> rest =
                site.members().stream().filter(other -> !other.equals(member)).toList();
        FaultScripts scripts = site.scripts(fault.resolve(member, rest));
        for (ShellCommand command :
                List.of(scripts.inject(), scripts.verifyInjected(), scripts.recover(), scripts.verifyRecovered())) {
            site.shell(member.node()).run(command, AMPLE);
        }
        if (!whole) {
            return;
        }
        NodeFault injection = new NodeFault(fault.id(), member, scripts, null, AMPLE, Duration.ZERO, false);
        AtomicLong clock = new AtomicLong();
        lock(site, member);
        Path ledger = folder.resolve(UUID.randomUUID().toString());
        try (Ledger open = Ledger.open(ledger)) {
            InjectionContext injectionContext = new InjectionContext(
                    "drill",
                    site,
                    TOKEN,
                    open,
                    event -> {},
                    () -> clock.addAndGet(Duration.ofSeconds(3).toNanos()));
            Injection.open(injectionContext, List.of(injection), 1).getFirst().close();
        }
    }

    private void perform(Site site, ResolvedAction act) throws InterruptedException {
        NodeGuard guard = new NodeGuard(site, act.member().node());
        lock(site, act.member());
        Procedure procedure = site.procedure(act).orElse(null);
        if (procedure == null) {
            guard.perform(TOKEN, site.script(act), AMPLE);
            return;
        }
        shell(ELSEWHERE).run(TestCommand.of(commands(site, procedure)), AMPLE);
        procedure.perform(
                (node, command, limit) -> guard.perform(TOKEN, command, limit), new Procedure.ProgressListener() {
                    @Override
                    public void begins(String word, String text) {}

                    @Override
                    public void done(String text) {}
                });
    }

    /** The commands without the node's name at the start of each line. */
    private static String commands(Site site, Procedure procedure) {
        String commands = procedure.script();
        for (Member member : site.members()) {
            commands = commands.replace(member.node() + ": ", "");
        }
        return commands;
    }

    private static void lock(Site site, Member member) throws InterruptedException {
        site.prepare(member.node());
        Shell.Result locked = new NodeGuard(site, member.node()).acquire(TOKEN, AMPLE, "a test");
        assertThat(locked.ok()).as(locked.errorText()).isTrue();
    }
}
