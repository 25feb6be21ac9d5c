package muster.engine.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import muster.engine.call.Outcome;
import muster.engine.evidence.Event;
import muster.engine.evidence.EvidenceBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The first 2 s are steady, m1 is dead until 4 s, and the last steady step lasts from 4 s to 10 s. */
class ServiceReturnsTest {
    private static final Outcome ANSWERED = HistoryBuilder.acked("1", "m1");
    private static final Outcome TIMED_OUT = new Outcome.Unknown("no answer");
    private static final Outcome REFUSED = new Outcome.Refused("error 11: not the leader");

    private @Nullable String busyMachine;
    private long pauseMillis;
    private long answerMillis = 2;

    /** @param outcomes that of the call at each time, of which there is one every 100 ms, to each member in turn */
    private Verdict judge(LongFunction<Outcome> outcomes) {
        EvidenceBuilder run = EvidenceBuilder.members(3);
        for (long at = 0; at < 10_000; at += 100) {
            Outcome outcome = outcomes.apply(at);
            long takes = outcome.equals(TIMED_OUT) ? 1_000 : at < 4_000 ? 2 : answerMillis;
            run.function(at, at + takes, "m" + (1 + at / 100 % 3), "read", outcome);
        }
        return judge(run);
    }

    private Verdict judge(EvidenceBuilder run) {
        run.steady("1", 0, 2_000)
                .killed(1, "m1", 2_000)
                .recovered(1, 3_900)
                .event(4_000, new Event.StepStarted("3", "steady", ""))
                .event(10_000, new Event.StepEnded("3", "", null, null, busyMachine))
                .event(
                        10_000,
                        new Event.PausesMeasured(
                                9_000, 0, List.of(new Event.Pause(7_000_000_000L, pauseMillis * 1_000_000))));
        return new ServiceReturns(Set.of()).evaluate(run.ended(11_000).build());
    }

    private static Outcome fading(long at) {
        return at >= 2_000 && at % 1_000 != 0 ? TIMED_OUT : ANSWERED;
    }

    @Test
    void storeThatFailsUntilTheEnd_isBroken() {
        assertThat(judge(ServiceReturnsTest::fading))
                .isInstanceOf(Verdict.Broken.class)
                .extracting(Verdict::measured)
                .isEqualTo("54 of 60 calls failed at the end");
    }

    @Test
    void storeThatNeedsTheFirstHalf_holds() {
        assertThat(judge(at -> at >= 2_000 && at < 6_000 ? TIMED_OUT : ANSWERED))
                .isInstanceOf(Verdict.Holds.class);
    }

    @Test
    void busyMachine_excusesNoLastingFailureBesideQuickAnswers() {
        busyMachine = "load 20.0 on 2 cores";
        pauseMillis = 200;

        assertThat(judge(ServiceReturnsTest::fading)).isInstanceOf(Verdict.Broken.class);
    }

    @Test
    void slowAnswers_blameOnlyAMachineThatWasBusy() {
        answerMillis = 700;
        assertThat(judge(ServiceReturnsTest::fading)).isInstanceOf(Verdict.Broken.class);

        busyMachine = "load 20.0 on 2 cores";
        assertThat(judge(ServiceReturnsTest::fading).why()).contains("this machine was busy (load 20.0");
    }

    @Test
    void storeThatReturnsLate_isUndecidedOnlyOnABusyMachine() {
        LongFunction<Outcome> late = at -> at >= 2_000 && at < 9_000 ? TIMED_OUT : ANSWERED;
        assertThat(judge(late)).isInstanceOf(Verdict.Broken.class);

        busyMachine = "load 20.0 on 2 cores";
        assertThat(judge(late)).isInstanceOf(Verdict.Undecided.class);
        assertThat(judge(at -> at >= 2_000 ? TIMED_OUT : ANSWERED)).isInstanceOf(Verdict.Broken.class);
    }

    @Test
    void failuresAtAStallOfMuster_areUndecided() {
        LongFunction<Outcome> burst = at -> at >= 7_000 && at < 7_800 ? TIMED_OUT : ANSWERED;
        assertThat(judge(burst)).isInstanceOf(Verdict.Broken.class);

        pauseMillis = 900;
        assertThat(judge(burst)).isInstanceOf(Verdict.Undecided.class);
    }

    @Test
    void storeThatFailedBeforeTheFault_isUndecided() {
        assertThat(judge(at -> at % 500 == 0 ? ANSWERED : TIMED_OUT).why()).startsWith("Not steady before the fault");
    }

    @Test
    void refusals_countOnlyIfTheyGrew() {
        assertThat(judge(at -> at % 300 == 0 ? ANSWERED : REFUSED)).isInstanceOf(Verdict.Holds.class);
        assertThat(judge(at -> at < 2_000 || at % 1_000 == 0 ? ANSWERED : REFUSED))
                .isInstanceOf(Verdict.Broken.class);
    }

    @Test
    void silentMember_isBrokenAlthoughItsClientMakesFewCalls() {
        EvidenceBuilder run = EvidenceBuilder.members(3);
        for (long at = 0; at < 10_000; at += 10) {
            boolean silent = at >= 4_000 && at % 1_000 == 0;
            run.function(at, at + (silent ? 1_000 : 2), silent ? "m1" : "m2", "read", silent ? TIMED_OUT : ANSWERED);
        }

        assertThat(judge(run))
                .isInstanceOf(Verdict.Broken.class)
                .extracting(Verdict::why)
                .asString()
                .contains("m1 answered none of 6 calls");
    }
}
