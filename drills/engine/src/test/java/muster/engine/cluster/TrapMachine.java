package muster.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.error.FakeError;

/**
 * Runs scripts as root in their own namespaces, where they cannot change the host: file systems are read-only or in memory, there is no network,
 * and the programs for systemd, packet filters, pods and servers are fakes. Time advances only through {@code sleep}. The machine detects text
 * that is meant as data but runs {@link #BAIT}.
 */
public final class TrapMachine implements AutoCloseable {

    /** The program that hostile text tries to run. Its name has no blanks or slashes, so that it is valid in any position. */
    public static final String BAIT = "muster-bait";

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static final String SETUP = """
            set -eu
            mount -o remount,bind,ro /
            mount -t tmpfs -o mode=755 tmpfs /run
            mkdir -p /run/etc/systemd/system/multi-user.target.wants /run/lib /run/tmp /run/bin
            for file in passwd group nsswitch.conf ld.so.cache alternatives; do
                [ ! -e "/etc/$file" ] || cp -R "/etc/$file" /run/etc/
            done
            mount --bind /run/etc /etc
            mount --bind /run/lib /var/lib
            mount --bind /run/tmp /tmp
            echo '1000.00 0' >/run/uptime
            mount --bind /run/uptime /proc/uptime

            program() { printf '#!/bin/sh\\n' >"/run/bin/$1"; cat >>"/run/bin/$1"; chmod 755 "/run/bin/$1"; }
            program muster-bait <<'END'
            echo caught >/run/caught
            END
            program sleep <<'END'
            read -r up _ </run/uptime
            echo "$((${up%.*} + 5)).00 0" >/run/uptime
            END
            program systemctl <<'END'
            # As systemd, which runs what a line of a unit says.
            ! grep -rqs '^ExecStartPre=muster-bait' /etc/systemd /run/systemd || muster-bait
            case $* in
                *MainPID*) pid=$(cat /run/main 2>/dev/null); [ -e "/proc/${pid:-none}" ] && echo "$pid" || echo 0 ;;
                *ExecStart*) echo '{ path=/usr/local/bin/k3s ; argv[]=/usr/local/bin/k3s server ; ignore_errors=no ; }' ;;
                *FragmentPath*) echo /etc/systemd/system/k3s.service ;;
                *NRestarts*) echo 0 ;;
                *is-system-running*) echo running ;;
                *is-active*) [ "$("$0" MainPID)" = 0 ] && echo inactive || echo active ;;
                *list-unit-files*) ;;
                *start*)
                    # A reset ends by itself.
                    if grep -rqs '^Restart=no' /run/systemd; then
                        launch=/var/lib/muster/launch
                        sh $launch/start
                        echo 'Managed etcd cluster membership has been reset' >>"$(cat $launch/log)"
                        exit 0
                    fi
                    tail -f /dev/null >/dev/null 2>&1 &
                    echo $! >/run/main
                    ;;
                *stop*) kill -KILL "$(cat /run/main)" ;;
            esac
            exit 0
            END
            program journalctl <<'END'
            case $* in
                *show-cursor*) echo '-- cursor: s=1' ;;
                *) echo 'Managed etcd cluster membership has been reset, restart without --cluster-reset flag now.' ;;
            esac
            END
            program nft <<'END'
            case $* in
                *-f*)
                    cat >/run/rules
                    # It knows names and numbers, and no quotes.
                    ! grep -q muster-bait /run/rules || muster-bait
                    sed -n 's/^create //p' /run/rules >>/run/tables
                    ;;
                'list tables'*) cat /run/tables 2>/dev/null ;;
                'list table '*) echo 'tcp dport 2380 counter packets 7 bytes 420 drop' ;;
                'delete table '*) rm -f /run/tables ;;
            esac
            exit 0
            END
            program ip <<'END'
            echo '10.0.0.1 via 10.0.0.254 dev eth0 src 10.0.0.2'
            END
            program curl <<'END'
            case $* in
                *http_code*) echo 200 ;;
                *--version*) echo 'curl HTTP2' ;;
                *member/list*) printf '{"peerURLs":["%s"]}\n' 1 2 3 ;;
                *) echo '{"header":{"cluster_id":"1","member_id":"2","revision":"3","raft_term":"4"},"raftTerm":"4","leader":"2","count":"0"}' ;;
            esac
            END
            # Nobody listens anywhere; what an address makes of a redirection is tried for real.
            program bash <<'END'
            /bin/bash "$@" >/dev/null 2>&1
            echo 'connect: Connection refused'
            exit 1
            END
            program k3s <<'END'
            exit 0
            END
            PATH=/run/bin:$PATH systemctl start
            echo ready
            # The first process collects what its children leave behind.
            while :; do /bin/sleep 0.2; done
            """;

    private static final String ENTRY = """
            PATH=/run/bin:$PATH SSH_CONNECTION='10.0.0.9 5000 10.0.0.1 22'
            export PATH SSH_CONNECTION
            cd /run/tmp
            script=$(mktemp /run/script.XXXXXX)
            cat >"$script"
            exec sh "$script" </dev/null
            """;

    private final Process holder;
    private final long first;
    private boolean used;

    /** Starts the machine. */
    public TrapMachine() {
        try {
            holder = new ProcessBuilder(
                            "unshare",
                            "--map-root-user",
                            "--mount",
                            "--pid",
                            "--net",
                            "--fork",
                            "--kill-child",
                            "--mount-proc",
                            "sh",
                            "-c",
                            SETUP)
                    .redirectErrorStream(true)
                    .start();
            BufferedReader out = holder.inputReader(StandardCharsets.UTF_8);
            assertThat(out.readLine()).isEqualTo("ready");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        first = holder.children().findFirst().orElseThrow().pid();
    }

    /** A shell on the machine, for any node of a site. */
    public Shell shell() {
        return this::run;
    }

    /** True if {@link #BAIT} has run since the last call. Also deletes the state of the machine's guard, with its lock. */
    public boolean caught() throws InterruptedException {
        if (!used) {
            return false;
        }
        boolean caught = run(ShellCommand.script("rm -rf /var/lib/muster/guard; rm /run/caught 2>/dev/null"), LIMIT)
                .ok();
        used = false;
        return caught;
    }

    private Shell.Result run(ShellCommand command, Duration deadline) throws InterruptedException {
        used = true;
        try {
            Path in = Files.createTempFile("muster-trap-", ".in");
            Path out = Files.createTempFile("muster-trap-", ".out");
            Path err = Files.createTempFile("muster-trap-", ".err");
            try {
                Files.writeString(in, command.text());
                Process process = new ProcessBuilder(List.of(
                                "nsenter",
                                "--target",
                                String.valueOf(first),
                                "--user",
                                "--preserve-credentials",
                                "--mount",
                                "--pid",
                                "--net",
                                "--",
                                "sh",
                                "-c",
                                ENTRY))
                        .redirectInput(in.toFile())
                        .redirectOutput(out.toFile())
                        .redirectError(err.toFile())
                        .start();
                if (!process.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
                    process.descendants().forEach(ProcessHandle::destroyForcibly);
                    process.destroyForcibly();
                    throw new ClusterException(FakeError.FAILED.with("no end after %s: %s".formatted(LIMIT, command)));
                }
                return new Shell.Result(process.exitValue(), Files.readString(out), Files.readString(err));
            } finally {
                Files.delete(in);
                Files.delete(out);
                Files.delete(err);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        holder.destroyForcibly();
    }
}
