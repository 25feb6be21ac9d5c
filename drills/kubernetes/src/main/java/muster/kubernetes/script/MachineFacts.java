package muster.kubernetes.script;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import muster.kubernetes.MachineIdentity;
import org.jspecify.annotations.Nullable;

/**
 * Information about a machine, read at login with commands that every user may run.
 *
 * @param root true if the login user is root
 * @param identity the identity of the machine
 * @param up how long its process 1 has been running; for a node that is a container, this is the container's uptime
 */
public record MachineFacts(boolean root, MachineIdentity identity, Duration up) {

    /**
     * The command for the node's {@code sh}, without single quotes. Field 22 of {@code stat} is the start time in
     * ticks of 10 ms: see proc(5).
     */
    public static final String QUERY = "printf \"uid %s\\n\" \"$(id -u)\"; "
            + "printf \"machine %s\\n\" \"$(cat /etc/machine-id 2>/dev/null)\"; "
            + "printf \"boot %s\\n\" \"$(cat /proc/sys/kernel/random/boot_id 2>/dev/null)\"; "
            + "printf \"started %s\\n\" \"$(sed \"s/.*) //\" /proc/1/stat | cut -d \" \" -f 20)\"; "
            + "printf \"up %s\\n\" \"$(cut -d . -f 1 /proc/uptime)\"";

    private static final int TICKS = 100;

    /** Parses the output of {@link #QUERY}; empty if it is invalid. */
    public static Optional<MachineFacts> parse(String answer) {
        Map<String, String> fields = new HashMap<>();
        answer.lines().filter(line -> line.contains(" ")).forEach(line -> {
            int space = line.indexOf(' ');
            fields.put(line.substring(0, space), line.substring(space + 1).strip());
        });
        String uid = fields.getOrDefault("uid", "");
        if (!uid.matches("\\d+")) {
            return Optional.empty();
        }
        long up = number(fields.get("up")) - number(fields.get("started")) / TICKS;
        return Optional.of(new MachineFacts(
                uid.equals("0"),
                new MachineIdentity(fields.get("machine"), fields.get("boot")),
                Duration.ofSeconds(Math.max(0, up))));
    }

    private static long number(@Nullable String text) {
        return text != null && text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
    }
}
