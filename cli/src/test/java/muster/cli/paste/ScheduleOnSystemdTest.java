package muster.cli.paste;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs jobs from the timers of a real systemd, with a receiver on that host's loopback interface. */
@Tag("hosts")
final class ScheduleOnSystemdTest {
    private static final String HOST = "db1";
    private static final String MUSTER = """
        export MUSTER_STATE_HOME="$HOME"'/50% "of" $all' MUSTER_NOTIFY_URL=http://127.0.0.1:8080/ping/s3cret
        muster() { /opt/muster/muster "$@"; }
        soon() { date -d '+40 seconds' '+%H:%M:%S'; }
        """;

    @Test
    void timers_runJobs_andPostEachResult(@TempDir Path folder) throws Exception {
        Path files = Files.createDirectories(folder.resolve(HOST + "/upper"));
        TestHosts.Printed copied = TestHosts.run(
                List.of(
                        "sh",
                        "-ec",
                        """
            mkdir -p "$1/opt/muster/lib" "$1/usr/bin"
            cp -r ../muster "$1/opt/muster"
            (cd .. && cp --parents cli/launcher/* drills/catalog/*.yaml "$1/opt/muster")
            cp "$(command -v bwrap)" "$1/usr/bin"
            (cd "$2" && find -L bin conf lib ! -type l ! -type d ! -name '*.zip' | tar -chf - -T -) | tar -xf - -C "$1/opt/muster" --one-top-level=runtime
            cd "$1/opt/muster/lib"
            echo Class-Path: . >manifest
            echo "$3" | tr : '\\n' | cat -n | while read -r number entry; do
              if [ -d "$entry" ]; then cp -r "$entry/." .; elif [ -f "$entry" ]; then cp "$entry" "$number.jar" && echo "  $number.jar" >>manifest; fi
            done
            "$2/bin/jar" --create --file muster.jar --manifest manifest
            chmod -R a+rX "$1"
            """,
                        "copy",
                        files.toString(),
                        System.getProperty("java.home"),
                        System.getProperty("java.class.path")),
                new byte[0]);
        assertThat(copied.exit()).as(copied.text()).isZero();
        DebianHosts hosts = new DebianHosts(folder, List.of(HOST));
        try {
            prepare(hosts);
            backupJob_getsItsArgumentsAsText(hosts);
            drill_isHalted_andNeverCaughtUp(hosts);
            ordinaryUser_hasTimersOfTheirOwn(hosts);
        } finally {
            hosts.end();
        }
    }

    private static void prepare(DebianHosts hosts) {
        hosts.sh(HOST, """
            cat >/receiver.pl <<'END'
            use IO::Socket::INET;
            $server = IO::Socket::INET->new(LocalAddr => '127.0.0.1:8080', Listen => 5);
            while ($client = $server->accept) {
              $/ = "\\r\\n\\r\\n"; $head = <$client>; $head =~ /length: (\\d+)/i; read $client, $body, $1;
              open POSTS, '>>/posts'; print POSTS "$head$body" =~ s/\\s+/ /gr, "\\n"; close POSTS;
              print $client "HTTP/1.1 200 OK\\r\\nContent-Length: 0\\r\\n\\r\\n"; close $client;
            }
            END
            systemd-run perl /receiver.pl
            pg_createcluster 15 main --start
            runuser -u postgres -- psql -c 'CREATE TABLE orders AS SELECT generate_series(1, 1000) id'
            mkdir '/%h $(touch ran); "x"'
            runuser -u postgres -- pg_dump -Fc >'/%h $(touch ran); "x"/shop-2020-01-01'
            """);
    }

    private static void backupJob_getsItsArgumentsAsText(DebianHosts hosts) {
        hosts.sh(
                HOST,
                MUSTER
                        + "muster schedule add weekly --at \"$(soon)\" -- backup verify %h*; systemd-analyze verify --man=no muster-job-weekly.timer");
        hosts.await(
                HOST,
                "journalctl -u muster-job-weekly; grep weekly /posts; systemctl is-active muster-job-weekly | grep -v activating");
        assertThat(hosts.sh(HOST, "cat /posts"))
                .hasLineCount(1)
                .contains("POST /ping/s3cret ", "weekly: holds", "The backup restores in")
                .doesNotContain("Worse");
        assertThat(hosts.sh(HOST, """
            runuser -u postgres -- psql -qc 'DELETE FROM orders WHERE id > 10'
            runuser -u postgres -- pg_dump -Fc >"$(echo /%h*)/shop-2020-01-02"
            systemctl start muster-job-weekly; [ ! -e /ran ]; tail -n 1 /posts
            """)).contains("Worse: It has 10 rows");
        assertThat(hosts.sh(HOST, MUSTER + "muster schedule list; systemctl cat 'muster-job-*'; journalctl"))
                .contains("next at", "Persistent=true")
                .doesNotContain("s3cret");
        assertThat(
                        hosts.sh(
                                HOST,
                                MUSTER
                                        + "muster schedule remove weekly 2>/dev/null; find /etc /var/lib/systemd -name '*muster*'; grep -rl s3cret /root || :"))
                .isEmpty();
    }

    private static void drill_isHalted_andNeverCaughtUp(DebianHosts hosts) {
        hosts.sh(
                HOST,
                MUSTER + "muster halt holidays; muster schedule add monthly --at \"$(soon)\" -- run etcd-leader-kill");
        hosts.await(HOST, "grep monthly /posts");
        assertThat(hosts.sh(HOST, "tail -n 1 /posts; systemctl show -p Persistent muster-job-monthly.timer"))
                .contains("POST /ping/s3cret/3 ", "holidays", "Persistent=no");
        // A timer that fires hours after the job's time, as after a suspend.
        hosts.sh(HOST, MUSTER + """
            muster schedule add late --at "$(date -d '-3 hours' +%H:%M)" -- run etcd-leader-kill
            sed -i 's/^OnCalendar.*/OnActiveSec=1/' /etc/systemd/system/muster-job-late.timer
            systemctl daemon-reload; systemctl restart muster-job-late.timer
            """);
        hosts.await(HOST, "grep 'late: ' /posts");
        assertThat(hosts.sh(HOST, "tail -n 1 /posts")).contains("was missed");
    }

    private static void ordinaryUser_hasTimersOfTheirOwn(DebianHosts hosts) {
        // The host lacks pam_systemd, which would set the variable.
        hosts.sh(HOST, """
            export XDG_RUNTIME_DIR=/run/user/$(id -u postgres)
            systemctl set-environment XDG_RUNTIME_DIR=$XDG_RUNTIME_DIR; loginctl enable-linger postgres; systemctl start user@$(id -u postgres)
            runuser -u postgres -- sh -e <<'END'
            %s
            psql -c "ALTER ROLE postgres PASSWORD 'pw'"
            PGPASSWORD=pw muster schedule add health --at "$(soon)" -- status --timeout 30s --servers postgresql://postgres@127.0.0.1/postgres
            END
            """.formatted(MUSTER));
        hosts.await(HOST, "grep health: /posts");
        assertThat(hosts.sh(HOST, "tail -n 1 /posts")).contains("health: holds", "postgres: ");
    }
}
