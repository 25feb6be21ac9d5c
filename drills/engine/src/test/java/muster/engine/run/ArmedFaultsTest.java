package muster.engine.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.cluster.ResolvedFault;
import muster.engine.drill.Drill;
import muster.engine.drill.Observation;
import muster.engine.drill.Step;
import muster.engine.evidence.Event;
import muster.engine.evidence.RunFolder;
import muster.engine.fault.Ledger;
import muster.engine.fault.NodeFault;
import muster.engine.fault.ScriptedSite;
import muster.engine.member.Member;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs in which a person causes the faults, or must not know them in advance. */
class ArmedFaultsTest {

    @TempDir
    Path folder;

    @Test
    void faultsByHand_areArmedBeforeTheFirstStepAndRecoveredAfterTheLast() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = ScriptedSite.working(3);
        Drill drill = Observation.EXAM.drill(Rehearsal.STEADY, "fake", List.of());
        List<NodeFault> byHand = site.members().stream()
                .map(member -> new NodeFault(
                        "exam",
                        member,
                        site.scripts(new ResolvedFault.ByHand(member)),
                        null,
                        NodeFault.latest(Rehearsal.STEADY),
                        Duration.ZERO,
                        false))
                .toList();
        List<String> open = new ArrayList<>();

        RunFolder run = rehearsal
                .runner(site, List.of(entry -> {
                    if (entry.event() instanceof Event.StepStarted) {
                        Ledger.openIn(rehearsal.state().ledger()).stream()
                                .map(Ledger.Intent::member)
                                .forEach(open::add);
                    }
                }))
                .run(new RunRequest(
                        drill,
                        "",
                        rehearsal.request(site, drill).plan(),
                        "muster exam",
                        "test",
                        false,
                        ArmedFaults.byHand(byHand)));

        assertThat(open).containsExactly("m1", "m2", "m3");
        assertThat(site.asked()).containsExactly("heal m3", "clean m3", "heal m2", "clean m2", "heal m1", "clean m1");
        assertThat(Ledger.openIn(rehearsal.state().ledger())).isEmpty();
        assertThat(run.evidence().faults()).isEmpty();
        assertThat(run.evidence().events(Event.LockTaken.class)).hasSize(1);
    }

    /** The server p1 belongs to another store than the one that is observed. */
    @ParameterizedTest
    @ValueSource(strings = {"m2", "p1"})
    void unannouncedFault_isNamedNowhereWhileItIsOpen(String victim) throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = ScriptedSite.working(3);
        Drill drill = Observation.PRACTICE.drill(
                "A practice",
                List.of(new Step.Steady(Duration.ofMillis(100)), new Step.Steady(Duration.ofMillis(800))),
                "fake");
        List<NodeFault> faults = Stream.concat(
                        site.members().stream(), Stream.of(new Member("p1", "n1", URI.create("postgresql://p1"))))
                .map(member -> new NodeFault(
                        "kill",
                        member,
                        site.scripts(new ResolvedFault.Kill(member)),
                        null,
                        NodeFault.latest(Rehearsal.STEADY),
                        Duration.ZERO,
                        false))
                .toList();
        List<Member> injected = faults.stream()
                .map(NodeFault::member)
                .filter(member -> member.name().equals(victim))
                .toList();
        RunRequest request = new RunRequest(
                drill,
                "# A practice\n",
                rehearsal.request(site, drill).plan(),
                "muster practice",
                "test",
                true,
                new ArmedFaults(faults, injected, 2));
        List<String> written = new ArrayList<>();
        List<String> open = new ArrayList<>();

        RunFolder run = rehearsal
                .runner(site, List.of(entry -> {
                    if (entry.event() instanceof Event.FaultVerified) {
                        written.addAll(textsIn(folder));
                        Ledger.openIn(rehearsal.state().ledger()).stream()
                                .map(intent -> intent.fault() + " of " + intent.member())
                                .forEach(open::add);
                    }
                }))
                .run(request);

        assertThat(open)
                .as("the victim is one of four")
                .containsExactly(
                        "unannounced-fault of m1",
                        "unannounced-fault of m2",
                        "unannounced-fault of m3",
                        "unannounced-fault of p1");
        assertThat(written).hasSizeGreaterThan(3).noneMatch(text -> text.contains("kill") || text.contains("heal m"));
        assertThat(site.asked()).noneMatch(script -> script.matches("(inject|bit|heal|clean) [mp].*"));
        assertThat(run.evidence().faults())
                .singleElement()
                .satisfies(fault -> assertThat(fault.member()).isEqualTo(victim))
                .satisfies(fault -> assertThat(fault.fault()).isEqualTo("kill"));
        assertThat(Ledger.openIn(rehearsal.state().ledger())).isEmpty();
    }

    private static List<String> textsIn(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            List<String> texts = new ArrayList<>();
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                texts.add(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
            return texts;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void finishBeforeTheFault_injectsNothing() throws Exception {
        Rehearsal rehearsal = new Rehearsal(folder);
        ScriptedSite site = new ScriptedSite(3, rehearsal::obey);
        Drill drill = Rehearsal.leaderKill();
        RunRequest request = rehearsal.request(site, drill);
        Runner runner = rehearsal.runner(site, List.of());
        runner.finish();

        Rehearsal.Judged run = rehearsal.judge(drill, runner.run(request));

        assertThat(site.asked()).isEmpty();
        assertThat(run.events()).doesNotContain("FaultIntended").endsWith("RunEnded");
    }
}
