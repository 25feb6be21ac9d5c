package muster.checker.verdict;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Writes the log of clients of a correct register, in Porcupine's format.
 *
 * @param values how many different values are written; 0 for unique ones
 * @param unknown how many writes get no answer; half of them take effect
 * @param stale true to let one read near the end return a value that was written near the start, and never again
 */
record SimulatedRegister(int operations, int clients, int values, int unknown, boolean stale) {
    private static final int OLD_VALUE = 1_000_000_000;

    /** One client and its current operation. */
    private static final class SimulatedClient {
        private int process;
        private int phase;
        private boolean reads;
        private boolean lost;
        private String value = "nil";
    }

    void write(Appendable log) throws IOException {
        Random random = new Random(operations);
        SimulatedClient[] all = new SimulatedClient[clients];
        for (int i = 0; i < clients; i++) {
            all[i] = new SimulatedClient();
            all[i].process = i;
        }
        String register = Integer.toString(OLD_VALUE);
        event(log, 0, "invoke", false, register);
        event(log, 0, "ok", false, register);
        int invoked = 1;
        int lost = 0;
        boolean staleDue = stale;
        for (int completed = 1; completed < operations; ) {
            SimulatedClient client = all[random.nextInt(clients)];
            if (client.phase == 0 && invoked < operations) {
                client.reads = random.nextBoolean();
                client.lost = !client.reads && lost < (long) unknown * invoked * 5 / 4 / operations && lost < unknown;
                lost += client.lost ? 1 : 0;
                client.value = client.reads ? "nil" : Integer.toString(values == 0 ? invoked : random.nextInt(values));
                event(log, client.process, "invoke", client.reads, client.value);
                invoked++;
                client.phase = 1;
            } else if (client.phase == 1) {
                if (client.reads) {
                    boolean now = staleDue && invoked > operations * 0.9;
                    client.value = now ? Integer.toString(OLD_VALUE) : register;
                    staleDue &= !now;
                } else if (!client.lost || random.nextBoolean()) {
                    register = client.value;
                }
                client.phase = 2;
            } else if (client.phase == 2) {
                event(
                        log,
                        client.process,
                        client.lost ? "info" : "ok",
                        client.reads,
                        client.lost ? ":timed-out" : client.value);
                client.process += client.lost ? clients : 0;
                client.phase = 0;
                completed++;
            }
        }
    }

    private static void event(Appendable log, int process, String type, boolean reads, String value)
            throws IOException {
        log.append(
                "INFO  jepsen.util - " + process + "\t:" + type + (reads ? "\t:read\t" : "\t:write\t") + value + "\n");
    }

    /** {@code FILE OPERATIONS CLIENTS VALUES UNKNOWN valid|stale}, for {@code cli/bench/checker.sh}. */
    public static void main(String[] arguments) throws IOException {
        int[] numbers = Stream.of(arguments)
                .skip(1)
                .limit(4)
                .mapToInt(Integer::parseInt)
                .toArray();
        try (Writer log = Files.newBufferedWriter(Path.of(arguments[0]))) {
            new SimulatedRegister(numbers[0], numbers[1], numbers[2], numbers[3], arguments[5].equals("stale"))
                    .write(log);
        }
    }
}
