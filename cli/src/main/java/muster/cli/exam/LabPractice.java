package muster.cli.exam;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import muster.cli.context.CliContext;
import muster.cli.context.Terminal;
import muster.cli.run.AttendedRun;
import muster.cli.screen.PracticeScreen;
import muster.engine.drill.Observation;
import muster.lab.Lab;
import muster.lab.LabService;
import muster.lab.LabSite;
import muster.study.exam.Incident;
import muster.study.exam.PracticeResult;
import muster.study.site.IncidentInjector;
import muster.study.site.LabExercise;
import muster.study.site.PracticeCluster;

/** A practice in the lab. */
public final class LabPractice implements PracticeCluster {

    private static final Duration SETTLE = Duration.ofSeconds(2);

    private final CliContext context;
    private final Lab lab;
    private final IncidentInjector injector;

    public LabPractice(CliContext context, Lab lab) {
        this.context = context;
        this.lab = lab;
        this.injector = new IncidentInjector(lab, context.sites().labSite(LabSite.POSTGRES));
    }

    /**
     * Holds the practice.
     *
     * @return the exit code
     */
    public int hold(int level, long seed) throws InterruptedException {
        Incident incident = Incident.choose(level, seed, injector.standby());
        PracticeDialog dialog = new PracticeDialog(context, this, incident);
        Terminal terminal = context.terminal();
        AttendedRun.Result observed = new AttendedRun(context)
                .run(
                        Observation.PRACTICE.drill(
                                PracticeCluster.LIMIT.multipliedBy(2), LabSite.POSTGRES, List.of(LabSite.ETCD)),
                        (start, _) -> {
                            terminal.err().print(new PracticeScreen(terminal.errStyle()).labTask());
                            Thread person = Thread.ofPlatform()
                                    .daemon()
                                    .name("person")
                                    .start(() -> dialog.holdUnlessInterrupted(start));
                            attend(incident, dialog, person);
                        });
        if (!dialog.happened()) {
            return observed.findings().exit();
        }
        PracticeResult result = dialog.result();
        terminal.out()
                .print(new PracticeScreen(terminal.outStyle())
                        .debriefing(
                                result,
                                Stream.concat(
                                                dialog.notes().stream(),
                                                lab.typedSince(observed.start()).stream()
                                                        .map(command -> new PracticeResult.DebriefLine(
                                                                Duration.between(observed.start(), command.at()),
                                                                "%s# %s".formatted(command.member(), command.text()))))
                                        .toList(),
                                "muster practice --level %d --seed %d".formatted(level, seed)));
        dialog.teach(observed.findings());
        return result.repaired() == null ? 1 : 0;
    }

    /** Lets the incident happen, waits for the person at most until the time limit, and always recovers the clusters. */
    private void attend(Incident incident, PracticeDialog dialog, Thread person) throws InterruptedException {
        try (var _ = LabExercise.begin(context.state())) {
            Thread.sleep(incident.delay());
            injector.inject(incident);
            dialog.happens();
            person.join(PracticeCluster.LIMIT);
        } finally {
            person.interrupt();
            injector.recover();
        }
        Thread.sleep(SETTLE);
    }

    @Override
    public List<String> members() {
        return Incident.members();
    }

    @Override
    public List<Incident.Kind> kinds() {
        return List.of(Incident.Kind.values());
    }

    @Override
    public List<String> hints(Incident incident) {
        return List.of(LabService.ofMember(incident.member()).title(), incident.member());
    }

    @Override
    public List<String> affected() throws InterruptedException {
        return injector.affected();
    }
}
