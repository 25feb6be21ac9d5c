package muster.kubernetes.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import muster.engine.cluster.Shell;
import muster.engine.cluster.TrapMachine;
import muster.engine.command.ShellCommand;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code can-isolate.sh} with the kinds of device by which ssh may arrive, in the format of {@code ip -d link}. */
class IsolationCheckTest {

    private static final Duration AMPLE = Duration.ofSeconds(30);

    private static final ShellCommand FAKE_IP = ShellCommand.script("""
            printf '10.0.0.9 dev %s src 10.0.0.1\\n' "$1" >/run/route
            printf '3: %s: <UP> mtu 1280 qlen 500\\\\    %s numtxqueues 1\\n' "$1" "$2" >/run/link
            printf '#!/bin/sh\\ncase $* in *route*) cat /run/route ;; *) cat /run/link ;; esac\\n' >/run/bin/ip
            """);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            eth0       | link/ether 02:00:00:00:00:01 promiscuity 0        | 0
            br0        | link/ether 02:00:00:00:00:01 bridge stp_state 0   | 0
            tailscale0 | link/none  promiscuity 0 tun type tun pi off      | 7
            wg0        | link/none  promiscuity 0 wireguard                | 7
            zt0        | link/ether 02:00:00:00:00:01 tun type tap pi off  | 7
            lo         | link/loopback 00:00:00:00:00:00                   | 7
            """)
    void sshInATunnel_isRefused(String device, String details, int exit) throws InterruptedException {
        try (TrapMachine machine = new TrapMachine()) {
            assertThat(machine.shell().run(FAKE_IP.with(device, details), AMPLE).ok())
                    .isTrue();
            Shell.Result result =
                    machine.shell().run(ShellCommand.resource(NodeScripts.class, "can-isolate.sh", "n1"), AMPLE);
            assertThat(result.exit()).as(result.describe()).isEqualTo(exit);
        }
    }
}
