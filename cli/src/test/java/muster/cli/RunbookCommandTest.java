package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import muster.catalog.DrillFolder;
import muster.catalog.SourcedDrill;
import muster.engine.drill.Drill;
import muster.engine.error.Exit;
import muster.pages.markup.MarkedText;
import muster.pages.runbook.IncidentDrills;
import muster.pages.runbook.RunbookCheck;
import muster.pages.runbook.RunbookFile;
import muster.pages.runbook.RunbookFolder;
import muster.pages.runbook.SiteKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The committed runbook pages, and the commands that write and check them. */
class RunbookCommandTest {

    private static final RunbookFolder COMMITTED = new RunbookFolder(Path.of("..", "runbooks"));

    private static final List<Drill> DRILLS = new DrillFolder(Path.of("..", "drills", "catalog"))
            .list().drills().stream().map(SourcedDrill::drill).toList();

    @TempDir
    private Path folder;

    private Typed muster(String... arguments) throws Exception {
        return Typed.muster(folder.resolve("state"), Map.of(), arguments);
    }

    @Test
    void committedPages_areWhatTheDrillsGive() throws Exception {
        assertThat(DRILLS).hasSizeGreaterThan(30);
        Map<String, String> expected = new HashMap<>();
        DRILLS.forEach(drill -> expected.put(drill.name(), RunbookFile.pointer(drill, SiteKind.defaultFor(drill))));
        for (IncidentDrills incident : IncidentDrills.of(DRILLS)) {
            expected.put(incident.name(), COMMITTED.text(incident, SiteKind.defaultFor(incident.first())));
        }
        for (Map.Entry<String, String> fresh : expected.entrySet()) {
            assertThat(COMMITTED.page(fresh.getKey()))
                    .as("type: muster runbook --out runbooks")
                    .exists();
            String page = Files.readString(COMMITTED.page(fresh.getKey()));
            assertThat(page)
                    .as("%s; type: muster runbook --out runbooks", fresh.getKey())
                    .isEqualTo(MarkedText.NOTES.keep(page, fresh.getValue()));
            assertThat(new RunbookCheck(_ -> Optional.of(fresh.getValue()), LocalDate.EPOCH).problems(page))
                    .as(fresh.getKey())
                    .isEmpty();
            assertThat(page).doesNotContainPattern("198\\.18\\.|\\$LAB|\\b([mnp]|db)[1-5]\\b");
            assertThat(Pattern.compile("]\\(([a-z0-9-]+)\\.md\\)").matcher(page).results())
                    .as("each link of %s leads to a whole page", fresh.getKey())
                    .allMatch(link -> expected.getOrDefault(link.group(1), "").contains("\n## Decide\n"));
            if (!RunbookFile.isPointer(page)) {
                assertThat(page.lines().filter(line -> line.startsWith("## "))).startsWith("## Decide");
            }
        }
        String index = Files.readString(COMMITTED.path().resolve("README.md"));
        assertThat(index)
                .isEqualTo(RunbookFolder.withIndex(index, DRILLS))
                .contains("[etcd member down](etcd-member-down.md)", "[PostgreSQL failover](postgres-failover.md)");
    }

    @Test
    void drillsOfOneIncident_shareAPageAndKeepTheirFilesWithTheirNotes() throws Exception {
        String shared = muster("runbook", "etcd-member-down").out();
        assertThat(shared).contains("# etcd member down\n", "### The etcd leader dies", "### An etcd follower dies");
        assertThat(muster("runbook", "etcd-leader-kill").out()).isEqualTo(shared);

        Path old = Files.writeString(folder.resolve("etcd-leader-kill.md"), """
                <!-- runbook: drill=etcd-leader-kill site=k3s source=cc388113279e -->
                # The etcd leader dies

                <!-- notes: decide -->
                The spare disk is in the cellar.
                <!-- end of notes -->
                """);
        assertThat(muster("runbook", "check", old.toString()).out())
                .contains("next: muster runbook etcd-leader-kill --for k3s --out " + folder);
        assertThat(muster("runbook", "etcd-leader-kill", "--for", "k3s", "--out", folder.toString())
                        .exit())
                .isZero();
        assertThat(old).content().contains("(etcd-member-down.md)", "The spare disk is in the cellar.");
        assertThat(folder.resolve("etcd-member-down.md")).hasContent(shared);
        assertThat(muster("runbook", "check", old.toString()).exit()).isZero();
    }

    @Test
    void block_isMarkedAsChangingOnlyIfItChangesTheCluster() throws Exception {
        assertThat(muster("runbook", "etcd-member-replace").out().lines().filter(line -> line.matches("# .*; on .*")))
                .startsWith(
                        "# writes a file; on $SURVIVOR",
                        "# changes the cluster; on $MEMBER",
                        "# changes the cluster; on $SURVIVOR",
                        "# changes the cluster; on $MEMBER",
                        "# only reads; on $SURVIVOR");
    }

    @Test
    void pagesOfEverySite_haveNoUnknownCommand() {
        for (Drill drill : DRILLS) {
            for (SiteKind kind : SiteKind.of(drill)) {
                String page = RunbookFile.of(drill, kind, muster.pages.runbook.RunbookRecording.NONE);
                assertThat(new RunbookCheck(_ -> Optional.of(page), LocalDate.EPOCH).problems(page))
                        .as("%s for %s", drill.name(), kind)
                        .isEmpty();
            }
        }
    }

    @Test
    void page_isPrintedForAKindOfSite() throws Exception {
        assertThat(muster("runbook", "postgres-failover").out()).contains("pg_lsclusters");
        assertThat(muster("runbook", "postgres-failover", "--for", "k3s").out()).contains("kubectl exec");
        assertThat(muster("runbook", "etcd-leader-kill", "--site", "lab").out()).contains("$LAB/$HERE/log");
        Typed refused = muster("runbook", "k3s-server-kill", "--for", "hosts");
        assertThat(refused.exit()).isEqualTo(Exit.USAGE);
        assertThat(refused.err()).contains("needs K3s", "muster runbook k3s-server-kill");
        assertThat(muster("runbook").exit()).isEqualTo(Exit.USAGE);
    }

    @Test
    void writtenPages_areCheckedWithTheirLines() throws Exception {
        assertThat(muster("runbook", "--out", folder.toString()).exit()).isZero();
        Path page = folder.resolve("etcd-quorum-loss.md");
        String good = Files.readString(page);
        Files.writeString(page, good.replaceFirst("etcdctl endpoint status", "etcdctl endpoint statsu"));
        int line = good.substring(0, good.indexOf("etcdctl endpoint status")).split("\n", -1).length;

        Typed found = muster("runbook", "check", page.toString());
        assertThat(muster("runbook", "check", folder.toString())).isEqualTo(found);
        assertThat(found.exit()).isEqualTo(1);
        assertThat(found.out())
                .contains(
                        "%s:%d: unknown command \"etcdctl endpoint statsu\"".formatted(page, line),
                        "next: muster runbook etcd-quorum-loss --for k3s --out " + folder);
        assertThat(muster("runbook", "check", page.toString(), "-o", "json").out())
                .contains("\"unknown-command\"");

        assertThat(muster("runbook", "etcd-quorum-loss", "--out", folder.toString())
                        .exit())
                .isZero();
        assertThat(page).hasContent(good);
        assertThat(muster("runbook", "check", folder.resolve("README.md").toString(), page.toString())
                        .exit())
                .isZero();
    }

    @Test
    void folderWithoutPages_isNotReportedAsGood(@TempDir Path empty) throws Exception {
        assertThat(muster("runbook", "check", empty.toString()).exit()).isEqualTo(64);
    }
}
