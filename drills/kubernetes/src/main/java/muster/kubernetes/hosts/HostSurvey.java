package muster.kubernetes.hosts;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import muster.engine.cluster.DataDisk;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.member.Timers;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.site.ServerUnit;
import org.jspecify.annotations.Nullable;

/**
 * The state of a systemd unit and its process on one host, read by read-only commands. The settings of etcd are
 * those that its process was started with. They have etcd's own precedence: if there is a configuration file, only
 * that file counts; otherwise flags override environment variables (etcd.io: configuration options).
 *
 * @param state the systemd state of the unit: {@code active}, {@code failed}, …; {@code not-found} if the host has
 *     no such unit
 * @param restarts how often systemd has restarted it automatically
 * @param pid the id of its main process; null if there is none
 * @param timers the timers of its etcd, if it runs etcd; null if it is not running
 * @param data the data directory of its etcd; null if unknown
 * @param serves whether a process of the unit listens on the requested port; null if no process listens there, or
 *     if no port was requested
 * @param disk the file system of its etcd's data; null if unknown
 */
public record HostSurvey(
        String state,
        long restarts,
        @Nullable Long pid,
        @Nullable Timers timers,
        @Nullable String data,
        @Nullable Boolean serves,
        @Nullable DataDisk disk) {

    private static final Duration DEADLINE = Duration.ofSeconds(4);

    /** The defaults of etcd (etcd-io/etcd, {@code server/embed/config.go}). */
    private static final Timers ETCD = new Timers(Duration.ofMillis(100), Duration.ofMillis(1000));

    private static final ShellCommand QUERY = ShellCommand.script("""
            unit=$1 port=$2
            say() { [ -z "$2" ] || printf '%s %s\\n' "$1" "$2"; }
            property() { systemctl show --property="$1" --value "$unit.service"; }
            say load "$(property LoadState)"
            say state "$(systemctl is-active "$unit.service")"
            say restarts "$(property NRestarts)"
            pid=$(property MainPID)
            [ "${pid:-0}" != 0 ] || exit 0
            say pid "$pid"
            words=$(tr '\\0' '\\n' <"/proc/$pid/cmdline")
            flag() { printf '%s\\n' "$words" | sed -n "s/^--\\{0,1\\}$1=//p; /^--\\{0,1\\}$1\\$/{n;p}" | tail -n 1; }
            variable() { tr '\\0' '\\n' <"/proc/$pid/environ" | sed -n "s/^ETCD_$1=//p" | tail -n 1; }
            file=$(flag config-file)
            file=${file:-$(variable CONFIG_FILE)}
            setting() {
                if [ -n "$file" ]; then
                    sed -n "s/^$1: *[\\"']\\{0,1\\}\\([^\\"'# ]*\\).*/\\1/p" "$file" | tail -n 1
                else
                    found=$(flag "$1")
                    printf %s "${found:-$(variable "$2")}"
                fi
            }
            say heartbeat "$(setting heartbeat-interval HEARTBEAT_INTERVAL)"
            say election "$(setting election-timeout ELECTION_TIMEOUT)"
            say data "$(setting data-dir DATA_DIR)"
            [ "$port" != 0 ] || exit 0
            # The open database tells the folder also where no setting does, and its file system also in a container.
            open=$(find "/proc/$pid/fd" -lname '*/member/snap/db' 2>/dev/null | head -n 1)
            if [ -n "$open" ]; then
                say database "$(readlink "$open")"
                say blocks "$(stat -f -c '%a %b %S' "$open")"
            fi
            # Sockets that listen (state 0A) by their inodes, and the unit's processes by their control group: see proc(5).
            sockets=$(cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | awk -v port="$(printf ':%04X' "$port")" '
                $4 == "0A" && substr($2, length($2) - 4) == port { print "socket:[" $10 "]" }')
            [ -n "$sockets" ] || exit 0
            serves=no
            for group in $(grep -lF "/$unit.service" /proc/[0-9]*/cgroup 2>/dev/null); do
                ! ls -l "${group%cgroup}fd" 2>/dev/null | grep -qF "$sockets" || serves=yes
            done
            say serves "$serves"
            exit 0
            """);

    /**
     * Queries one host.
     *
     * @param unit the name of the unit without {@code .service}
     * @param port the port on which it should listen; 0 to skip this check
     * @throws ClusterException if the host cannot be reached or its output is invalid
     * @throws muster.engine.error.UserException if access is denied
     * @throws InterruptedException if this thread is interrupted
     */
    public static HostSurvey of(String host, Shell shell, String unit, int port) throws InterruptedException {
        if (!ServerUnit.validName(unit)) {
            throw new IllegalArgumentException(unit);
        }
        Shell.Result result = shell.run(QUERY.with(unit, String.valueOf(port)), DEADLINE);
        Map<String, String> reported = new HashMap<>();
        result.out().lines().filter(line -> line.contains(" ")).forEach(line -> {
            int space = line.indexOf(' ');
            reported.put(line.substring(0, space), line.substring(space + 1).strip());
        });
        String load = reported.get("load");
        if (!result.ok() || load == null) {
            throw new ClusterException(KubernetesError.SYSTEMD_SILENT.with(host, unit, result.describe()));
        }
        Long pid = reported.containsKey("pid") ? Long.valueOf(number(reported.get("pid"), 0)) : null;
        return new HostSurvey(
                load.equals("not-found") ? load : Objects.requireNonNullElse(reported.get("state"), "unknown"),
                number(reported.get("restarts"), 0),
                pid,
                pid == null ? null : timers(reported),
                reported.get("data"),
                reported.containsKey("serves") ? Boolean.valueOf("yes".equals(reported.get("serves"))) : null,
                DataDisk.parse(reported.getOrDefault("database", ""), reported.get("blocks"))
                        .orElse(null));
    }

    /** Returns whether the unit is running. */
    public boolean runs() {
        return state.equals("active") && pid != null;
    }

    /**
     * Returns why a fault on this unit would not affect the intended server; null if there is no reason.
     *
     * @param what the name of the unit for the message, such as {@code etcd.service}
     * @param port the port on which the intended server listens
     */
    public @Nullable String findMismatch(String what, int port) {
        if (state.equals("not-found")) {
            return "there is no " + what;
        }
        return Boolean.FALSE.equals(serves) ? "port %d is not served by %s".formatted(port, what) : null;
    }

    private static Timers timers(Map<String, String> reported) {
        return new Timers(
                Duration.ofMillis(
                        number(reported.get("heartbeat"), ETCD.heartbeat().toMillis())),
                Duration.ofMillis(
                        number(reported.get("election"), ETCD.election().toMillis())));
    }

    private static long number(@Nullable String text, long otherwise) {
        return text == null || !text.matches("\\d{1,9}") ? otherwise : Long.parseLong(text);
    }
}
