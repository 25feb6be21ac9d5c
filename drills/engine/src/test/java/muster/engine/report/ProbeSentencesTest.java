package muster.engine.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import muster.engine.check.ProbedRuns;
import muster.engine.evidence.Evidence;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProbeSentencesTest {

    /** The fault begins at 10 s, and its recovery at 30 s. */
    @ParameterizedTest
    @CsvSource({"10000, began: etcd", "33000, began: wiki"})
    void store_cameBack_onlyIfItWasDownWhenTheRecoveryBegan(long downFrom, String expected) {
        Evidence run = ProbedRuns.down(0, 28_000)
                .steadyWrites(0, downFrom, 10)
                .refusedWrites(downFrom, 35_000, 10)
                .steadyWrites(35_000, 50_000, 10)
                .ended(50_000)
                .build();

        assertThat(ProbeSentences.around("", run, List.of(), Outage.of(run))).contains(expected);
    }
}
