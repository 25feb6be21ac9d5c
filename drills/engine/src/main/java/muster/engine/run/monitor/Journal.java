package muster.engine.run.monitor;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import muster.engine.evidence.Event;
import muster.engine.evidence.JournalEntry;
import muster.engine.json.Json;
import muster.engine.storage.ChecksummedLog;

/**
 * Writes the journal of a run. Each event is on disk before {@link #accept} returns, and is then passed to the subscribers. A subscriber
 * that throws is removed, without effect on the run.
 */
public final class Journal implements Consumer<Event>, AutoCloseable {

    private static final Logger LOG = Logger.getLogger(Journal.class.getName());

    private final ChecksummedLog file;
    private final RunClock clock;
    private final List<Consumer<JournalEntry>> subscribers;
    private long sequence;

    public Journal(ChecksummedLog file, RunClock clock, List<Consumer<JournalEntry>> subscribers) {
        this.file = file;
        this.clock = clock;
        this.subscribers = new java.util.ArrayList<>(subscribers);
    }

    /**
     * @throws UncheckedIOException if the event cannot be written; the announced action must not happen then
     */
    @Override
    public synchronized void accept(Event event) {
        JournalEntry entry = new JournalEntry(sequence, clock.getAsLong(), Instant.now(), event);
        try {
            file.append(Json.write(entry));
        } catch (IOException e) {
            throw new UncheckedIOException("the journal cannot be written: " + e.getMessage(), e);
        }
        sequence++;
        subscribers.removeIf(subscriber -> !deliver(subscriber, entry));
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean deliver(Consumer<JournalEntry> subscriber, JournalEntry entry) {
        try {
            subscriber.accept(entry);
            return true;
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "a subscriber of the journal failed and was removed", e);
            return false;
        }
    }
}
