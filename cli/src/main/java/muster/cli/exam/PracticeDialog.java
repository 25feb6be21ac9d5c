package muster.cli.exam;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import muster.cli.context.CliContext;
import muster.cli.context.TerminalPrompt;
import muster.cli.screen.PracticeScreen;
import muster.engine.command.ForeignText;
import muster.engine.report.Findings;
import muster.pages.runbook.IncidentDrills;
import muster.study.exam.Incident;
import muster.study.exam.IncidentLesson;
import muster.study.exam.PracticeResult;
import muster.study.site.PracticeCluster;
import org.jspecify.annotations.Nullable;

/**
 * Asks the person on call what they see. Until the right diagnosis, its texts depend on nothing but the answers and the number of hints, so
 * that they do not give the incident away. Thread-safe: the practice can end while the person is still asked.
 */
final class PracticeDialog {

    private final CliContext context;
    private final PracticeCluster cluster;
    private final Incident incident;
    private final List<PracticeResult.DebriefLine> notes = new ArrayList<>();
    private final AtomicReference<@Nullable Instant> happened = new AtomicReference<>();
    private volatile Instant start = Instant.now();
    private @Nullable Duration noticed;
    private @Nullable Duration diagnosed;
    private @Nullable Duration repaired;
    private int wrong;
    private int hints;

    PracticeDialog(CliContext context, PracticeCluster cluster, Incident incident) {
        this.context = context;
        this.cluster = cluster;
        this.incident = incident;
    }

    /** Called when the incident happens. */
    void happens() {
        happened.set(Instant.now());
    }

    /** True if the incident has happened. */
    boolean happened() {
        return happened.get() != null;
    }

    /**
     * Asks until everything is repaired.
     *
     * @param began when the practice began
     */
    void hold(Instant began) throws InterruptedException {
        start = began;
        note(ask("  Press Enter when you notice something: "));
        while (!happened()) {
            note(ask("  Nothing has failed yet. Press Enter when you notice something: "));
        }
        synchronized (this) {
            noticed = now();
        }
        diagnose();
        synchronized (this) {
            diagnosed = now();
        }
        note(ask("  Right. Repair it, and press Enter: "));
        for (List<String> left = cluster.affected(); !left.isEmpty(); left = cluster.affected()) {
            note(ask("  Not yet: %s. Press Enter to check again: ".formatted(String.join(", ", left))));
        }
        synchronized (this) {
            repaired = now();
        }
        context.terminal().err().println("  Everything is healthy again. The debriefing follows.");
    }

    /** Asks like {@link #hold}, and returns early if this thread is interrupted. */
    void holdUnlessInterrupted(Instant began) {
        try {
            hold(began);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void diagnose() {
        List<Incident.Kind> kinds = cluster.kinds();
        while (true) {
            String member = ask("  Which member? (%s, or hint) ".formatted(String.join(" ", cluster.members())));
            if (member.equals("hint")) {
                hint();
                continue;
            }
            for (int i = 0; i < kinds.size(); i++) {
                context.terminal()
                        .err()
                        .println("    %s  %s".formatted(letter(i), kinds.get(i).text()));
            }
            String kind = ask("  What happened to it? (a to %s) ".formatted(letter(kinds.size() - 1)));
            if (member.equals(incident.member()) && kind.equals(letter(kinds.indexOf(incident.kind())))) {
                return;
            }
            context.terminal().err().println("  That is not it.");
            synchronized (this) {
                wrong++;
            }
        }
    }

    private void hint() {
        List<String> all = cluster.hints(incident);
        String hint = all.get(Math.min(hints, all.size() - 1));
        synchronized (this) {
            hints++;
        }
        context.terminal().err().println("  It is %s. One minute is added.".formatted(ForeignText.line(hint)));
    }

    /** Returns the letter by which the person chooses the kind with this index. */
    private static String letter(int kind) {
        return String.valueOf((char) ('a' + kind));
    }

    /** Keeps what the person typed besides Enter. */
    private synchronized void note(String text) {
        if (!text.isEmpty()) {
            notes.add(new PracticeResult.DebriefLine(now(), "you: " + text));
        }
    }

    /** Returns what the person typed besides answers, with the times. */
    synchronized List<PracticeResult.DebriefLine> notes() {
        return List.copyOf(notes);
    }

    private String ask(String question) {
        return Objects.requireNonNullElse(new TerminalPrompt(context).ask(ForeignText.visible(question)), "");
    }

    private Duration now() {
        return Duration.between(start, Instant.now());
    }

    /** Prints what the incident teaches, and where its runbook is. */
    void teach(Findings findings) {
        IncidentLesson lesson = IncidentLesson.of(incident, findings);
        String name = IncidentDrills.page(context.drills().find(lesson.drill()).drill());
        String page = context.shorten(context.home().resolve("runbooks").resolve(name + ".md"));
        context.terminal()
                .out()
                .print(new PracticeScreen(context.terminal().outStyle())
                        .lesson(lesson, page, findings.facts().site()));
    }

    /** Returns the result so far. */
    synchronized PracticeResult result() {
        Instant time = Objects.requireNonNullElse(happened.get(), start);
        return new PracticeResult(incident, Duration.between(start, time), noticed, diagnosed, repaired, wrong, hints);
    }
}
