package muster.engine.fault;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import muster.engine.command.Suggestion;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.json.FormatVersion;
import muster.engine.json.Json;
import muster.engine.storage.ChecksummedLog;
import org.jspecify.annotations.Nullable;

/**
 * The record of open faults. Each fault is on disk before it is injected. It is marked as recovered only after its node was verified clean.
 * So after a killed Muster, the next process knows exactly what may be left.
 */
public final class Ledger implements AutoCloseable {

    /** One line of the ledger file. */
    public sealed interface Line {}

    /**
     * A fault that is about to be injected.
     *
     * @param run the run's name
     * @param injection the fault's number within the run
     * @param site the site's name
     * @param instanceId the instance of the site, see {@link muster.engine.cluster.Site#instanceId()}
     * @param node the node that the fault is injected on
     * @param fault the fault's name
     * @param member the target member
     * @param recover the script that reverts the fault
     * @param verifyRecovered the script that verifies that it is reverted
     * @param by the latest time at which the node reverts the fault itself, by this machine's clock. It is only informative, since nodes
     *     use their own clocks; null in a ledger of an earlier version
     * @param machine the node's machine id; null if it has none, or in a ledger of an earlier version
     */
    @FormatVersion(1)
    @JsonTypeName("intent")
    public record Intent(
            String run,
            int injection,
            String site,
            @JsonProperty("incarnation") String instanceId,
            String node,
            String fault,
            String member,
            @JsonProperty("heal") String recover,
            @JsonProperty("clean") String verifyRecovered,
            @Nullable Instant by,
            @Nullable String machine)
            implements Line {

        /** The fault's id on its node. */
        String id() {
            return "%s-%d".formatted(run.replaceAll("[^A-Za-z0-9-]", "_"), injection);
        }
    }

    /**
     * A fault whose node was verified clean.
     *
     * @param run the run's name
     * @param injection the fault's number within the run
     */
    @JsonTypeName("struck")
    public record Recovered(String run, int injection) implements Line {}

    private final ChecksummedLog file;

    private Ledger(ChecksummedLog file) {
        this.file = file;
    }

    /**
     * Opens the ledger of a state directory; creates it if it is missing.
     *
     * @throws UserException if it cannot be written; no fault may be injected then
     */
    public static Ledger open(Path path) {
        try {
            Files.createDirectories(path.toAbsolutePath().getParent());
            return new Ledger(ChecksummedLog.open(path));
        } catch (IOException e) {
            throw new UserException(
                    EngineError.LEDGER_NOT_WRITTEN.with(path, e),
                    "make the folder writable, or set MUSTER_STATE_HOME to another one",
                    e);
        }
    }

    /**
     * Reads the faults that were never marked as recovered, oldest first.
     *
     * @throws UserException if a line was modified after it was written
     */
    public static List<Intent> openIn(Path path) {
        Map<Recovered, Intent> open = new LinkedHashMap<>();
        for (Line line : linesIn(path)) {
            switch (line) {
                case Intent intent -> open.put(new Recovered(intent.run(), intent.injection()), intent);
                case Recovered recovered -> open.remove(recovered);
            }
        }
        return new ArrayList<>(open.values());
    }

    /**
     * Reads the numbers of one run's faults that were marked as recovered.
     *
     * @throws UserException if a line was modified after it was written
     */
    public static Set<Integer> recoveredIn(Path path, String run) {
        return linesIn(path).stream()
                .filter(Recovered.class::isInstance)
                .map(Recovered.class::cast)
                .filter(recovered -> recovered.run().equals(run))
                .map(Recovered::injection)
                .collect(Collectors.toSet());
    }

    private static List<Line> linesIn(Path path) {
        if (!Files.exists(path)) {
            return List.of();
        }
        try {
            return ChecksummedLog.read(path).lines().stream()
                    .map(json -> Json.read(Line.class, json))
                    .toList();
        } catch (IOException e) {
            throw new UserException(
                    EngineError.LEDGER_UNREADABLE.with(path, e), Suggestion.of("make it readable: ls -l %s", path), e);
        }
    }

    /**
     * Writes an intent; it is on disk when this returns.
     *
     * @throws UncheckedIOException if writing failed; the fault must not be injected then
     */
    public void intend(Intent intent) {
        append(intent);
    }

    /**
     * Marks an intent as recovered; the mark is on disk when this returns.
     *
     * @throws UncheckedIOException if writing failed; the intent then counts as open
     */
    public void markRecovered(Recovered recovered) {
        append(recovered);
    }

    @Override
    public void close() {
        try {
            file.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void append(Line line) {
        try {
            file.append(Json.write(line));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
