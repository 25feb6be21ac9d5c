package muster.catalog;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import muster.catalog.error.CatalogError;
import muster.engine.check.BrokenGuarantees;
import muster.engine.check.DurationLimit;
import muster.engine.check.Elections;
import muster.engine.check.Linearizable;
import muster.engine.check.LocalReadsAnswer;
import muster.engine.check.LossesSalvaged;
import muster.engine.check.LostWrites;
import muster.engine.check.SessionGuarantees;
import muster.engine.check.StalenessBound;
import muster.engine.check.WriteGap;
import muster.engine.check.WritesStop;
import muster.engine.check.session.Guarantee;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.Direction;
import muster.engine.drill.DecisionOption;
import muster.engine.drill.Drill;
import muster.engine.drill.DrillDecision;
import muster.engine.drill.LoadSettings;
import muster.engine.drill.Runbook;
import muster.engine.drill.RunbookDecision;
import muster.engine.drill.RunbookStep;
import muster.engine.drill.RunbookStep.Where;
import muster.engine.drill.Step;
import muster.engine.drill.Target;
import muster.engine.error.UserException;
import muster.engine.fault.ClockJump;
import muster.engine.fault.Fault;
import muster.engine.fault.LinkCut;
import muster.engine.fault.NetworkIsolation;
import muster.engine.fault.PacketDelay;
import muster.engine.fault.PacketLoss;
import muster.engine.fault.PeerScope;
import muster.engine.fault.ProcessKill;
import muster.engine.fault.ProcessPause;
import muster.engine.fault.ProcessStop;
import muster.engine.workload.CallMix;
import muster.engine.workload.InsertWorkload;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class DrillReaderTest {

    @TempDir
    Path folder;

    private Path file;

    @BeforeEach
    void name() {
        file = folder.resolve("my-drill.yaml");
    }

    @Test
    void withRate_changesTheRateOfTheDrillAndOfItsText() {
        String comment = "# 100/s is enough\n";

        SourcedDrill slower = DrillReader.withRate(read(comment + Samples.VALID), 25);

        assertThat(slower.drill().load().ratePerSecond()).isEqualTo(25);
        assertThat(slower.text()).isEqualTo(comment + Samples.VALID.replace("rate: 100/s", "rate: 25/s"));
    }

    @Test
    void read_parsesEveryField() {
        SourcedDrill sourced = read(Samples.VALID);
        assertThat(sourced.text()).isEqualTo(Samples.VALID);
        assertThat(sourced.path()).isEqualTo(file);
        assertThat(sourced.drill())
                .isEqualTo(new Drill(
                        "my-drill",
                        "The leader dies",
                        "One election, nothing lost.",
                        List.of("quorum"),
                        "etcd",
                        new LoadSettings(3, 100, 4, 50, 0, Duration.ofSeconds(1)),
                        List.of(
                                new Step.Steady(Duration.ofSeconds(1)),
                                new Step.Inject(
                                        new ProcessKill(), new Target.Leader(), Duration.ofSeconds(5), List.of()),
                                new Step.AwaitRedundancy(Duration.ofSeconds(30))),
                        List.of(
                                new WriteGap(new DurationLimit.Predicted()),
                                new LostWrites(0),
                                new Linearizable(),
                                new Elections(2)),
                        new Runbook("Writes hang.", "Ask every member.", "Wait or act.", "One leader.")));
    }

    @Test
    void decision_isSharedOrTheDrillsOwn() {
        DrillDecision own = read(Samples.VALID
                        + "decision: {ask: 'Which for {site}?', options: [{use: a disk}, {use: none, drills: [other]}]}\n")
                .drill()
                .decision();
        assertThat(own.question("home")).isEqualTo("Which for home?");
        assertThat(own.options())
                .containsExactly(
                        new DecisionOption("a disk", List.of("my-drill"), 0, "", ""),
                        new DecisionOption("none", List.of("other"), 0, "", ""));
        assertThat(read(Samples.VALID + "decision: etcd-members\n")
                        .drill()
                        .decision()
                        .options())
                .extracting(DecisionOption::members)
                .containsExactly(3, 5);
    }

    @Test
    void read_parsesOptionalFields() {
        Drill drill = read(Samples.VALID
                        .replace("reads: 50%, deadline: 1s", "reads: 40%, swaps: 20%, deadline: 250ms")
                        .replace(
                                "{fault: kill, target: leader, for: 5s}",
                                "{fault: stop, target: m2, for: 2m, steps: [{inject: {fault: kill, target: quorum,"
                                        + " for: 9s}}]}")
                        .replace("at-most: predicted", "at-most: 1500ms")
                        .replace("- linearizable", "- linearizable\n  - writes-stop\n  - local-reads-answer"))
                .drill();
        assertThat(drill.load()).isEqualTo(new LoadSettings(3, 100, 4, 40, 20, Duration.ofMillis(250)));
        assertThat(drill.timeline())
                .contains(new Step.Inject(
                        new ProcessStop(),
                        new Target.Named("m2"),
                        Duration.ofMinutes(2),
                        List.of(new Step.Inject(
                                new ProcessKill(), new Target.QuorumOfMembers(), Duration.ofSeconds(9), List.of()))));
        assertThat(drill.expect())
                .contains(
                        new WriteGap(new DurationLimit.Fixed(Duration.ofMillis(1_500))),
                        new WritesStop(),
                        new LocalReadsAnswer());
    }

    @Test
    void read_parsesChecksOfReplicas() {
        Drill drill = read(Samples.VALID.replace("- linearizable", """
                        - staleness: {at-most: 500ms}
                          - session-guarantees
                          - broken-guarantees: [read-your-writes, monotonic-reads]
                          - losses-salvaged""")).drill();
        assertThat(drill.expect())
                .contains(
                        new StalenessBound(Duration.ofMillis(500)),
                        new SessionGuarantees(),
                        new BrokenGuarantees(Set.of(Guarantee.READ_YOUR_WRITES, Guarantee.MONOTONIC_READS)),
                        new LossesSalvaged());
    }

    @Test
    void read_parsesWorkloadKind() {
        Drill drill = read(Samples.VALID.replace(
                        "workload: {clients: 3, rate: 100/s, keys: 4, reads: 50%,",
                        "workload: {kind: insert, clients: 3, rate: 100/s, keys: 4, reads: 30%, local-reads: 20%,"))
                .drill();
        assertThat(drill.load())
                .isEqualTo(
                        new LoadSettings(new InsertWorkload(new CallMix(4, 30, 20, 0)), 3, 100, Duration.ofSeconds(1)));
    }

    static Stream<Arguments> faults() {
        return Stream.of(
                Arguments.of("pause", new ProcessPause()),
                Arguments.of("{loss: {to: both, percent: 5}}", new PacketLoss(CutScope.BOTH, 5)),
                Arguments.of(
                        "{delay: {to: clients, latency: 50ms}}",
                        new PacketDelay(CutScope.CLIENTS, Duration.ofMillis(50), Duration.ZERO)),
                Arguments.of(
                        "{delay: {to: peers, latency: 50ms, jitter: 50ms}}",
                        new PacketDelay(CutScope.PEERS, Duration.ofMillis(50), Duration.ofMillis(50))),
                Arguments.of("{isolate: {from: peers}}", new NetworkIsolation(CutScope.PEERS, Direction.BOTH)),
                Arguments.of(
                        "{isolate: {from: both, direction: out}}", new NetworkIsolation(CutScope.BOTH, Direction.OUT)),
                Arguments.of("{cut: {from: one, direction: in}}", new LinkCut(PeerScope.ONE, Direction.IN)),
                Arguments.of("{cut: {from: rest}}", new LinkCut(PeerScope.REST, Direction.BOTH)),
                Arguments.of("{clock-jump: {by: 5m}}", new ClockJump(Duration.ofMinutes(5))));
    }

    @ParameterizedTest
    @MethodSource("faults")
    void read_parsesFaultsWithTheirParameters(String text, Fault fault) {
        Drill drill = read(Samples.VALID.replace(
                        "fault: kill, target: leader", "fault: " + text + ", target: minority"))
                .drill();
        assertThat(drill.injects())
                .containsExactly(new Step.Inject(fault, new Target.Minority(), Duration.ofSeconds(5), List.of()));
    }

    @Test
    void formerKeywords_areStillAccepted() {
        String now = Samples.VALID
                .replace("store: etcd", "store: postgres\nalso-observe: [etcd]")
                .replace("- await:", "- action: {do: promote, target: standby, within: 5s}\n  - await:")
                .replace("- linearizable", "- restored-to-snapshot")
                .replaceAll("- elections.*", "- writes-stop");
        String earlier = now.replace("also-observe", "beside")
                .replace("action:", "act:")
                .replace("restored-to-snapshot", "back-to-snapshot")
                .replace("pager:", "symptom:");

        assertThat(earlier).isNotEqualTo(now);
        assertThat(read(earlier).drill()).isEqualTo(read(now).drill());
    }

    @Test
    void blockText_isStripped() {
        Drill drill = read(Samples.VALID.replace("first: Ask every member.", "first: |\n    Ask.\n    Again.\n"))
                .drill();
        assertThat(drill.runbook().first()).containsExactly(new RunbookStep("Ask.\nAgain."));
    }

    @Test
    void runbook_hasStepsAndDecisions() {
        Runbook runbook = read(Samples.VALID
                        .replace("first: Ask every member.", """
                                first:
                                    - {do: Read the log., where: primary, run: "{postgres-log}", shows: The cause.}
                                    - {do: Start it., change: start}
                                    - etcd-alarms""")
                        .replace("decide: Wait or act.", """
                                decide:
                                    - {see: Nothing., is: Sleep., do: Wake up.}
                                    - etcd-no-quorum"""))
                .drill()
                .runbook();
        assertThat(runbook.first())
                .hasSizeGreaterThan(2)
                .startsWith(
                        new RunbookStep("Read the log.", Where.PRIMARY, "{postgres-log}", false, "The cause."),
                        new RunbookStep("Start it.", Where.ANY, "start", true, ""));
        assertThat(runbook.first().getLast().command()).isEqualTo("etcdctl alarm list");
        assertThat(runbook.decide()).hasSize(2).startsWith(new RunbookDecision("Nothing.", "Sleep.", "Wake up."));
    }

    static List<BadDrill> bad() {
        return BadDrill.all();
    }

    @ParameterizedTest
    @MethodSource("bad")
    void invalidDrill_isRefusedWithPositionAndRemedy(BadDrill bad) {
        UserException refusal = refusal(bad.text());
        String[] expected =
                bad.messages().stream().map(line -> file + ":" + line).toArray(String[]::new);
        assertThat(Samples.lines(refusal)).containsExactlyInAnyOrder(expected);
        assertThat(refusal.usage()).isTrue();
        assertThat(refusal.remedy()).startsWith("correct the file, then: muster plan ");
    }

    @Test
    void problems_areSortedByLine() {
        assertThat(Samples.lines(refusal(
                                Samples.VALID.replace("- linearizable", "- no").replace("title:", "titel:")))
                        .map(line -> line.substring(file.toString().length() + 1)))
                .isSortedAccordingTo(Comparator.comparingInt(line -> Integer.parseInt(line.split(":", 2)[0])))
                .hasSize(2);
    }

    @Test
    void problemsBeyondTen_areOnlyCounted() {
        String text = String.join(
                "", IntStream.range(0, 13).mapToObj(i -> "zz" + i + ": 1\n").toList());
        assertThat(Samples.lines(refusal(text + Samples.VALID)))
                .hasSize(11)
                .last()
                .isEqualTo(file + ": and 3 more");
    }

    @Test
    void emptyOrMalformedFile_isRefused() {
        assertThat(refusal("")).hasMessage(file + ":1:1: the file is empty");
        assertThat(refusal("# nothing\n")).hasMessageStartingWith(file + ":").hasMessageEndingWith("the file is empty");
        assertThat(refusal("[]"))
                .hasMessage(
                        file + ":1:1: a drill must be {title: …, believes: …, teaches: …, store: …,"
                                + " needs: …, also-observe: …, workload: …, probes: …, timeline: …, expect: …, decision: …, runbook: …}; found a list");
        assertThat(refusal("[".repeat(1_000))).hasMessageContaining(file + ":1:");
        assertThat(refusal("a: ".repeat(100))).hasMessageContaining(file + ":1:");
    }

    @Test
    void nonUtf8File_isRefusedWithPosition() throws IOException {
        Files.write(file, "title: a\nbelieves: \u00e9\n".getBytes(StandardCharsets.ISO_8859_1));
        assertThat(refusal()).hasMessage(file + ":2:11: this is not UTF-8: save the file in that encoding");
    }

    @Test
    void largeFileFolderOrMissingFile_isRefused() throws IOException {
        assertThat(refusal("#".repeat(70_000)))
                .satisfies(error(CatalogError.FILE_TOO_LARGE).with("file", file).with("limit", 65536));
        Files.delete(file);
        assertThat(refusal()).satisfies(error(CatalogError.NO_SUCH_FILE).with("file", file));
        Files.createDirectory(file);
        assertThat(refusal()).satisfies(error(CatalogError.NOT_A_FILE).with("file", file));
    }

    @ParameterizedTest
    @MethodSource("badNames")
    void invalidFileName_isRefused(String name) throws IOException {
        file = folder.resolve(name);
        Files.writeString(file, Samples.VALID);
        assertThat(refusal())
                .satisfies(error(CatalogError.INVALID_DRILL_FILE_NAME).with("file", file));
    }

    static Stream<String> badNames() {
        return Stream.of("My-drill.yaml", "my_drill.yaml", "my drill.yaml", ".yaml", "my-drill.txt", "-x.yaml");
    }

    @Test
    void byteOrderMarkAndCrLf_areAccepted() {
        Drill plain = read(Samples.VALID).drill();
        assertThat(read("\uFEFF" + Samples.VALID).drill()).isEqualTo(plain);
        assertThat(read(Samples.VALID.replace("\n", "\r\n")).drill()).isEqualTo(plain);
    }

    @Test
    void remedy_quotesPathForTheShell() throws IOException {
        file = Files.createDirectory(folder.resolve("a crew's")).resolve("my-drill.yaml");
        assertThat(refusal("").remedy())
                .isEqualTo("correct the file, then: muster plan \"" + folder + "/a crew's/my-drill.yaml\"");
    }

    @Test
    void read_usesExplicitDrillName() throws IOException {
        Files.writeString(file, Samples.VALID);
        assertThat(DrillReader.read(file, "etcd-leader-kill").drill().name()).isEqualTo("etcd-leader-kill");
    }

    private SourcedDrill read(String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
        return DrillReader.read(file);
    }

    private UserException refusal(String text) {
        return catchThrowableOfType(UserException.class, () -> read(text));
    }

    private UserException refusal() {
        return catchThrowableOfType(UserException.class, () -> DrillReader.read(file));
    }
}
