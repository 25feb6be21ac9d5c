package muster.cli.run;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import muster.catalog.DrillReader;
import muster.catalog.SourcedDrill;
import muster.cli.context.CliContext;
import muster.cli.flags.MetricsFlags;
import muster.cli.flags.SteadinessFlags;
import muster.cli.screen.Paragraph;
import muster.engine.error.Exit;
import muster.engine.evidence.Evidence;
import muster.engine.member.Timers;
import muster.engine.report.ElectionTimes;
import muster.sites.OpenCluster;
import org.jspecify.annotations.Nullable;

/** Kills the leader of the lab's etcd or of a program again and again, in ordinary runs of a drill that it writes itself. */
public final class ElectionSeries {
    /** The longest that a drill may take allows this many with the timers of K3s. */
    private static final int KILLS_PER_RUN = 20;

    private final CliContext context;
    private final boolean ofProgram;

    /** @param ofProgram false for etcd */
    public ElectionSeries(CliContext context, boolean ofProgram) {
        this.context = context;
        this.ofProgram = ofProgram;
    }

    /** Returns the drill of one run. */
    public SourcedDrill drill(int kills) {
        String head = ofProgram ? """
                store: raft-nodes
                workload: {kind: election, within: 25s}
                """ : """
                store: etcd
                workload: {clients: 3, rate: 20/s, keys: 4, reads: 50%, deadline: 1s}
                expect: [{lost-writes: 0}, linearizable]
                runbook: etcd-member-down
                """;
        String kill = """
                  - inject: {fault: kill, target: leader, for: 30s, until: new-leader}
                  - await: {redundancy: full, within: 40s}
                """;
        return DrillReader.ofText(
                ofProgram ? "node-elections" : "etcd-elections", """
                title: The leader dies again and again
                believes: Each time, the first follower whose timeout ends becomes the leader, unless the vote splits.
                teaches: [consensus, leader-election]
                %stimeline:
                  - steady: 2s
                %s  - steady: 2s
                """.formatted(head, kill.repeat(kills)));
    }

    /**
     * Makes the runs. It stops after one that is broken, fails or is interrupted.
     *
     * @param clusters opens the cluster for each run
     * @param timeouts the program's timers, if the user gave them
     */
    public ElectionTimes run(int kills, LabSession.ClusterSource clusters, ElectionTimes.@Nullable Timeouts timeouts)
            throws IOException, InterruptedException {
        List<Evidence> evidence = new ArrayList<>();
        int exit = Exit.OK;
        for (int done = 0; done < kills && (exit == Exit.OK || exit == Exit.UNDECIDED); done += KILLS_PER_RUN) {
            int now = Math.min(KILLS_PER_RUN, kills - done);
            context.notice(context.terminal()
                    .errStyle()
                    .strong("Kills %d to %d of %d".formatted(done + 1, done + now, kills)));
            SourcedDrill drill = drill(now);
            try (OpenCluster cluster = clusters.open()) {
                DrillCommandRunner.FinishedRun run = new DrillCommandRunner(
                                context,
                                false,
                                new BlastRadiusConfirmation(context, null),
                                new MetricsFlags(),
                                SteadinessFlags.allowing())
                        .rehearse(drill.drill(), drill.text(), cluster);
                evidence.add(run.folder().evidence());
                if (run.findings().exit() != Exit.OK) {
                    exit = run.findings().exit();
                    context.notice(Paragraph.labelled(
                            "  exit " + exit, 13, run.findings().summary()));
                }
                if (evidence.getLast().faults().size() < now) {
                    break;
                }
            }
        }
        Timers timers = evidence.getFirst().facts().timers();
        return ElectionTimes.of(evidence, exit, timers == null ? timeouts : ElectionTimes.Timeouts.of(timers));
    }
}
