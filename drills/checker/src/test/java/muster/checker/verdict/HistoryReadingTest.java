package muster.checker.verdict;

import static muster.checker.verdict.Histories.check;
import static muster.checker.verdict.Histories.edn;
import static muster.checker.verdict.Histories.sequential;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import muster.checker.history.EventCounts;
import muster.checker.history.HistoryException;
import muster.checker.history.HistoryProblem;
import muster.checker.model.ModelOptions;
import org.junit.jupiter.api.Test;

/** The formats as programs and people write them, and what is wrong with them. */
class HistoryReadingTest {
    private static final String STALE = sequential("write 1", "write 2", "read 1");
    private static final String JSON = STALE.replaceAll(":(process|type|f|value) ", "\"$1\":")
            .replaceAll("::(\\w+)", ":\"$1\"")
            .replace("nil", "null");
    private static final String TEXT = STALE.replaceAll("\\{:process |}", "").replaceAll(", :\\w+ ", "\t");

    private static void assertStale(HistoryVerdict verdict, String format) {
        assertThat(verdict.format()).isEqualTo(format);
        assertThat(verdict.violation()).isEqualTo("stale");
        assertThat(verdict.witness()).extracting(ShownOperation::places).containsExactly("1-2", "3-4", "5-6");
    }

    private static void assertRefused(String text, HistoryProblem problem, int line) {
        assertThatThrownBy(() -> check(text)).isInstanceOfSatisfying(HistoryException.class, e -> {
            assertThat(e.problem()).as(e.getMessage()).isEqualTo(problem);
            assertThat(e.line()).isEqualTo(line);
        });
    }

    @Test
    void everyFormat_isRecognized() {
        assertStale(check(STALE), "jepsen-edn");
        assertStale(check("(" + STALE + ") ; the end"), "jepsen-edn");
        assertStale(check(STALE.replace("{", "#jepsen.history.Op{:index 7, ")), "jepsen-edn");
        assertStale(check(JSON), "jepsen-json");
        assertStale(check("[" + JSON.strip().replace("\n", ",\n").replace(":2}", ":2.0}") + "]"), "jepsen-json");
        assertStale(check(TEXT), "jepsen-text");
        assertStale(check(TEXT.replaceAll(":\\w+", "\u001B[32m$0\u001B[0m")), "jepsen-text");
        assertStale(
                check(TEXT.replaceAll(
                        "(?m)^0", "2024-01-02 03:04:05,678{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0")),
                "jepsen-text");
        assertStale(check(TEXT.replaceAll("(?m)^0", "INFO  jepsen.util - 0").replace("\t", "   ")), "porcupine");
    }

    @Test
    void encodingsAndLineEnds_changeNothing() throws IOException {
        for (String text : List.of(STALE, JSON, TEXT)) {
            HistoryVerdict clean = check(text);
            for (Charset charset :
                    List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
                for (String saved :
                        List.of("\uFEFF" + text, text.replace("\n", "\r\n"), text.replace("\n", "\r"), text.strip())) {
                    assertThat(check(saved.getBytes(charset), ModelOptions.RECOGNIZED))
                            .isEqualTo(clean);
                }
            }
            ByteArrayOutputStream zipped = new ByteArrayOutputStream();
            try (GZIPOutputStream out = new GZIPOutputStream(zipped)) {
                out.write(text.getBytes(StandardCharsets.UTF_8));
            }
            assertThat(check(zipped.toByteArray(), ModelOptions.RECOGNIZED)).isEqualTo(clean);
        }
    }

    @Test
    void latin1Values_stayDifferent() {
        byte[] bytes = sequential("write \"é\"", "read \"è\"").getBytes(StandardCharsets.ISO_8859_1);
        assertThat(check(bytes, ModelOptions.RECOGNIZED).sentence()).contains("saw \"è\"");
    }

    @Test
    void whatClojurePrints_isSkipped() {
        String nemesis = """
                {:process :nemesis, :type :info, :f :start, :value [:isolated {"n1" #{"n2" "n3"}}], :at #inst "2024-01-01",
                 :error #object[java.net.Socket 0x1f "a \\"b\\"
                 c"], :chars [\\a \\} \\newline], :odd [##Inf 1/2 1.5M 7N #'a/b #"x" #_ gone #:a{:b 1}]}
                """;
        assertThat(check(nemesis + sequential("write 1") + nemesis).operations())
                .isEqualTo(1);
    }

    @Test
    void failedCas_sawAnotherValueOnlyInPorcupinesLogs() {
        String text = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :cas [1 2]\n0 :fail :cas [1 2]\n";
        String log = text.replaceAll("(?m)^0", "INFO  jepsen.util - 0");
        assertThat(check(text).violation()).isNull();
        assertThat(check(log).witness()).extracting(ShownOperation::outcome).containsExactly("ok", "mismatch");
        assertThat(check(log.stripTrailing() + "\t:no-leader").violation()).isNull();
    }

