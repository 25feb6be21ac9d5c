package muster.workloads.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.check.Check;
import muster.engine.check.IncompleteRun;
import muster.engine.check.Verdict;
import muster.engine.evidence.EvidenceBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A check holds only on evidence that could have broken it. So each has a run that holds, one that is broken, and one that proves nothing. */
class EveryCheckTest {

    private static List<CheckCase> cases() {
        return Stream.of(
                        StoreCheckCases.all(),
                        ApplicationCheckCases.all(),
                        ProgramCheckCases.all(),
                        NodeExercisesTest.cases())
                .flatMap(List::stream)
                .toList();
    }

    @Test
    void everyCheck_hasItsCases() {
        List<String> checks = new ClassFileImporter()
                        .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                        .withImportOption(location -> !location.contains("-tests.jar"))
                        .importPackages("muster")
                        .stream()
                        .filter(type -> !type.isInterface() && type.isAssignableTo(Check.class))
                        .map(JavaClass::getName)
                        .toList();

        assertThat(cases().stream().map(each -> each.check().getClass().getName()))
                .containsExactlyInAnyOrderElementsOf(checks);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void goodRun_holds(CheckCase each) {
        assertThat(each.check().evaluate(each.holds())).isInstanceOf(Verdict.Holds.class);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void badRun_isBroken(CheckCase each) {
        assertThat(each.check().evaluate(each.broken())).isInstanceOf(Verdict.Broken.class);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void runWithoutEvidence_isUndecided(CheckCase each) {
        assertThat(IncompleteRun.why(each.withoutEvidence())).isEmpty();
        assertThat(each.check().evaluate(each.withoutEvidence())).isInstanceOf(Verdict.Undecided.class);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void runInWhichNothingHappened_doesNotHold(CheckCase each) {
        assertThat(each.check()
                        .evaluate(EvidenceBuilder.members(3)
                                .stalled(0)
                                .ended(60_000)
                                .build()))
                .isNotInstanceOf(Verdict.Holds.class);
    }
}
