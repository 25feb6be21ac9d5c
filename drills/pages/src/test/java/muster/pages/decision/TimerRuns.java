package muster.pages.decision;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import muster.engine.drill.DecisionOption;
import muster.engine.drill.DrillDecision;
import muster.engine.json.Json;
import muster.engine.report.Findings;
import muster.engine.report.JudgedRun;
import muster.pages.decision.DecisionBasis.DecidingRun;

/** Two recorded runs of {@code etcd-leader-kill}: with the stock timers of etcd and with those of K3s. */
final class TimerRuns {

    static final DrillDecision DECISION = new DrillDecision(
                    "Which election timeout for {site}?",
                    List.of(
                            new DecisionOption(
                                    "a timeout of 1 s",
                                    List.of(),
                                    0,
                                    "stock",
                                    "",
                                    "Elects soon.",
                                    "Elects often.",
                                    false),
                            new DecisionOption("a timeout of 5 s", List.of(), 0, "k3s", "")))
            .measuredBy("etcd-leader-kill");

    /** The choice of the first option. */
    static final DecisionTerms FIRST = DecisionTerms.NONE.choosing("a timeout of 1 s");

    static final Path RECORDED = Path.of("src", "test", "resources", "muster", "pages", "decision");

    private TimerRuns() {}

    /** Returns the run with stock timers as if on another day, with texts of its report replaced: each one is followed by its replacement. */
    static JudgedRun on(String day, String... replaced) throws IOException {
        return read("timers-stock.json", day, replaced);
    }

    /** Returns the run with a write outage of 5.30 s. */
    static JudgedRun longOutage(String day) throws IOException {
        return on(
                day,
                "\"leastNanos\" : 1173191041",
                "\"leastNanos\" : 5290000000",
                "\"mostNanos\" : 1301081420",
                "\"mostNanos\" : 5310000000");
    }

    /** Returns the run with the timers of K3s as if on another day. */
    static JudgedRun slow(String day) throws IOException {
        return read("timers-k3s.json", day);
    }

    private static JudgedRun read(String file, String day, String... replaced) throws IOException {
        String json = Files.readString(RECORDED.resolve(file)).replace("2026-12-20T", day + "T");
        for (int i = 0; i < replaced.length; i += 2) {
            json = json.replace(replaced[i], replaced[i + 1]);
        }
        Findings findings = Json.read(Findings.class, json);
        return new JudgedRun(findings.facts().run(), findings);
    }

    static DecidingRun deciding(JudgedRun run) {
        return new DecidingRun(run, DECISION);
    }

    static DecisionBasis basis(JudgedRun... runs) {
        return DecisionBasis.of(List.of(runs).stream().map(TimerRuns::deciding).toList());
    }
}