    @Test
    void infoAndMissingCompletion_areUnknown() {
        String later = edn("1 invoke read nil", "1 ok read 1");
        assertThat(check(edn("0 invoke write 1", "0 info write :timed-out") + later)
                        .verdict())
                .isEqualTo(VerdictKind.HOLDS);
        assertThat(check(edn("0 invoke write 1") + later).unknown()).isEqualTo(1);
        assertThat(check(edn("0 invoke write 1", "0 fail write 1") + later).violation())
                .isEqualTo("refused-write");
    }

    @Test
    void badInput_isRefusedWithItsLine() {
        String good = sequential("write 1");
        assertRefused("; nothing\n[]", HistoryProblem.NO_OPERATIONS, 0);
        assertRefused("a,b\n1,2\n", HistoryProblem.UNKNOWN_FORMAT, 1);
        assertRefused(good + "{:process 0, :type :inv", HistoryProblem.NOT_CLOSED, 3);
        assertRefused(good + "{:process 0, :type :invoke\n" + good, HistoryProblem.NOT_CLOSED, 3);
        assertRefused("[" + good, HistoryProblem.NOT_CLOSED, 1);
        assertRefused(good + "oops", HistoryProblem.STRAY_TEXT, 3);
        assertRefused(TEXT + "0\t:ok\n", HistoryProblem.SYNTAX, 7);
        assertRefused(good + edn("0 invoke write " + "[".repeat(100_000)), HistoryProblem.TOO_DEEP, 3);
        assertRefused(good + edn("0 invoke write " + "#_".repeat(100_000)), HistoryProblem.TOO_DEEP, 3);
        assertRefused(good + edn("0 invoke write " + "x".repeat(17 << 20)), HistoryProblem.TOO_LONG, 3);
        assertRefused(good + "{:process 0, :f :read}", HistoryProblem.FIELD_MISSING, 3);
        assertRefused(good + edn("0 invoke write 1, :value 2"), HistoryProblem.FIELD_REPEATED, 3);
        assertRefused(good + edn("0 done write 1"), HistoryProblem.UNKNOWN_TYPE, 3);
        assertRefused(edn("0 invoke write 1", "0 invoke write 2"), HistoryProblem.STILL_OPEN, 2);
        assertRefused(good + edn("0 ok write 1"), HistoryProblem.NOT_INVOKED, 3);
        assertRefused(edn("0 invoke write 1", "0 ok read 1"), HistoryProblem.OTHER_FUNCTION, 2);
        assertRefused(edn("0 invoke cas [1 2]", "0 ok cas [1 3]"), HistoryProblem.OTHER_ARGUMENT, 2);
        assertRefused(good + sequential("rotate 1"), HistoryProblem.UNKNOWN_FUNCTION, 3);
        assertRefused(good + sequential("acquire nil"), HistoryProblem.FUNCTION_NOT_IN_MODEL, 3);
        assertRefused(good + sequential("cas 1"), HistoryProblem.WRONG_VALUE, 3);
        assertRefused(sequential("add 1", "read 1", "read [1]"), HistoryProblem.WRONG_VALUE, 6);
    }

    @Test
    void absentValue_isNotNil() {
        assertRefused(JSON.replace("value", "val"), HistoryProblem.FIELD_MISNAMED, 1);
        assertThatThrownBy(() -> check(JSON.replace("value", "val")))
                .hasMessageContaining("no \"value\", but has \"val\"");
        assertRefused(STALE.replace(":read, :value 1", ":read"), HistoryProblem.FIELD_MISSING, 6);
        assertRefused(STALE.replace(", :value 2", ""), HistoryProblem.FIELD_MISSING, 3);
        assertRefused(TEXT.replace("\t2", ""), HistoryProblem.FIELD_MISSING, 3);
        assertStale(check(STALE.replace(", :value nil", "")), "jepsen-edn");
        assertStale(check(STALE.replaceFirst(", :value 2", "")), "jepsen-edn");
    }

    @Test
    void key_isOnEveryOperationOrOnNone() {
        String keyed = STALE.replace("}", ", :key 1}");
        assertRefused(keyed + sequential("read 2"), HistoryProblem.KEY_MISSING, 7);
        assertRefused(keyed.replace(":key", ":k"), HistoryProblem.FIELD_MISNAMED, 1);
        assertThat(check(keyed.replace(":key", ":shard")).notes())
                .singleElement()
                .asString()
                .contains(":shard");
        assertRefused(edn("0 invoke read [1 nil]", "1 invoke write 2"), HistoryProblem.WRONG_VALUE, 2);
    }

    @Test
    void clientWithAName_isAClient() {
        for (String named : List.of(
                STALE.replace(":process 0", ":process \"ann\""),
                STALE.replace(":process 0", ":process :ann"),
                JSON.replace("\"process\":0", "\"process\":\"ann\""),
                TEXT.replaceAll("(?m)^0", ":ann"),
                TEXT.replaceAll("(?m)^0", "INFO [worker] jepsen.util: c1"))) {
            assertThat(check(named).violation()).as(named).isEqualTo("stale");
            assertRefused(named.replace("read", "fetch"), HistoryProblem.UNKNOWN_FUNCTION, 5);
        }
        assertRefused(edn(":ann invoke write 1", ":ann info fetch 1"), HistoryProblem.UNKNOWN_FUNCTION, 2);
    }

