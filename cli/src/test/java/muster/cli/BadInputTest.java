package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import muster.engine.error.Exit;
import muster.engine.evidence.Event;
import muster.engine.evidence.JournalEntry;
import muster.engine.evidence.RunFacts;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.StateFolder;
import muster.engine.fault.Ledger;
import muster.engine.json.Json;
import muster.engine.member.Member;
import muster.engine.member.Prediction;
import muster.engine.member.Timers;
import muster.engine.storage.ChecksummedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Invalid input, typed or on disk, gives a one-line error, the next command and an exit code, never a stack trace. */
class BadInputTest {

    private static final String DRILL = """
            title: A drill of a test
            believes: Nothing.
            teaches: [quorum]
            store: etcd
            workload: {clients: 9, rate: 200/s, keys: 16, reads: 50%, deadline: 1s}
            timeline:
              - steady: 1s
              - inject: {fault: kill, target: leader, for: 1s}
            expect:
              - lost-writes: 0
            runbook: {symptom: s, first: f, decide: d, verify: v}
            """;

    @TempDir
    Path folder;

    private Typed muster(List<String> arguments) throws Exception {
        return muster(folder.resolve("state folder"), arguments);
    }

    private static Typed muster(Path state, List<String> arguments) throws Exception {
        return Typed.muster(state, Map.of(), arguments.toArray(String[]::new));
    }

    @Test
    void noCommand_showsTheWaysIn() throws Exception {
        Typed typed = muster(List.of());
        assertThat(typed.exit()).isZero();
        assertThat(typed.out()).containsSubsequence("muster tour", "muster status", "muster progress", "muster --help");
    }

    @Test
    void holdPastItsLimit_namesTheLimit() throws Exception {
        assertThat(muster(List.of("run", "etcd-leader-kill", "--hold", "31m")).err())
                .contains("the limit of 30m");
    }

    @Test
    void onlyCommandsWithState_needAHome(@TempDir Path scratch) throws Exception {
        Path history = Files.writeString(scratch.resolve("history.edn"), """
                {:process 0 :type :invoke :f :write :value 1} {:process 0 :type :ok :f :write :value 1}
                {:process 0 :type :invoke :f :read :value nil} {:process 0 :type :ok :f :read :value 1}
                """);

        assertThat(Typed.muster(null, Map.of(), "--help").exit()).isZero();
        assertThat(Typed.muster(null, Map.of(), "--version").exit()).isZero();
        assertThat(Typed.muster(null, Map.of(), "check", history.toString()).exit())
                .isZero();
        assertThat(Typed.muster(null, Map.of(), "runs").err()).contains("HOME is not set");
    }

    @Test
    void helpAndVersion_areAlsoCommands() throws Exception {
        assertThat(muster(List.of("help"))).isEqualTo(muster(List.of("--help")));
        assertThat(muster(List.of("help", "lab", "up")).out()).startsWith("Usage: muster lab up");
        assertThat(muster(List.of("version"))).isEqualTo(muster(List.of("--version")));
    }

    @Test
    void misspelledValue_isCorrectedInEveryForm() throws Exception {
        for (String line : List.of("runs -ojsn", "runs -o jsn", "runs --output=jsn")) {
            assertThat(muster(List.of(line.split(" ", -1))).err()).endsWith("next: muster runs --output json\n");
        }
    }

    @Test
    void lineBreakInAnArgument_cannotForgeTheNextCommand() throws Exception {
        String forged = "x\nnext: reboot";
        for (List<String> arguments : List.of(
                List.of(forged),
                List.of("runs", "--" + forged),
                List.of("run", "a", forged),
                List.of("run", "a", "--timers", forged),
                List.of("run", "a", "--sit", forged))) {
            assertThat(muster(arguments).err()).startsWith("muster: ").doesNotContainPattern("(?m)^\\s*next: reboot");
        }
    }

    /** Checks both forms of an error: lines on standard error, and with {@code -o json} one object on standard output. */
    private void refused(List<String> arguments, int exit, String text, String next) throws Exception {
        Typed plain = muster(arguments);
        assertThat(plain.exit()).as(plain.err()).isEqualTo(exit);
        assertThat(plain.out()).isEmpty();
        assertThat(oneLine(plain.err())).startsWith("muster: ").contains(text).contains("next: " + next);
        assertThat(plain.err()).doesNotContain("Exception").doesNotContainPattern("(?m)^\\s+at ");

        List<String> asJson = new ArrayList<>(arguments);
        asJson.addAll(List.of("-o", "json"));
        Typed json = muster(asJson);
        assertThat(json.exit()).as(json.err()).isEqualTo(exit);
        assertThat(json.out().strip()).startsWith("{\"error\":\"").endsWith(",\"exit\":%d}".formatted(exit));
        assertThat(json.out()).contains("\"next\":\"" + next);
        assertThat(json.err()).isEmpty();
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s+", " ");
    }

