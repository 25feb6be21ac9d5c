package muster.cli.reconcile;

import java.util.Locale;
import java.util.function.Consumer;
import muster.cli.screen.LiveLine;
import muster.cli.screen.Paragraph;
import muster.engine.command.ForeignText;
import muster.engine.storage.ByteSize;
import muster.postgres.reconcile.ReconcileListener;
import muster.postgres.reconcile.ReconcileStep;
import muster.postgres.reconcile.survey.ComparisonProgress;
import muster.postgres.reconcile.survey.DataProgress;

/** Prints each complete step. On a terminal, it also shows the current step, its duration, and how much of its data is done. */
public final class ReconcileProgress implements ReconcileListener {

    private static final double NANOS_PER_SECOND = 1e9;
    private static final int COLUMN = 12;

    private final LiveLine line;
    private volatile String data = "";

    public ReconcileProgress(LiveLine line) {
        this.line = line;
    }

    /** Shows a comparison that belongs to no step. Returns what must receive its progress. */
    public Consumer<ComparisonProgress> comparing() {
        begins("comparing");
        return this::compares;
    }

    private void begins(String what) {
        data = "";
        long begin = System.nanoTime();
        line.set(() -> "  … %s %.0f s%s".formatted(what, (System.nanoTime() - begin) / NANOS_PER_SECOND, data));
    }

    @Override
    public void begins(ReconcileStep step) {
        begins(step.id());
    }

    @Override
    public void compares(ComparisonProgress progress) {
        String text = describe(progress.work().name().toLowerCase(Locale.ROOT), progress.data());
        data = text.isEmpty() ? "" : text + ": " + ForeignText.line(progress.table());
    }

    @Override
    public void copied(DataProgress progress) {
        data = describe("copied", progress);
    }

    /** Returns nothing if the whole size is reached: other work follows. */
    static String describe(String done, DataProgress progress) {
        if (progress.size() > 0 && progress.bytes() >= progress.size()) {
            return "";
        }
        String amount = progress.size() == 0
                ? ByteSize.describe(progress.bytes())
                : "%s of %s".formatted(ByteSize.describe(progress.bytes()), ByteSize.describe(progress.size()));
        String text = ", %s %s".formatted(amount, done);
        if (progress.bytes() == 0) {
            return text;
        }
        text += ", %s/s".formatted(ByteSize.describe(Math.round(progress.rate())));
        return progress.size() == 0 ? text : "%s, %.0f s left".formatted(text, progress.secondsLeft());
    }

    @Override
    public void done(ReconcileStep step, String text) {
        line.set(null);
        line.println(Paragraph.labelled("  " + step.id(), COLUMN, text));
    }
}
