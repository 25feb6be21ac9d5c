package muster.catalog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import muster.catalog.error.CatalogError;
import muster.engine.drill.Step;
import muster.engine.error.ExpectedError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgramRulesTest {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        etcd-lock-fencing | store: etcd | store: postgres | postgres does not support the lease-lock workload: use store etcd
        etcd-lock-fencing | kind: lease-lock | kind: lease-lok | did you mean
        etcd-lock-fencing | clients: 3 | clients: 9 | from 1 to 8
        etcd-lock-fencing | lease-seconds: 2 | keys: 2 | unknown key "keys"
        etcd-lock-fencing | provoke: 12s | provoke: 31s | at most 30s
        etcd-lock-fencing | - steady: 3s | - provoke: 3s | from the first steady step to the last
        etcd-lock-fencing | variant: lease-only | variant: lease-onyl | unknown variant "lease-onyl"
        etcd-lock-fencing | teaches: | expect: [linearizable]\\nteaches: | are not register operations
        etcd-lock-fencing | teaches: | expect: [{lost-writes: 0}]\\nteaches: | cannot be read back
        postgres-retry-storm | teaches: | expect: [{write-gap: {at-most: 2s}}]\\nteaches: | no call of the workload writes
        node-kv | teaches: | expect: [linearizable]\\nteaches: | checked in every run of this workload
        etcd-leader-kill | - steady: 5s | - provoke: 5s | no fault of its own
        """)
    void misuse_isRefusedWithItsPlaceAndTheFix(String drill, String from, String to, String expected)
            throws IOException {
        String text = Files.readString(Samples.SHIPPED.resolve(drill + ".yaml"));
        Path file = Files.writeString(folder.resolve("mine.yaml"), text.replace(from, to.replace("\\n", "\n")));

        assertThatThrownBy(() -> DrillReader.read(file))
                .hasMessageContaining(expected)
                .hasMessageFindingMatch("mine.yaml:\\d+:\\d+: ");
    }

    @Test
    void field_isReplacedInTheTextThatARunStores() {
        SourcedDrill drill = DrillReader.read(Samples.SHIPPED.resolve("node-txn.yaml"));
        SourcedDrill lists = DrillReader.withField(drill, "kind", "txn-list-append");

        assertThat(DrillReader.ofText("stored", lists.text()).drill().workload().kind())
                .isEqualTo("txn-list-append");
        assertThatThrownBy(() -> DrillReader.withField(drill, "median", "1s"))
                .satisfies(ExpectedError.error(CatalogError.FIELD_NOT_REPLACED));
        assertThatThrownBy(() -> DrillReader.withField(drill, "consistency", "eventual"))
                .satisfies(ExpectedError.error(CatalogError.INVALID_DRILL));
    }

    @Test
    void hold_changesTheLengthOfTheProvocation() {
        SourcedDrill held = DrillReader.withHold(
                DrillReader.read(Samples.SHIPPED.resolve("etcd-lock-fencing.yaml")), Duration.ofSeconds(1));

        assertThat(held.drill().steps(Step.Provoke.class)).containsExactly(new Step.Provoke(Duration.ofSeconds(1)));
    }

    @Test
    void workloadWhoseFunctionsWrite_mayExpectAWriteGap() throws IOException {
        String text = Files.readString(Samples.SHIPPED.resolve("node-counter.yaml"))
                + "expect: [{write-gap: {at-most: 2s}}]\n";

        assertThat(DrillReader.read(Files.writeString(folder.resolve("mine.yaml"), text))
                        .drill()
                        .expect())
                .hasSize(1);
    }
}