    @ParameterizedTest
    @MethodSource("muster.cli.InvalidArguments#all")
    void invalidArguments_areRefused(List<String> arguments, int exit, String text, String next) throws Exception {
        refused(arguments, exit, text, next);
    }

    @Test
    void labCommands_withoutALabSuggestStartingOne() throws Exception {
        for (List<String> arguments : List.of(List.of("lab", "logs", "m9"), List.of("lab", "shell", "m9"))) {
            Typed output = muster(arguments);
            assertThat(output.exit()).isEqualTo(3);
            assertThat(oneLine(output.err())).startsWith("muster: ").contains("no lab is up", "next: muster lab up");
        }
    }

    @Test
    void folderThatCannotBeCreated_isNoInternalError() throws Exception {
        Path file = Files.createFile(folder.resolve("notes"));

        Typed typed = muster(List.of("log", "--out", file.resolve("2026").toString()));

        assertThat(typed.exit()).as(typed.err()).isEqualTo(Exit.COULD_NOT_START);
        assertThat(oneLine(typed.err())).contains("Not a directory").endsWith("next: ls -ld %s ".formatted(file));
    }

    @Test
    void errorAsJson_hasItsCodeAndArguments() throws Exception {
        assertThat(muster(List.of("exam", "--minutes", "61", "-o", "json")).out())
                .contains("\"code\":\"number-out-of-range\",\"arguments\":{\"value\":\"61\",\"max\":\"60\"}");
    }

    @Test
    void misspelledKey_isReportedWithLineAndNearestKey() throws Exception {
        Path file = write(DRILL.replace("fault: kill", "faullt: kill"));
        refused(List.of("plan", file.toString()), 64, file + ":8:", "");
        assertThat(oneLine(muster(List.of("plan", file.toString())).err()))
                .contains("faullt", "did you mean \"fault\"?");
    }

    @Test
    void wrongTypeOrUnknownFault_isReportedWithItsLine() throws Exception {
        Path type = write(DRILL.replace("clients: 9", "clients: many"));
        refused(List.of("run", type.toString()), 64, type + ":5:", "");
        Path fault = write(DRILL.replace("fault: kill", "fault: kil"));
        refused(List.of("run", fault.toString()), 64, fault + ":8:", "");
        assertThat(oneLine(muster(List.of("run", fault.toString())).err())).contains("did you mean \"kill\"?");
    }

    @Test
    void missingRunOrReport_isRefusedWithTheNextCommand() throws Exception {
        RunFolder run = recorded();
        assertThat(run.journal()).exists();
        refused(List.of("report", "another-drill"), 64, "no run is called another-drill", "muster runs list");
        refused(List.of("runs", "show", "observe"), 3, "has no report", "muster report observe");
    }

    @Test
    void unreachableTraceCollector_doesNotChangeTheReport() throws Exception {
        RunFolder run = recorded();
        String collector;
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            collector = "http://127.0.0.1:" + socket.getLocalPort();
        }
        Typed alone = muster(List.of("report", "observe"));

        Typed sent = muster(List.of("report", "observe", "--otlp", collector));

