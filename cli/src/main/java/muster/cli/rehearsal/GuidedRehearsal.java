package muster.cli.rehearsal;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.cli.context.Terminal;
import muster.cli.context.TerminalPrompt;
import muster.cli.run.AttendedRun;
import muster.engine.command.Suggestion;
import muster.engine.drill.Drill;
import muster.engine.drill.Observation;
import muster.engine.drill.Step;
import muster.engine.error.UserException;
import muster.engine.fault.ProcessKill;
import muster.engine.fault.ProcessPause;
import muster.engine.fault.ProcessStop;
import muster.engine.run.StateLock;
import muster.lab.Lab;
import muster.pages.runbook.PageStep;
import muster.sites.cleanup.FaultRecoveryRunner;
import muster.study.exam.ExamView;
import muster.study.rehearsal.FirstInjection;
import muster.study.rehearsal.LabRoles;
import muster.study.rehearsal.PageCommandRunner;
import muster.study.rehearsal.RehearsedCommand;

/** Leads a person through the page of a drill while its fault is active in the lab. The lab recovers afterwards in any case. */
public final class GuidedRehearsal {

    private static final Duration LIMIT = Duration.ofMinutes(20);

    private static final Duration SETTLING = Duration.ofSeconds(20);

    private final CliContext context;
    private final Lab lab;
    private final PageCommandRunner runner;
    /** False until the person has reached the end of the page's mitigation in time, and the lab is healthy. */
    private volatile boolean mitigated;

    private boolean verified = true;
    private boolean left;

    public GuidedRehearsal(CliContext context, Lab lab, PageCommandRunner runner) {
        this.context = context;
        this.lab = lab;
        this.runner = runner;
    }

    /**
     * Injects the drill's first fault, offers each command of the page, and verifies the result.
     *
     * @return true if the lab was healthy before Muster recovered it, and every command after the recovery succeeded
     */
    public boolean lead(Drill drill, List<PageStep> page) throws InterruptedException {
        Map<String, String> healthy = LabRoles.now(lab, runner);
        Drill held = held(drill);
        FirstInjection injection = new FirstInjection(held);
        var _ = new AttendedRun(context)
                .run(
                        held,
                        (_, _) -> {
                            if (injection.await()) {
                                mitigate(page, LabRoles.hit(healthy, injection.members()));
                            }
                        },
                        injection);
        lab.recover();
        // A fault stays open if the person stopped its member, because the recovery then could not be verified.
        try (StateLock _ = StateLock.take(context.state(), context.command())) {
            mitigated &= new FaultRecoveryRunner(context.sites(), context::notice).replay();
        }
        Map<String, String> roles = LabRoles.now(lab, runner);
        for (PageStep step : page) {
            if (step.command().verifies()) {
                offer(step, roles);
            }
        }
        println("\n" + end());
        return mitigated && verified && !left;
    }

    private String end() {
        if (left) {
            return "You ended the rehearsal.";
        }
        if (!verified) {
            return "A command that verifies the recovery failed.";
        }
        return mitigated ? "You mitigated the failure, and verified it." : "Muster recovered the lab before you did.";
    }

    private void mitigate(List<PageStep> page, Map<String, String> roles) throws InterruptedException {
        Instant began = Instant.now();
        println("\nThe fault is active. Follow the runbook from here. Its variables are:\n");
        runner.variables(roles).forEach(line -> println("  " + line));
        for (PageStep step : page) {
            if (!step.command().verifies()) {
                offer(step, roles);
            }
        }
        List<String> unhealthy = lab.unhealthy();
        // A server that the last step has started needs a moment to follow its leader.
        for (Instant limit = Instant.now().plus(SETTLING);
                !left && !unhealthy.isEmpty() && Instant.now().isBefore(limit); ) {
            Thread.sleep(Duration.ofMillis(500));
            unhealthy = lab.unhealthy();
        }
        String time = ExamView.clock(Duration.between(began, Instant.now()));
        mitigated = unhealthy.isEmpty();
        if (mitigated) {
            println("\nMitigated after %s.".formatted(time));
        } else {
            println("\nNot mitigated after %s: %s. Muster recovers the lab now."
                    .formatted(time, String.join(", ", unhealthy)));
        }
    }

    private void offer(PageStep step, Map<String, String> roles) throws InterruptedException {
        if (left) {
            return;
        }
        Terminal terminal = context.terminal();
        println("\n" + PageProse.format(step.text()) + "\n");
        runner.text(step.command(), roles)
                .lines()
                .forEach(line -> println(terminal.errStyle().strong("  " + line)));
        String answer = Objects.requireNonNullElse(
                new TerminalPrompt(context).ask("Enter runs it, s skips it, q ends the rehearsal: "), "q");
        if (answer.equals("q")) {
            left = true;
        } else if (!answer.equals("s")) {
            RehearsedCommand done = RehearsedCommand.run(step.command(), command -> runner.run(command, roles));
            println(done.describe());
            verified &= !step.command().verifies() || done.result().ok();
        }
    }

    private void println(String text) {
        context.terminal().err().println(text);
    }

    /** Returns a drill that keeps the first fault until the person has mitigated it. */
    private static Drill held(Drill drill) {
        Step.Inject fault = drill.injects().stream()
                .findFirst()
                .filter(GuidedRehearsal::canBeMitigated)
                .orElseThrow(() -> UserException.usage(
                        CliError.FAILURE_NEEDS_MUSTER.with(drill.name()),
                        Suggestion.of("muster runbook rehearse %s --unattended", drill.name())));
        return Observation.PRACTICE.drill(
                "Rehearsal: " + drill.title(),
                List.of(new Step.Inject(fault.fault(), fault.target(), LIMIT, List.of())),
                drill.store());
    }

    /** A process can be started or resumed by hand. Packet filters and full disks stay until Muster removes them. */
    private static boolean canBeMitigated(Step.Inject step) {
        return step.fault() instanceof ProcessKill
                || step.fault() instanceof ProcessStop
                || (step.fault() instanceof ProcessPause && step.steps().isEmpty());
    }
}
