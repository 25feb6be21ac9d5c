package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import muster.catalog.DrillFolder;
import muster.catalog.DrillReader;
import muster.catalog.DrillTopic;
import muster.engine.drill.Drill;
import muster.pages.decision.RunOptions;
import muster.pages.runbook.SiteKind;
import muster.sites.DrillGroup;
import muster.sites.SiteDrills;
import muster.study.progress.StudyPattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The list of drills and its filters. */
class DrillsCommandTest {

    @TempDir
    private Path state;

    @Test
    void drills_areListedByQuestion_withTheirMarks() throws Exception {
        List<String> lines = drills();

        assertThat(lines).allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(80));
        assertThat(String.join("\n", lines))
                .containsOnlyOnce("etcd-leader-kill ")
                .containsSubsequence(
                        DrillTopic.CRASH.question(),
                        "etcd-leader-kill *",
                        "k3s-server-kill +",
                        DrillTopic.MAINTENANCE.question(),
                        "patroni-switchover +",
                        DrillTopic.MISTAKES.question(),
                        "dynamo-cart  ",
                        DrillTopic.OWN_PROGRAM.question());
    }

    @Test
    void eachPatternOfThePlan_hasADrill() {
        assertThat(new DrillFolder(Path.of("../drills/catalog"), List.of())
                        .list().drills().stream().flatMap(each -> each.drill().teaches().stream()))
                .containsAll(StudyPattern.ids());
    }

    @Test
    void storeSiteAndWord_filterTheList() throws Exception {
        assertThat(names("--store", "postgres"))
                .contains("postgres-failover")
                .doesNotContain("etcd-leader-kill", "k3s-node-loss");
        assertThat(names("disk", "--store", "etcd")).containsExactly("etcd-disk-full");
        assertThat(names("--site", "lab"))
                .contains("etcd-leader-kill", "postgres-failover")
                .doesNotContain("patroni-switchover", "k3s-server-kill", "k3s-server-reboot", "k3s-node-loss");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"k3s-server-reboot", "k3s-node-loss", "k3s-server-kill", "patroni-switchover", "etcd-leader-kill"
            })
    void copyUnderAnotherName_needsTheSameSite(String name) throws Exception {
        Drill original = copy(name, name, text -> text);
        Drill copy = copy(name, "mine", text -> text);

        assertThat(copy.needs()).isEqualTo(original.needs());
        assertThat(DrillGroup.of(copy)).isEqualTo(DrillGroup.of(original));
        assertThat(SiteKind.of(copy)).isEqualTo(SiteKind.of(original));
        assertThat(RunOptions.all(copy).toString().replace("run mine", "run " + name))
                .isEqualTo(RunOptions.all(original).toString());
    }

    @Test
    void drillWithoutNeeds_needsK3sByItsName_butStillRunsInTheLab() throws Exception {
        Drill named = copy("etcd-leader-kill", "k3s-mine", text -> text);
        Drill declared = copy("etcd-leader-kill", "mine", text -> text + "needs: k3s\n");

        assertThat(List.of(named, declared)).map(DrillGroup::of).containsOnly(DrillGroup.k3s);
        assertThat(DrillGroup.of(copy("etcd-leader-kill", "k3s-mine", text -> text + "needs: any\n")))
                .isEqualTo(DrillGroup.etcd);
        assertThatNoException().isThrownBy(() -> SiteDrills.requireLab("run", named));
        assertThatThrownBy(() -> SiteDrills.requireLab("run", declared))
                .hasMessageContaining("mine needs a K3s cluster");
        assertThatThrownBy(() -> copy("node-kv", "mine", text -> text + "needs: k3s\n"))
                .hasMessageContaining("remove needs");
    }

    private Drill copy(String shipped, String name, UnaryOperator<String> change) throws IOException {
        String text = Files.readString(Path.of("../drills/catalog", shipped + ".yaml"));
        return DrillReader.ofText(name, change.apply(text)).drill();
    }

    @Test
    void patternsOfTheStudyPlan_filterTheList() throws Exception {
        assertThat(names("--teaches", "distributed-time"))
                .contains("postgres-clock-jump")
                .doesNotContain("etcd-leader-kill");
        assertThat(names("cap-and-pacelc"))
                .isEqualTo(names("--teaches", "cap-and-pacelc"))
                .contains("etcd-partition-halves");
        // The pattern is sharding, which no partition of the network teaches.
        assertThat(names("--teaches", "partitioning"))
                .contains("dynamo-quorums")
                .doesNotContain("etcd-partition-halves");

        Typed unknown = Typed.muster(state, Map.of(), "drills", "--teaches", "cap");
        assertThat(unknown.exit()).isEqualTo(64);
        assertThat(unknown.err()).contains("cap-and-pacelc");
    }

    @Test
    void noMatch_isReportedOnStandardError() throws Exception {
        Typed none = Typed.muster(state, Map.of(), "drills", "no-such-word");

        assertThat(none.exit()).isZero();
        assertThat(none.out()).isEmpty();
        assertThat(none.err()).contains("muster drills");
    }

    private List<String> names(String... arguments) throws Exception {
        return drills(arguments).stream()
                .filter(line -> line.matches("  \\S.*"))
                .map(line -> line.strip().split(" ", 2)[0])
                .toList();
    }

    private List<String> drills(String... arguments) throws Exception {
        String[] typed = new String[arguments.length + 1];
        typed[0] = "drills";
        System.arraycopy(arguments, 0, typed, 1, arguments.length);
        Typed listed = Typed.muster(state, Map.of(), typed);
        assertThat(listed.exit()).isZero();
        return listed.out().lines().toList();
    }

    @Test
    void fieldsOfTheFirstRelease_standBesideTheirSuccessors() throws Exception {
        JsonNode drill = new JsonMapper().readTree(String.join("\n", drills("show", "k3s-node-loss", "-o", "json")));

        assertThat(drill.path("beside")).isNotEmpty().isEqualTo(drill.path("secondaryStores"));
        assertThat(drill.at("/runbook/symptom").asText())
                .isNotEmpty()
                .isEqualTo(drill.at("/runbook/pager").asText());
    }
}
