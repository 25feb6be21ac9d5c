package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plain hosts on the command line; none of them is reachable. */
final class HostsTest {

    @TempDir
    Path folder;

    private Typed muster(String... arguments) throws Exception {
        return Typed.muster(folder.resolve("a state"), Map.of(), arguments);
    }

    private static String flat(Typed typed) {
        return typed.err().replaceAll("\\s+", " ");
    }

    private void remember(String allowance) throws IOException {
        Path sites = Files.createDirectories(folder.resolve("a state/sites"));
        Files.writeString(sites.resolve("old.json"), """
                {"name": "old", "agent": false, %s"hosts": {
                  "etcd": [{"node": "e1", "url": "http://127.0.0.1:9", "address": "127.0.0.1"}],
                  "etcdUnit": "etcd", "etcdPeerPort": 2380,
                  "postgres": [{"node": "e1", "url": "postgresql://127.0.0.1:9/postgres", "address": "127.0.0.1"}],
                  "postgresUnit": "postgresql"}}
                """.formatted(allowance));
    }

    @Test
    void unreachableHosts_areNotAdded() throws Exception {
        Typed refused = muster("site", "add", "old", "--etcd", "http://127.0.0.1:9");
        assertThat(refused.exit()).isEqualTo(3);
        assertThat(flat(refused)).contains("cannot add old: no etcd member answers", "add --ssh CONFIG");
        assertThat(folder.resolve("a state/sites")).doesNotExist();
        Typed postgres = muster("site", "add", "old", "--postgres", "postgresql://127.0.0.1:9/postgres");
        assertThat(postgres.exit()).isEqualTo(3);
        assertThat(flat(postgres)).contains("no PostgreSQL server answers", "psql ");
    }

    @Test
    void invalidFlags_areRefusedByName() throws Exception {
        assertRefused("K3s cluster needs --kubeconfig and --context");
        assertRefused("plain hosts need --etcd or --postgres", "--etcd-cacert", "ca.crt");
        assertRefused("--etcd: invalid address ftp://x:1", "--etcd", "ftp://x:1");
        assertRefused("two members on host 10.0.0.1", "--etcd", "http://10.0.0.1:1,http://10.0.0.1:1");
        assertRefused("same client port", "--etcd", "http://10.0.0.1:1,http://10.0.0.2:2");
        assertRefused("--etcd-cert and --etcd-key must be given together", "--etcd", "https://x:1", "--etcd-cert", "c");
        assertRefused("https endpoints need --etcd-cacert", "--etcd", "https://127.0.0.1:1");
        assertRefused("must not contain a user or password", "--etcd", "http://root:secret@127.0.0.1:1");
        assertRefused("no URL has the host e9", "--etcd", "http://127.0.0.1:9", "--host", "e9=n1");
        assertRefused("invalid systemd unit name", "--etcd", "http://127.0.0.1:9", "--etcd-unit", "a b");
        assertRefused("without .service", "--etcd", "http://127.0.0.1:9", "--etcd-unit", "etcd.service");
        assertRefused("must not contain a password", "--postgres", "postgresql://u:p@127.0.0.1/x");
        assertRefused("cannot be combined with --etcd", "--etcd", "http://127.0.0.1:9", "--context", "x");
    }