    @Test
    void everyLine_isCounted() {
        String nemesis = edn(":nemesis invoke start nil", ":chaos info kill [:n1]");
        assertThat(check("; Monday\n" + nemesis + "\n" + STALE).events()).isEqualTo(new EventCounts(6, 2, 0, 1));
        String log = "INFO [main] jepsen.core: Running\n" + TEXT.replaceAll("(?m)^0", "INFO [w] jepsen.util: 0")
                + "INFO [n] jepsen.util: :nemesis\t:info\t:start\t#<Object\n"
                + "INFO [main] jepsen.core: {:op {:process 0, :type :ok, :f :read}\n :type :ok :f :read}\n";
        assertThat(check(log).events()).isEqualTo(new EventCounts(6, 1, 0, 3));
        assertThatThrownBy(() -> check(nemesis + STALE + sequential("fetch 1")))
                .hasMessageEndingWith("(events: 6 of clients, 2 of the nemesis, 2 refused)");
    }

    @Test
    void logLineThatLooksLikeAnEvent_isRefused() {
        String log = TEXT.replaceAll("(?m)^0", "12:00{GMT} INFO [w] jepsen.util: 0");
        for (String line : List.of(
                "12:00{GMT} INFO [w] my.client: 1\t:invoke\t:transfer\t{:from 0}",
                "12:00{GMT} INFO [w] jepsen.util: 1\t:ok",
                "12:00{GMT} INFO [w] jepsen.util: 1\t:inv",
                "12:00{GMT} INFO [w] jepsen.util: 1 ok read 1",
                "12:00{GMT} INFO [w] jepsen.util: {:process 1, :type :ok, :f :read, :value 1}",
                "1 :ok read 1")) {
            assertRefused(log + line, HistoryProblem.SYNTAX, 7);
        }
    }

    @Test
    void eventsThatShareALine_areNamedByNumber() {
        String line = (edn(":nemesis info start nil") + STALE).replace("\n", " ");
        HistoryVerdict verdict = check(line);
        assertThat(verdict.sentence())
                .contains("(event 6) is stale", "before event 6")
                .doesNotContain("line");
        assertThat(verdict.witness()).extracting(ShownOperation::places).containsExactly("2-3", "4-5", "6-7");
        assertThatThrownBy(() -> check(line + edn("0 ok read 1"))).hasMessageStartingWith("event 8: ");
        assertThatThrownBy(() -> check(line + edn("0 invoke cas 1"))).hasMessageStartingWith("event 8: ");
    }

    @Test
    void pastedSpacesAndJoinedFiles_changeNothing() {
        for (String text : List.of(STALE, JSON, TEXT)) {
            String spaced = text.replace("\":", "\": ").replace('\t', ' ');
            for (String saved : List.of(
                    spaced.replace(' ', '\u00A0'), spaced.replace(' ', '\u202F'), text.replace("\n", "\n\uFEFF"))) {
                assertThat(check(saved)).as(saved).isEqualTo(check(text));
            }
            byte[] latin1 = spaced.replace(' ', '\u00A0').getBytes(StandardCharsets.ISO_8859_1);
            assertThat(check(latin1, ModelOptions.RECOGNIZED)).isEqualTo(check(text));
        }
        assertThat(check(STALE.repeat(2000).replace(' ', '\u2003')).operations())
                .isEqualTo(6000);
        assertThat(check(sequential("write \"a b\"", "read \"a\u00A0b\"")).verdict())
                .isEqualTo(VerdictKind.BROKEN);
        assertThat(check(sequential("write :voilà", "read :voilá")).sentence()).contains("saw :voilá");
    }

    @Test
    void title_isNamedAsTheCause() {
        for (String text : List.of(STALE, JSON, TEXT)) {
            assertThatThrownBy(() -> check("Test of Monday\n" + text)).hasMessageContaining("\"Test of Monday\"");
        }
    }

    @Test
    void mutatedHistory_getsAVerdictOrAnErrorWithItsLine() {
        for (String text : List.of(
                STALE,
                JSON,
                TEXT,
                sequential("add 1", "add 2", "read #{1 2}", "read [2 1]"),
                sequential("add 1", "add 2", "read 3", "read 3"),
                sequential("append \"a\"", "read \"a\"", "cas [\"a\" \"b\"]"),
                sequential("txn [[:write :x 1] [:read :x 1]]", "txn [[:read :x 1]]"),
                edn("0 invoke read [1 nil]", "0 ok read [1 nil]", "0 invoke cas [1 [nil 2]]", "0 ok cas [1 [nil 2]]"),
                sequential("read {0 5, 1 5}", "transfer {:from 0, :to 1, :amount 2}", "read {0 3, 1 7}"))) {
            HistoryMutations.check(text.getBytes(StandardCharsets.UTF_8), Integer.getInteger("muster.mutations", 500));
        }
    }
}
