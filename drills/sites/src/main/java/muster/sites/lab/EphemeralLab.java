package muster.sites.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import muster.engine.error.UserException;
import muster.lab.Lab;
import muster.lab.LabFacts;
import muster.lab.LabUsage;
import muster.sites.SiteContext;

/**
 * One command's use of a lab. If a run started the lab, the last command that uses it also stops it. This happens when the command closes
 * this object, or when a signal ends the process while no drill handles signals, for example while the plan is printed.
 */
public final class EphemeralLab implements AutoCloseable {

    private final SiteContext context;
    private final String command;
    private final Consumer<String> output;
    private final boolean keep;
    private final LabUsage usage;
    private final Thread hook;

    /**
     * @param command the command line, for the lock
     * @param output receives the progress, or why the lab stays up
     * @param keep true if this command never stops the lab
     */
    public EphemeralLab(SiteContext context, String command, Consumer<String> output, boolean keep) {
        this.context = context;
        this.command = command;
        this.output = output;
        this.keep = keep;
        this.usage = LabUsage.begin(context.state().lab());
        this.hook = new Thread(this::end, "ephemeral-lab");
        Runtime.getRuntime().addShutdownHook(hook);
        noteIntent();
    }

    /** Returns whether a lab is up that a run has started. */
    public static boolean isUp(SiteContext context) {
        return context.lab().map(Lab::facts).filter(LabFacts::ephemeral).isPresent();
    }

    /** Returns whether a lab is up that its latest command was to stop. That command still runs, or was killed. */
    public static boolean isToBeStopped(SiteContext context) {
        return isUp(context) && Files.exists(intent(context));
    }

    private static Path intent(SiteContext context) {
        return context.state().lab().resolve("stop-after-use");
    }

    private void noteIntent() {
        try {
            if (keep) {
                Files.deleteIfExists(intent(context));
            } else if (isUp(context)) {
                Files.writeString(intent(context), "");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The process is ending. The shutdown hook stops the lab, and Java waits for it.
            return;
        }
        end();
    }

    private void end() {
        try (usage) {
            if (!keep && isUp(context)) {
                endUnlessUsed();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void endUnlessUsed() throws InterruptedException {
        if (!usage.isLast()) {
            staysUp("another command uses it");
            return;
        }
        try {
            var _ = new LabRemoval(context, output).end(command);
        } catch (UserException e) {
            staysUp("%s. To stop it later: muster lab down".formatted(e.getMessage()));
        }
    }

    private void staysUp(String why) {
        output.accept("The lab stays up: " + why);
    }
}
