package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.catalog.DrillFolder;
import muster.catalog.SourcedDrill;
import muster.engine.drill.Drill;
import muster.engine.error.Exit;
import muster.pages.markup.MarkedText;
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
        for (Drill drill : DRILLS) {
            assertThat(COMMITTED.page(drill.name()))
                    .as("type: muster runbook --out runbooks")
                    .exists();
            String page = Files.readString(COMMITTED.page(drill.name()));
            SiteKind kind = SiteKind.defaultFor(drill);
            String fresh = RunbookFile.of(drill, kind, COMMITTED.recording(drill.name(), kind));
            assertThat(page)
                    .as("%s; type: muster runbook --out runbooks", drill.name())
                    .isEqualTo(MarkedText.NOTES.keep(page, fresh));
            assertThat(new RunbookCheck(_ -> Optional.of(fresh), LocalDate.EPOCH).problems(page))
                    .as(drill.name())
                    .isEmpty();
        }
        String index = Files.readString(COMMITTED.path().resolve("README.md"));
        assertThat(index).isEqualTo(RunbookFolder.withIndex(index, DRILLS)).contains("(etcd-leader-kill.md)");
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
        assertThat(muster("runbook", "etcd-leader-kill", "--site", "lab").out()).contains("$LAB/m1/log");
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
