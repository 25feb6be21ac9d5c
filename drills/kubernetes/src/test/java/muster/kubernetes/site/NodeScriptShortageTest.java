package muster.kubernetes.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Shortage;
import muster.engine.cluster.ShortageMachine;
import muster.engine.fault.PacketFilters;
import muster.engine.fault.ServerScripts;
import muster.engine.member.StoreKind;
import muster.kubernetes.recover.EtcdRecovery;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that faults on a K3s server are reverted where nothing new can be written. A fake {@code systemctl} keeps the state of k3s in {@code /mnt},
 * and socat listens on the ports of etcd and the API server.
 */
final class NodeScriptShortageTest {

    private static final String SYSTEMCTL = """
            #!/bin/sh
            echo "$*" >>/mnt/asked
            state=$(cat /mnt/state)
            case "$*" in
                daemon-reload) [ ! -e /mnt/full ] || { echo 'Refusing to reload, not enough space' >&2 && exit 1; } ;;
                *--property=MainPID*) if [ "$state" != inactive ]; then cat /mnt/process; else echo 0; fi ;;
                *--property=ActiveState* | 'is-active k3s') echo "$state" ;;
                *--property=Result*) echo success ;;
                'start --no-block k3s') if [ -e /run/muster-hold-k3s ]; then exit 1; fi; echo active >/mnt/state ;;
                'stop --no-block k3s') echo inactive >/mnt/state ;;
            esac
            """;

    /** Answers like etcd: the member of n1 has the ID 5, and 6 after that is removed. */
    private static final String CURL = """
            #!/bin/sh
            for url; do :; done
            id=$(cat /mnt/member)
            case $url in
                *.Cluster/MemberRemove) echo 6 >/mnt/member ;;
                */v3/kv/deleterange) printf '{"header":{"revision":"9"},"deleted":"3"}' && exit ;;
                */v3/maintenance/defragment) printf '{}' && exit ;;
                */v3/*) printf '{"header":{"member_id":"%s"}}' "$id" && exit ;;
                */readyz) printf 200 && exit ;;
            esac
            printf 'HTTP/2 200 \\r\\ncontent-type: application/grpc\\r\\n\\r\\n\\000\\000\\000\\000\\040\\022\\036\\010'
            printf "\\\\00$id"
            printf '\\022\\002n1\\032\\026https://127.0.0.1:2380grpc-status: 0\\r\\ngrpc-message: \\r\\n'
            """;

