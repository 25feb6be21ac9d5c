package muster.checker.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import muster.checker.model.ModelOptions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FinalReadsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HOLDS     | add 1; add 2; read [2]; read [1 2]
            BROKEN    | add 1; add 2; read [1 2]; read [2]
            BROKEN    | add 1; read [1 2]
            BROKEN    | add 1; final-read []; read [1]
            UNDECIDED | add 1; read []; add 2
            HOLDS     | add 4; read 0; add -1; read 3
            BROKEN    | add 4; read 4; read 0
            BROKEN    | add 4; read 8
            UNDECIDED | add 4; read 0; add 1
            HOLDS     | enqueue 1; enqueue 2; dequeue 2; drain [2 1]
            BROKEN    | enqueue 1; enqueue 2; dequeue 2; drain []
            UNDECIDED | enqueue 1; enqueue 2; dequeue 2
            """)
    void historyThatIsNotLinearizable_isJudgedByItsEnd(VerdictKind expected, String operations) {
        String history = Histories.sequential(operations.split("; ", -1));
        assertThat(Histories.check(history).verdict()).isEqualTo(VerdictKind.BROKEN);
        assertThat(Histories.check(history, new ModelOptions(null, null, null, false, null, true))
                        .verdict())
                .isEqualTo(expected);
    }
}
