package muster.sites.cleanup;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.fault.Ledger;
import muster.engine.fault.LedgerRecovery;
import muster.engine.run.StateLock;
import muster.engine.run.load.WorkloadRecord;
import muster.sites.SiteContext;
import muster.sites.error.SiteError;
import muster.sites.recovery.OpenRecovery;

/** Removes a site from Muster. This requires that nothing is open on the site, or that its servers no longer exist. */
public final class SiteRemoval {

    private final SiteContext context;
    private final String name;

    public SiteRemoval(SiteContext context, String name) {
        this.context = context;
        this.name = name;
    }

    /**
     * Removes the site from the registry.
     *
     * @throws UserException if the site is unknown, or if it has open faults, test data or an incomplete recovery
     */
    public void forget() {
        context.registry().requireKnown(name);
        List<String> open = Stream.of(
                        faults().map(SiteRemoval::describe), left(), OpenRecovery.of(context, name).stream())
                .flatMap(each -> each)
                .toList();
        if (!open.isEmpty()) {
            throw UserException.unrecovered(
                    SiteError.SITE_IN_USE.with(name, String.join("\n", open)),
                    Suggestion.of("muster heal, or if its servers no longer exist: muster site remove %s --gone", name),
                    null);
        }
        context.registry().remove(name);
    }

    /**
     * Also closes everything that is open on the site.
     *
     * @param command the command line, for the lock
     * @return what was closed, one line for each item
     * @throws UserException if the site is unknown and nothing is open under its name, or if a drill is running
     */
    public List<String> forgetGone(String command) {
        List<String> closed = new ArrayList<>();
        try (StateLock _ = StateLock.take(context.state(), command);
                Ledger ledger = Ledger.open(context.state().ledger())) {
            LedgerRecovery recovery = new LedgerRecovery(ledger);
            faults().toList().forEach(intent -> {
                recovery.markGoneRecovered(intent);
                closed.add(describe(intent));
            });
            for (WorkloadRecord each : WorkloadRecord.in(context.state())) {
                try (each) {
                    if (each.note().site().equals(name)) {
                        each.forget();
                        closed.add(WorkloadCleanup.describe(each.note()));
                    }
                }
            }
            closed.addAll(OpenRecovery.of(context, name).stream().toList());
            OpenRecovery.dismiss(context, name);
            if (closed.isEmpty() || context.registry().has(name)) {
                context.registry().remove(name);
            }
        }
        return closed;
    }

    private Stream<Ledger.Intent> faults() {
        return Ledger.openIn(context.state().ledger()).stream()
                .filter(intent -> intent.site().equals(name));
    }

    private Stream<String> left() {
        List<WorkloadRecord> left = WorkloadRecord.in(context.state());
        left.forEach(WorkloadRecord::close);
        return left.stream()
                .map(WorkloadRecord::note)
                .filter(note -> note.site().equals(name))
                .map(WorkloadCleanup::describe);
    }

    private static String describe(Ledger.Intent intent) {
        return "%s of %s on %s (%s)".formatted(intent.fault(), intent.member(), intent.node(), intent.run());
    }
}