    private void assertRefused(String text, String... flags) throws Exception {
        String[] add = new String[flags.length + 3];
        add[0] = "site";
        add[1] = "add";
        add[2] = "old";
        System.arraycopy(flags, 0, add, 3, flags.length);
        Typed refused = muster(add);
        assertThat(refused.exit()).as(refused.err()).isEqualTo(64);
        assertThat(flat(refused)).contains(text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgresql://127.0.0.1:9/x?password=hunter2",
                "postgresql://127.0.0.1:9/x?sslmode=require&sslpassword=hunter2",
                "postgresql://127.0.0.1:9/x?p%61ssword=hunter2",
                "postgresql://ann:hunter2@127.0.0.1:9/x",
                "ann:hunter2@127.0.0.1",
                "postgresql://ann:hun%20ter2@127.0.0.1:nine/x",
                "postgresql://ann:hunter2/@127.0.0.1/x",
                "host=127.0.0.1 password=hunter2"
            })
    void passwordInAnAddress_isNeitherPrintedNorStored(String address) throws Exception {
        for (Typed typed : List.of(
                muster("status", "--servers", address),
                muster("status", "--servers", address, "-o", "json"),
                muster("site", "add", "old", "--postgres", address),
                muster("status", "--endpoints", address))) {
            assertThat(typed.exit()).as(typed.err()).isEqualTo(64);
            assertThat(typed.out() + typed.err()).doesNotContain("hunter2", "hun%20ter2");
        }
        assertThat(flat(muster("status", "--servers", address)))
                .containsAnyOf("PGPASSWORD or ~/.pgpass", "invalid address");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void siteFileWithPassword_isRefusedAndCanBeRemoved() throws Exception {
        remember("");
        Path site = folder.resolve("a state/sites/old.json");
        Files.writeString(
                site, Files.readString(site).replace("127.0.0.1:9/postgres", "127.0.0.1:9/x?password=hunter2"));
        for (Typed typed : List.of(
                muster("status", "--site", "old"),
                muster("site", "list"),
                muster("site", "show", "old", "-o", "json"))) {
            assertThat(typed.exit()).as(typed.err()).isEqualTo(64);
            assertThat(typed.out() + typed.err()).doesNotContain("hunter2");
            assertThat(typed.out() + flat(typed)).contains("contains a PostgreSQL password", "muster site remove old");
        }
        assertThat(muster("site", "remove", "old").exit()).isZero();
        assertThat(site).doesNotExist();
    }

    @Test
    void hosts_areListedShownAndAllowedByName() throws Exception {
        remember("");
        assertThat(muster("site", "list").out()).contains("1 × etcd, 1 × PostgreSQL", "nothing");
        assertThat(muster("site", "show", "old").out()).contains("no access to its nodes", "http://127.0.0.1:9");
        assertThat(muster("site", "allow", "old", "--nodes", "e7").err()).contains("old has no node e7. Nodes: e1");
        assertThat(muster("site", "allow", "old", "--nodes", "e1").exit()).isZero();
    }

    @Test
    void status_explainsWhyHostsAreUnreachable() throws Exception {
        remember("");
        Typed status = muster("status", "--site", "old");
        assertThat(status.exit()).as(status.err()).isEqualTo(3);
        assertThat(status.out()).contains("no answer", "no SSH access is configured");
        assertThat(status.out().lines()).allMatch(line -> line.length() <= 80);
        assertThat(muster("doctor", "--site", "old").out()).contains("✗ access", "✗ members", "✗ servers");
    }

    @Test
    void unsuitableDrills_areRefusedWithTheReason() throws Exception {
        remember("");
        assertThat(muster("run", "etcd-leader-kill", "--site", "old").err()).contains("drills are not allowed on old");
        remember("\"allowance\": {\"nodes\": [], \"faults\": []}, ");
        assertThat(flat(muster("run", "k3s-server-kill", "--site", "old")))
                .contains("k3s-server-kill needs a K3s cluster; old consists of plain hosts");
        Path declared = Files.writeString(
                folder.resolve("mine.yaml"),
                Files.readString(Path.of("../drills/catalog/etcd-leader-kill.yaml")) + "needs: k3s\n");
        assertThat(flat(muster("run", declared.toString(), "--site", "old")))
                .contains("mine needs a K3s cluster", "muster drills --site old");
        Typed postgres = muster("run", "postgres-failover", "--site", "old");
        assertThat(postgres.exit()).isEqualTo(3);
        assertThat(flat(postgres)).contains("needs exactly 2 PostgreSQL servers, not 1", "muster drills --site old");
        assertThat(flat(muster("run", "postgres-durability", "--site", "old"))).contains("needs exactly 2");
        assertThat(flat(muster("run", "postgres-slow-standby", "--site", "old")))
                .contains("has the fault settings", "kill, stop, pause, isolate");
        assertThat(flat(muster("plan", "etcd-leader-kill", "--site", "old")))
                .contains("SSH access to the hosts of old is not configured");
    }

    @Test
    void allowingAnUnsupportedFault_changesNothing() throws Exception {
        remember("");
        for (String fault : List.of("kil", "node-loss")) {
            Typed allow = muster("site", "allow", "old", "--faults", "stop," + fault);
            assertThat(allow.exit()).isEqualTo(64);
            assertThat(flat(allow)).contains("old has no fault \"%s\"".formatted(fault), "kill, stop");
        }
        assertThat(muster("run", "etcd-leader-kill", "--site", "old").err()).contains("drills are not allowed on old");
    }
}
