package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import muster.engine.call.LogPosition;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.error.Exit;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.StateFolder;
import muster.engine.history.HistoryLog;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckCommandTest {
    private static final String WRITES = """
            {:process 0, :type :invoke, :f :write, :value "<script>"}
            {:process 0, :type :ok, :f :write, :value "<script>"}
            {:process 1, :type :invoke, :f :write, :value "\\u001b[2J and a value that is longer than the room in its line"}
            {:process 1, :type :ok, :f :write}
            """;
    private static final String HOLDS = """
            {:process 3, :type :invoke, :f :write, :value 1}
            {:process 3, :type :ok, :f :write, :value 1}
            {:process 3, :type :invoke, :f :read}
            {:process 3, :type :ok, :f :read, :value 1}
            """;
    private static final String STALE = WRITES + """
            {:process 2, :type :invoke, :f :read, :value nil}
            {:process 2, :type :ok, :f :read, :value "<script>"}
            """;

    @TempDir
    private Path folder;

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private Typed check(String... arguments) throws Exception {
        return Typed.muster(
                folder,
                Map.of(),
                Stream.concat(Stream.of("check"), Stream.of(arguments)).toArray(String[]::new));
    }

    private static JsonNode json(Typed typed) throws IOException {
        return new ObjectMapper().readTree(typed.out());
    }

    @Test
    void violation_isASentenceWithItsLinesIn80Columns() throws Exception {
        Typed typed = check(file("stale.edn", STALE));
        assertThat(typed.exit()).isEqualTo(1);
        assertThat(typed.out())
                .contains("stale.edn: BROKEN", "(line 5) is stale", "Format jepsen-edn, model register, initial nil")
                .containsPattern("5-6 +2 +ok +read")
                .doesNotContain("\u001b");
        assertThat(typed.out().lines().skip(1))
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
        assertThat(typed.err()).contains("--html check.html");
    }

    @Test
    void transactions_areJudgedAtALevelToldAndDrawn() throws Exception {
        String skew = file("skew.txt", """
   0 :invoke :txn [[:r "<b>" nil] [:append 1 1]]
   1 :invoke :txn [[:r 1 nil] [:append "<b>" 1]]
   0 :ok :txn [[:r "<b>" []] [:append 1 1]]
   1 :ok :txn [[:r 1 []] [:append "<b>" 1]]
   """);
        Path page = folder.resolve("skew.html");
        Typed typed = check(skew, "--html", page.toString());
        assertThat(typed.exit()).isEqualTo(1);
        assertThat(typed.out())
                .contains("G2-item", "T1 comes before T2", "Rules out: serializable, strict-serializable.");
        assertThat(page).content().contains("rw: missed T1 on key 1").doesNotContain("<b>");
        JsonNode allowed = json(check(skew, "--consistency", "snapshot-isolation", "-o", "json"));
        assertThat(allowed.path("verdict").asText()).isEqualTo("holds");
        assertThat(allowed.at("/files/0/isolation/anomalies/0/cycle").findValuesAsText("dependency"))
                .containsExactly("rw", "rw");
        assertThat(check(skew, "--consistency", "eventual").exit()).isEqualTo(Exit.USAGE);
    }

    @Test
    void json_hasTheWitnessAsData() throws Exception {
        JsonNode report = json(check(file("stale.edn", STALE), "-o", "json"));
        assertThat(report.path("verdict").asText()).isEqualTo("broken");
        assertThat(report.at("/files/0/model").asText()).isEqualTo("register");
        assertThat(report.at("/files/0/witness").findValuesAsText("id")).containsExactly("0", "1", "2");
        assertThat(report.at("/files/0/witness").findValuesAsText("line")).containsExactly("1", "3", "5");
    }

    @Test
    void severalFiles_areAllCheckedAndTheWorstSetsTheExitCode() throws Exception {
        String holds = file("holds.edn", HOLDS);
        String stale = file("stale.edn", STALE);
        String torn = file("torn.edn", HOLDS + "{:process");
        assertThat(check(holds, holds).exit()).isZero();
        assertThat(check(stale, holds).exit()).isEqualTo(1);
        Typed typed = check(torn, stale, holds);
        assertThat(typed.exit()).isEqualTo(Exit.USAGE);
        assertThat(typed.err()).contains("torn.edn:5:");
        assertThat(typed.out()).contains("3 files: 1 hold, 1 broken, 0 undecided, 1 not checked.");
        assertThat(json(check(torn, holds, "-o", "json")).at("/errors/0/code").asText())
                .isEqualTo("history-invalid");
    }

    @Test
    void undecided_saysHowFarItCameAndSuggestsMoreTime() throws Exception {
        String history = IntStream.rangeClosed(1, 60)
                        .mapToObj(process -> "%d :invoke :add %d\n".formatted(process, 2 * process))
                        .collect(Collectors.joining())
                + "0 :invoke :read nil\n0 :ok :read 1001\n";
        Typed typed = check(file("history.txt", history), "--timeout", "1ms");
        assertThat(typed.exit()).isEqualTo(Exit.UNDECIDED);
        assertThat(typed.out()).contains("undecided", "It ordered 0 of 1 operation");
        assertThat(typed.err()).contains("--timeout 30s");
    }

    @Test
    void noEvidence_exitsWith2() throws Exception {
        Typed typed = check(file("writes.edn", WRITES));
        assertThat(typed.exit()).isEqualTo(Exit.UNDECIDED);
        assertThat(typed.out()).contains("writes.edn: undecided");
        assertThat(typed.err()).doesNotContain("--timeout", "-Xmx");
    }

    @Test
    void events_areCountedOnScreenInJsonAndOnThePage() throws Exception {
        String history = file("holds.edn", "; a comment\n{:process :nemesis, :type :info, :f :start}\n" + HOLDS);
        String counts = "4 of clients, 1 of the nemesis, 0 refused; other lines: 1";
        Path page = folder.resolve("check.html");
        assertThat(check(history, "--html", page.toString()).out()).contains(counts);
        assertThat(page).content().contains(counts);
        assertThat(json(check(history, "-o", "json")).at("/files/0/events"))
                .hasToString("{\"clients\":4,\"nemesis\":1,\"refused\":0,\"other\":1}");
    }

    @Test
    void runWithoutTheLineThatSentACall_isRefused() throws Exception {
        Path history = folder.resolve("history.jsonl");
        try (HistoryLog log = HistoryLog.create(history)) {
            call(log, 0, Operation.Kind.WRITE, "a", acked("a"));
            call(log, 1, Operation.Kind.READ, null, acked("b"));
        }
        Files.write(
                history,
                Files.readAllLines(history).stream()
                        .filter(line -> !line.startsWith("{\"send\":1"))
                        .toList());
        Typed typed = check(history.toString());
        assertThat(typed.exit()).isEqualTo(Exit.USAGE);
        assertThat(typed.err()).contains("history.jsonl:3:");
    }

    @Test
    void badInput_exitsWith64AndItsCode() throws Exception {
        String holds = file("holds.edn", HOLDS);
        Map<List<String>, String> codes = Map.of(
                List.of(holds, "--consistency", "serializable"),
                "history-invalid",
                List.of(holds, "--model", "rw-register"),
                "history-invalid",
                List.of(holds, "--model", "stack"),
                "unknown-choice",
                List.of(holds, "--model", "mutex"),
                "history-invalid",
                List.of(holds, "--format", "jepsen-json"),
                "history-invalid",
                List.of(holds, "--format", "muster"),
                "history-invalid",
                List.of(holds, "--timeout", "soon"),
                "invalid-duration",
                List.of(holds, "--html", holds),
                "page-replaces-history",
                List.of(folder.resolve("none").toString()),
                "history-not-found",
                List.of(folder.toString()),
                "folder-without-history");
        for (Map.Entry<List<String>, String> each : codes.entrySet()) {
            Typed typed = check(Stream.concat(each.getKey().stream(), Stream.of("-o", "json"))
                    .toArray(String[]::new));
            assertThat(typed.exit()).as("%s", each).isEqualTo(Exit.USAGE);
            assertThat(json(typed).path("code").asText()).as("%s", each).isEqualTo(each.getValue());
        }
        assertThat(Path.of(holds)).hasContent(HOLDS);
    }

    @Test
    void page_marksTheWitnessAndKeepsValuesAsText() throws Exception {
        Path page = folder.resolve("check.html");
        String nemesis = file("nemesis.edn", "{:process :nemesis, :type :info, :f :start}");
        assertThat(check(file("stale.edn", STALE), nemesis, "--html", page.toString())
                        .exit())
                .isEqualTo(1);
        var document = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(page.toFile());
        assertThat(document.getElementsByTagName("script").getLength()).isZero();
        assertThat(document.getElementsByTagName("svg").item(0).getTextContent())
                .contains("read \"<script>\"", "process 2");
        assertThat(Files.readString(page).split("is-ok witness", -1)).hasSize(4);
    }

    @Test
    void run_isFoundByItsNameAndJudgedWithLateResponsesButWithoutLocalReads() throws Exception {
        RunFolder run = new StateFolder(folder).begin("etcd-leader-kill/1");
        Files.createFile(run.journal());
        try (HistoryLog log = HistoryLog.create(run.history())) {
            call(log, 0, Operation.Kind.WRITE, "a", acked("a"));
            call(log, 1, Operation.Kind.WRITE, "b", new Outcome.Unknown("no answer"));
            log.late(1, new Operation.Late(19, acked("b")));
            call(log, 2, Operation.Kind.LOCAL_READ, null, acked("a"));
            call(log, 3, Operation.Kind.COMPARE_AND_SET, "c", acked("a"));
        }
        JsonNode file = json(check("etcd-leader-kill", "-o", "json")).at("/files/0");
        assertThat(file.path("format").asText()).isEqualTo("muster");
        assertThat(file.path("witness").findValuesAsText("line")).containsExactly("1", "3", "8");
        assertThat(file.path("witness").findValuesAsText("endLine")).containsExactly("2", "5", "9");
        assertThat(file.at("/events/clients").asInt()).isEqualTo(6);
        assertThat(file.at("/events/other").asInt()).isEqualTo(3);
    }

    @Test
    void bankOfRun_startsEmpty() throws Exception {
        Path history = folder.resolve("history.jsonl");
        try (HistoryLog log = HistoryLog.create(history)) {
            call(log, 0, Operation.Kind.TRANSFER, "a0>a1:5", acked("a0>a1:5"));
            call(log, 1, Operation.Kind.SNAPSHOT, null, acked("a0=-5 a1=5"));
            call(log, 2, Operation.Kind.SNAPSHOT, null, acked(null));
        }
        JsonNode file = json(check(history.toString(), "-o", "json")).at("/files/0");
        assertThat(file.path("model").asText()).isEqualTo("bank");
        assertThat(file.path("witness").findValuesAsText("line")).containsExactly("3", "5");
    }

    private static Outcome acked(@Nullable String value) {
        return new Outcome.Acked(value, new LogPosition("m1", 1, 1));
    }

    private static void call(HistoryLog log, int id, Operation.Kind kind, @Nullable String argument, Outcome outcome)
            throws IOException {
        long sent = 10L * id;
        Operation op = new Operation(id, id, id, kind, "k", argument, null, "m1", sent, sent, sent + 5, outcome, null);
        log.sending(op);
        log.done(op);
    }
}