    private static final String SERVER = """
            socat TCP-LISTEN:2379,fork,reuseaddr SYSTEM:true &
            socat TCP-LISTEN:6443,fork,reuseaddr SYSTEM:true &
            sleep 600 >/dev/null 2>&1 &
            echo $! >/mnt/process
            echo active >/mnt/state
            echo 5 >/mnt/member
            data=/var/lib/k3s
            etcd=$data/server/db/etcd
            away=$data/server/db/muster-away
            lost=$data/server/db/muster-lost
            mkdir -p $etcd /var/lib/muster /var/lib/units /var/lib/kubelet/pods/uid
            server() { sh k3s-server.sh "$1" n1 127.0.0.1 k3s 2379 127.0.0.1/2379 ${2+"$2"}; }
            lost_disk() { sh lost-disk.sh "$1" n1 127.0.0.1 $data; }
            member() { sh k3s-member.sh "$1" n1 127.0.0.1 $data 127.0.0.1; }
            disk() { sh k3s-disk.sh "$1" n1 127.0.0.1 $data; }
            quota() { sh k3s-quota.sh "$1" n1 $data; }
            recover() { sh recover.sh "$1" n1 $data a-recovery; }
            filter() { sh filter.sh "$1" n1 muster_test clients both drop any 2380 2379 n2=127.0.0.2; }
            alarm() { sh recovery-timer.sh /run/kit /var/lib/guard "$@"; }
            ends() { echo inactive >/mnt/state; }
            # What is in memory does not become read-only with a disk.
            mkdir /mnt/run
            mount --bind /run /mnt/run
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void copyTheScripts() throws IOException {
        for (String name : List.of(
                "k3s-server.sh",
                "unit-hold.sh",
                "lost-disk.sh",
                "k3s-disk.sh",
                "k3s-member.sh",
                "grpc.sh",
                "k3s-quota.sh",
                "recovery-timer.sh",
                "cnpg.sh",
                "manager.sh")) {
            try (var script = Objects.requireNonNull(NodeScripts.class.getResourceAsStream(name))) {
                String text = new String(script.readAllBytes(), StandardCharsets.UTF_8);
                // An unprivileged user cannot replace the system's own folder.
                Files.writeString(folder.resolve(name), text.replace("/etc/systemd/system", "/var/lib/units"));
            }
        }
        Files.writeString(folder.resolve("recover.sh"), EtcdRecovery.script());
        Files.writeString(folder.resolve("filter.sh"), PacketFilters.script());
        for (Map.Entry<String, String> shared : ServerScripts.of(StoreKind.ETCD).entrySet()) {
            Files.writeString(folder.resolve(shared.getKey()), shared.getValue());
        }
        program("systemctl", SYSTEMCTL);
        program("curl", CURL);
    }

    private void program(String name, String text) throws IOException {
        Path program = Files.writeString(folder.resolve(name), text);
        var _ = Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private Shell.Result run(String before, Shortage shortage, String after) throws IOException, InterruptedException {
        String memory = shortage == Shortage.READ_ONLY ? "mount --bind /mnt/run /run\n" : ": >/mnt/full\n";
        return new ShortageMachine(folder).run(SERVER + before, shortage, memory + after);
    }

    /** Returns how a fault is injected, how it is reverted, and how that is verified. */
    static Stream<Arguments> undone() {
        return crossed(
                List.of(Shortage.values()),
                List.of("server hold; ends", "server start", "server runs"),
                List.of("server hold; ends", "server serve", "server runs"),
                List.of("server pause", "server resume", "server runs"),
                List.of("server unplug; ends", "server return", "server runs"),
                List.of("recover stop", "recover drop", "server runs"),
                List.of("filter inject", "filter delete", "! nft list table inet muster_test 2>/dev/null"),
                List.of("echo 5 >/mnt/member", "quota free", "server runs"),
                List.of(
                        "ends; : >/run/muster-down-k3s",
                        "sh cnpg.sh return uid p1 https://127.0.0.1 && server start",
                        "server runs"));
    }

    /** The same for faults whose recovery must delete a file on the disk itself. */
    static Stream<Arguments> undoneOnTheDisk() {
        return crossed(
                List.of(Shortage.NO_INODE, Shortage.NO_BLOCK),
                List.of("server hold; truncate -s 1M $etcd/muster-filler; ends", "disk free", "disk has-space"),
                List.of("server hold; ends; mkdir $away; mv $etcd $away/", "lost_disk restore", "lost_disk is-clean"),
                List.of(
                        "server hold; ends; mkdir $lost; echo 5 >$lost/id; mv $etcd $lost/",
                        "member rejoin-and-clean",
                        "member is-voter"),
                List.of(
                        "recover stop; ends",
                        "recover clear; echo active >/mnt/state",
                        "! ls /var/lib/muster/recovery 2>/dev/null"),
                List.of(
                        "mkdir /var/lib/units/multi-user.target.wants; alarm set x 6000",
                        "alarm clear x",
                        "! ls /var/lib/units/muster* 2>/dev/null"));
    }

    @SafeVarargs
    @SuppressWarnings("varargs")
    private static Stream<Arguments> crossed(List<Shortage> shortages, List<String>... faults) {
        return Stream.of(faults)
                .flatMap(fault -> shortages.stream()
                        .map(shortage -> Arguments.of(fault.get(0), fault.get(1), fault.get(2), shortage)));
    }

    @ParameterizedTest
    @MethodSource({"undone", "undoneOnTheDisk"})
    void isUndone(String inject, String undo, String proof, Shortage shortage)
            throws IOException, InterruptedException {
        Shell.Result result =
                run(inject, shortage, "%s\n%s && printf '\\nproved\\n'; cat /mnt/state".formatted(undo, proof));
        assertThat(result.out()).as(result.err()).endsWith("\nproved\nactive\n");
    }

    @Test
    void fullServer_isStartedEvenIfItsFillerCannotBeDeleted() throws IOException, InterruptedException {
        Shell.Result result = run(
                "server hold; truncate -s 1M $etcd/muster-filler; ends",
                Shortage.READ_ONLY,
                "disk free; cat /mnt/state; disk has-space");
        assertThat(result.out()).contains("\nactive\n").endsWith("n1: 1048576 bytes are still taken\n");
        assertThat(result.ok()).isFalse();
    }

    /** As if a fault could not be injected because there was no process to kill: its recovery script runs anyway. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "server start && server runs",
                "server serve && server runs",
                "server resume && server answers",
                "server return && server returned",
                "disk free && disk has-space",
                "lost_disk restore && lost_disk is-clean",
                "member rejoin-and-clean && member is-voter"
            })
    void serverStoppedByOthers_staysStopped(String undo) throws IOException, InterruptedException {
        Shell.Result result = run("ends", Shortage.NO_INODE, undo + " && cat /mnt/state; grep start /mnt/asked");
        assertThat(result.out()).as(result.err()).endsWith("\ninactive\n");
    }

    @ParameterizedTest
    @CsvSource({
        "unplugged, was switched off and has booted again, still answers: it was not switched off",
        "rebooted, has restarted, still runs"
    })
    void newBoot_isSeenOnlyByAnotherBootId_evenAfterTheNodeHealedItself(String verb, String seen, String unseen)
            throws IOException, InterruptedException {
        Shell.Result result = run(
                "server unplug; ends; server return",
                Shortage.NO_INODE,
                "for id in earlier $(cat /proc/sys/kernel/random/boot_id) ''; do server %s \"$id\"; echo $?; done"
                        .formatted(verb));
        assertThat(result.out())
                .as(result.err())
                .endsWith("n1: %s\n0\nn1: %s\n1\nn1: its earlier boot id is unknown\n1\n".formatted(seen, unseen));
    }

    @ParameterizedTest
    @CsvSource({"server hold, start, active", "true, restore, active", "true, start, inactive"})
    void stoppingServer_isNotTakenForRunning(String before, String verb, String state)
            throws IOException, InterruptedException {
        Shell.Result result = run(
                before + "; echo deactivating >/mnt/state; echo inactive >/mnt/later",
                Shortage.READ_ONLY,
                """
                server runs && exit
                (sleep 1; mv /mnt/later /mnt/state) &
                server %s && wait $! && cat /mnt/state
                """.formatted(verb));
        assertThat(result.out()).as(result.err()).endsWith("\n%s\n".formatted(state));
    }

    @Test
    void droppedRecovery_leavesStoppedServerStopped() throws IOException, InterruptedException {
        Shell.Result result =
                run("ends; recover stop; recover stop", Shortage.NO_INODE, "recover drop; cat /mnt/state");
        assertThat(result.out()).as(result.err()).isEqualTo("n1: stays stopped, as it was\ninactive\n");
    }
}
