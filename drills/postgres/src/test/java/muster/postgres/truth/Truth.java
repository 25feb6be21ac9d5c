package muster.postgres.truth;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Computes the expected change of every row, by key, from the first server's point of view. */
public final class Truth {

    private static final Pattern COMMIT =
            Pattern.compile("rmgr: Transaction .* tx:\\s+(\\d+), lsn: .* desc: COMMIT(_PREPARED)? (\\d+: )?");
    private static final Pattern SUBTRANSACTIONS = Pattern.compile("subxacts: ([\\d ]+)");

    private Truth() {}

    /**
     * A row in the result of a plain query.
     *
     * @param xmin the transaction that wrote it
     * @param text the whole row
     */
    public record Seen(String xmin, String text) {}

    /**
     * Computes the expected changes.
     *
     * @param keysAtFork the keys of all rows that existed at the fork
     * @param here the rows of the first server, by key
     * @param there the rows of the second server, by key
     * @param committedHere the transactions that the first server committed after the fork
     * @param committedThere the transactions that the second server committed after the fork
     */
    public static Map<String, String> of(
            Set<String> keysAtFork,
            Map<String, Seen> here,
            Map<String, Seen> there,
            Set<String> committedHere,
            Set<String> committedThere) {
        Map<String, String> truth = new TreeMap<>();
        Set<String> keys = new TreeSet<>(here.keySet());
        keys.addAll(there.keySet());
        for (String key : keys) {
            String text =
                    describe(keysAtFork.contains(key), here.get(key), there.get(key), committedHere, committedThere);
            if (!text.isEmpty()) {
                truth.put(key, text);
            }
        }
        return truth;
    }

    private static String describe(
            boolean stood, @Nullable Seen own, @Nullable Seen other, Set<String> ours, Set<String> theirs) {
        if (own != null && other != null && own.text().equals(other.text())) {
            return ours.contains(own.xmin()) && theirs.contains(other.xmin()) ? "equal writes on both sides" : "";
        }
        if (other == null) {
            return oneSided(stood, ours.contains(Objects.requireNonNull(own).xmin()), "here", "there");
        }
        if (own == null) {
            return oneSided(stood, theirs.contains(other.xmin()), "there", "here");
        }
        boolean changedHere = ours.contains(own.xmin());
        boolean changedThere = theirs.contains(other.xmin());
        if (changedHere && changedThere) {
            return "changed on both sides";
        }
        return changedHere ? "changed here" : changedThere ? "changed there" : "unknown";
    }

    private static String oneSided(boolean stood, boolean written, String has, String lacks) {
        if (!stood) {
            return "only " + has;
        }
        if (!written) {
            return "deleted " + lacks;
        }
        return has.equals("here") ? "changed here, deleted there" : "deleted here, changed there";
    }

    /** The LSN at which a timeline ended, from the history file of the next one. */
    public static String fork(Path data, int timeline) throws IOException {
        String history = Files.readString(data.resolve("pg_wal/%08X.history".formatted(timeline + 1)));
        for (String line : history.split("\n", -1)) {
            String[] words = line.strip().split("\\s+", 3);
            if (words[0].equals(Integer.toString(timeline))) {
                return words[1];
            }
        }
        throw new IOException("timeline %d was not left: %s".formatted(timeline, history));
    }

    /** The transactions and subtransactions that were committed from this LSN on, according to pg_waldump. */
    public static Set<String> committed(Path program, Path data, int timeline, String fork)
            throws IOException, InterruptedException {
        Path dump = Files.createTempFile("muster-waldump-", ".txt");
        try {
            Process process = new ProcessBuilder(
                            program.toString(),
                            "--path=" + data.resolve("pg_wal"),
                            "--timeline=" + timeline,
                            "--start=" + fork,
                            "--rmgr=Transaction")
                    .redirectOutput(dump.toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            // pg_waldump always ends with an error at the end of a log that is still being written.
            process.waitFor();
            Set<String> committed = new HashSet<>();
            for (String line :
                    Files.readString(dump, StandardCharsets.ISO_8859_1).split("\n", -1)) {
                Matcher commit = COMMIT.matcher(line);
                if (!commit.find()) {
                    continue;
                }
                committed.add(
                        commit.group(3) == null
                                ? commit.group(1)
                                : commit.group(3).replace(": ", ""));
                Matcher subtransactions = SUBTRANSACTIONS.matcher(line);
                if (subtransactions.find()) {
                    committed.addAll(Set.of(subtransactions.group(1).strip().split(" +")));
                }
            }
            return committed;
        } finally {
            Files.delete(dump);
        }
    }

    /** Parses lines of key, xmin and text, separated by tabs, into rows by key. */
    public static Map<String, Seen> rows(Iterable<String> lines) {
        Map<String, Seen> rows = new HashMap<>();
        for (String line : lines) {
            String[] parts = line.split("\t", 3);
            rows.put(parts[0], new Seen(parts[1], parts[2]));
        }
        return rows;
    }
}
