package muster.pages.share;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.call.Operation;
import muster.engine.call.RecoveredWrite;
import muster.engine.drill.Drill;
import muster.engine.error.UserException;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.JournalEntry;
import muster.engine.evidence.RunCopy;
import muster.engine.evidence.RunFolder;
import muster.engine.history.HistoryLog;
import muster.engine.json.Json;
import muster.engine.member.StatusSample;
import muster.engine.report.SampleEvidence;
import muster.engine.storage.ChecksummedLog;
import muster.pages.error.PageError;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedReportTest {

    private static final Pattern NAME = Pattern.compile("\\b[mn][123]\\b|\\blab\\b");

    @TempDir
    private Path folder;

    private RunFolder sample = new RunFolder(Path.of("."));

    @BeforeEach
    void record() throws IOException {
        sample = new RunFolder(Files.createDirectory(folder.resolve("sample")));
        Evidence evidence = SampleEvidence.leaderKill();
        try (ChecksummedLog journal = ChecksummedLog.open(sample.journal());
                ChecksummedLog views = ChecksummedLog.open(sample.views());
                HistoryLog history = HistoryLog.create(sample.history())) {
            for (JournalEntry entry : evidence.journal()) {
                journal.add(Json.write(entry));
            }
            for (StatusSample statusSample : evidence.statusSamples()) {
                views.add(Json.write(statusSample));
            }
            for (Operation op : evidence.ops()) {
                history.sending(op);
                history.done(op);
            }
            for (RecoveredWrite found : evidence.found()) {
                history.found(found);
            }
        }
    }

    @Test
    void overlappingNames_areReplacedSeparately() throws IOException {
        String page = share(named(Map.of(
                "m1", "n1", "m2", "n10", "m3", "acme-db", "n1", "b", "n2", "b-b", "n3", "acme-db2", "lab", "acme")));
        assertThat(text(page))
                .doesNotContainIgnoringCase("acme")
                .doesNotContainPattern("\\b(n10?|b)\\b")
                .contains("site-1: m-1, m-2, m-3", "m-2 node-2", "m-3 node-3");
    }

    @Test
    void nameThatIsACommonWord_keepsTheReportReadable() throws IOException {
        String page = text(share(named(Map.of("m1", "write", "m2", "a", "m3", "leader", "n1", "node"))));
        assertThat(page)
                .contains("m-1, m-2, m-3", "every acknowledged write survived")
                .contains("The etcd leader dies", "Losing the leader stops writes for one election")
                .startsWith(figures(text(share(sample))));
    }

    @Test
    void placeholders_differFromTheClustersNames() throws IOException {
        assertThat(text(share(named(Map.of("n1", "node-2", "n2", "node-1", "n3", "node-3")))))
                .contains("m-1 node-4", "m-2 node-5", "m-3 node-6")
                .doesNotContainPattern("node-[123]\\b");
    }

    @Test
    void serverErrors_areAnonymized() throws IOException {
        String output =
                "FATAL: role \"alice\" at https://bob:pw@db.acme.example:5432/orders?x=1 from 10.1.2.3 or fe80::17,"
                        + " see /home/alice/acme/kube.conf and alice@10.1.2.3; 10.1.2.3 refuses connections";
        String page = text(share(changed(text -> text.contains("refuses connections") ? output : text)));
        assertThat(page)
                .doesNotContain("alice", "bob", "acme", "orders", "10.1.2.3", "fe80", "pw@", "kube.conf")
                .contains("role \"user-1\" at https://host-1:5432 from 192.0.2.", "user-1@192.0.2.", "see /path-");
    }

    @Test
    void customDrill_isAnonymizedToo() throws IOException {
        RunFolder run = named(Map.of("m1", "acme-db"));
        Drill drill = SampleEvidence.drill();
        String page = new SharedReport(
                        new SharedRun(run, drill, "title: Kill acme-db", false, Set.of()),
                        Files.createTempDirectory(folder, "scratch"))
                .page(Map.of("elections", IdentifierKind.HOST));
        assertThat(page).doesNotContain("acme-db").contains("title: Kill m-1");
    }

    @Test
    void remainingName_isRefused() throws IOException {
        RunFolder run = named(Map.of("n1", "192.0.2.2"));
        assertThatThrownBy(() -> share(run))
                .isInstanceOf(UserException.class)
                .satisfies(error(PageError.PAGE_CONTAINS_SECRET).with("secrets", "192.0.2.2"));
    }

    private String share(RunFolder run) throws IOException {
        Drill drill = SampleEvidence.drill();
        return new SharedReport(
                        new SharedRun(run, drill, "title: " + drill.title(), true, Set.of()),
                        Files.createTempDirectory(folder, "scratch"))
                .page(Map.of("/home/alice", IdentifierKind.PATH));
    }

    private RunFolder named(Map<String, String> names) throws IOException {
        return changed(text -> NAME.matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(names.getOrDefault(match.group(), match.group()))));
    }

    private RunFolder changed(UnaryOperator<String> change) throws IOException {
        return RunCopy.write(sample, Files.createTempDirectory(folder, "run"), change);
    }

    /** The computed part of the page. The journal's texts follow it. */
    private static String figures(String page) {
        return page.substring(0, page.indexOf("How it was measured"));
    }

    /** The visible text of a page. */
    private static String text(String page) {
        return page.replaceAll("(?s)<style>.*?</style>|<svg.*?</svg>", "")
                .replaceAll("<[^>]+>", " ")
                .replace("&quot;", "\"")
                .replaceAll("\\s+", " ");
    }
}