        assertThat(run.traces()).exists();
        assertThat(sent.out()).isEqualTo(alone.out());
        assertThat(sent.exit()).isEqualTo(alone.exit());
        assertThat(sent.err())
                .isEqualTo("muster: could not send the trace to %s: connection refused%n".formatted(collector));
    }

    @Test
    void timeline_saysThatServerLogsAreMissing() throws Exception {
        recorded();

        Typed output = muster(List.of("timeline", "observe"));

        assertThat(output.exit()).isZero();
        assertThat(output.out()).contains("step 1 (steady): 1 s", "missing: no server log was kept with this run");
        assertThat(output.out().lines()).allMatch(line -> line.length() <= 80);
        assertThat(muster(List.of("timeline", "observe", "-o", "json")).out()).startsWith("{");
    }

    @Test
    void truncatedJournal_isReportedAsIncomplete() throws Exception {
        RunFolder run = recorded();
        byte[] whole = Files.readAllBytes(run.journal());
        Files.write(run.journal(), java.util.Arrays.copyOf(whole, whole.length - 5));

        Typed output = muster(List.of("report", "observe"));

        assertThat(output.exit()).isEqualTo(3);
        assertThat(oneLine(output.out() + output.err())).contains("journal.jsonl: an incomplete last line was ignored");
        Typed json = muster(List.of("report", "observe", "-o", "json"));
        assertThat(json.exit()).isEqualTo(3);
        assertThat(json.out()).contains("journal.jsonl: an incomplete last line was ignored", "the run did not finish");
    }

    @Test
    void modifiedJournal_isRefusedWithTheLineNumber() throws Exception {
        RunFolder run = recorded();
        Files.writeString(run.journal(), Files.readString(run.journal()).replace("1 s", "9 s"));

        refused(
                List.of("report", "observe"),
                3,
                "journal.jsonl:2: the line was changed after it was written",
                "restore the run's folder from a copy");
    }

    @Test
    void unwritableStateFolder_isNamedInTheError() throws Exception {
        Path file = Files.writeString(folder.resolve("a file"), "no folder can be made below this");
        Typed output = muster(file.resolve("state"), List.of("lab", "up"));
        assertThat(output.exit()).isEqualTo(3);
        assertThat(oneLine(output.err()))
                .startsWith("muster: ")
                .contains(file.toString(), "next: ")
                .doesNotContain("defect");
        Typed json = muster(file.resolve("state"), List.of("lab", "up", "-o", "json"));
        assertThat(json.exit()).isEqualTo(3);
        assertThat(json.out().strip()).startsWith("{\"error\":").endsWith(",\"exit\":3}");
    }

    @Test
    void run_isRefusedWhileAnEarlierFaultIsOpen() throws Exception {
        StateFolder state = new StateFolder(folder.resolve("state folder"));
        try (Ledger ledger = Ledger.open(state.ledger())) {
            ledger.intend(new Ledger.Intent(
                    "drill/now", 1, "lab", "boot:1:2", "n1", "kill", "m1", "heal it", "is it clean", null, null));
        }
        refused(List.of("run", "etcd-leader-kill"), 4, "kill of m1 on lab", "muster heal");
    }

    private Path write(String drill) throws Exception {
        return Files.writeString(Files.createTempDirectory(folder, "of a test").resolve("my-drill.yaml"), drill);
    }

    /** A run without operations, as an interrupted observation leaves it. */
    private RunFolder recorded() throws Exception {
        RunFolder run = new StateFolder(folder.resolve("state folder")).begin("observe/2026-11-21T02-03-04Z");
        Timers timers = new Timers(Duration.ofMillis(100), Duration.ofSeconds(1));
        List<Member> members = List.of(new Member("m1", "n1", java.net.URI.create("http://198.18.1.1:2379")));
        RunFacts facts = new RunFacts(
                "observe/2026-11-21T02-03-04Z",
                "observe",
                "Observation without a fault",
                "lab",
                "etcd",
                "3.5.16",
                "test",
                Instant.EPOCH,
                members,
                timers,
                new Prediction.NoGap(),
                "nothing is broken",
                List.of(),
                null);
        List<Event> events = List.of(
                new Event.RunStarted(facts),
                new Event.StepStarted("1", "steady", "1 s"),
                new Event.StepEnded("1", "0 writes, 0 reads, 0 failed"),
                new Event.RunEnded());
        try (ChecksummedLog journal = ChecksummedLog.open(run.journal())) {
            for (int i = 0; i < events.size(); i++) {
                journal.append(Json.write(new JournalEntry(i, i * 1_000_000L, Instant.EPOCH, events.get(i))));
            }
        }
        return run;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "cnpg-switchover",
                "k3s-api-outage",
                "k3s-api-register",
                "k3s-controller-failover",
                "k3s-lease-failover",
                "k3s-node-loss",
                "k3s-node-partition",
                "k3s-quorum-loss",
                "k3s-quorum-loss-permanent",
                "k3s-snapshot-restore",
                "k3s-server-kill",
                "k3s-server-reboot",
                "patroni-switchover"
            })
    void k3sDrill_isRefusedWithoutACluster(String drill) throws Exception {
        for (String command : List.of("run", "plan")) {
            Typed output = muster(List.of(command, drill));
            assertThat(output.exit()).isEqualTo(3);
            assertThat(output.err())
                    .contains(drill + " needs a K3s cluster")
                    .contains("muster %s %s --site NAME".formatted(command, drill));
        }
    }

    @Test
    void stateFolderThatOtherUsersNeed_isRefused() throws Exception {
        Path shared = Files.createDirectory(folder.resolve("shared"));
        Files.setAttribute(shared, "unix:mode", 01777);
        Typed output = muster(shared, List.of("status"));
        assertThat(output.exit()).isEqualTo(3);
        assertThat(output.err())
                .contains("and seem to need it", "MUSTER_STATE_HOME")
                .doesNotContain("\tat ", "Exception");
    }
}
