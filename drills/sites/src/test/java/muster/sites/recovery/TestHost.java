package muster.sites.recovery;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.ClusterException;
import muster.engine.error.FakeError;
import muster.sites.registry.PlainHosts;

/**
 * A host with a PostgreSQL server that an operator installed: namespaces with their own processes, {@code /var/lib} and {@code /run}. Its
 * configuration is in the data directory, as after initdb. Needs no root. All hosts use one port, at different loopback addresses.
 */
final class TestHost implements AutoCloseable {

    static final String SUPERUSER = "ann";
    static final String PASSWORD = "it's a \\ secret";

    static final String REPLICATION = "host replication repl 127.0.0.0/8 scram-sha-256";
    static final String ALL = "host all all 127.0.0.0/8 scram-sha-256";

    private static final int LIMIT_SECONDS = 60;

    /** Replaces programs that need a whole machine. If there is a file {@code free}, it contains the free space in KiB. */
    private static final String MACHINE = """
            set -eu
            folder=$1 address=$2 bin=$3
            mkdir "$folder/programs" "$folder/disk" "$folder/run" "$folder/units"
            [ -z "$4" ] || mount -t tmpfs -o "mode=755,size=$4" tmpfs "$folder/disk"
            mkdir "$folder/disk/lib"
            program() { cat >"$folder/programs/$1"; chmod 755 "$folder/programs/$1"; }
            program runuser <<'END'
            #!/bin/sh
            shift 3
            exec unshare --user --map-user=postgres --map-group=postgres -- "$@"
            END
            program hostname <<END
            #!/bin/sh
            echo $address
            END
            program df <<END
            #!/bin/sh
            [ -e "$folder/disk/free" ] || exec /bin/df "\\$@"
            echo Filesystem
            echo disk 0 0 \\$(cat "$folder/disk/free")
            END
            program systemctl <<'END'
            #!/bin/sh
            case "$*" in
                show*ActiveState*)
                    if kill -0 "$(head -n 1 "$FOLDER/disk/data/postmaster.pid")" 2>/dev/null; then echo active; else echo failed; fi
                    exit
                    ;;
                show*) exec head -n 1 "$FOLDER/disk/data/postmaster.pid" ;;
                start*)
                    [ ! -e /var/lib/muster/hold-postgres ] || exit 0
                    # Otherwise PostgreSQL takes the id of a killed server that is not collected yet for that of a running one.
                    sleep 0.5
                    set -- start -l "$FOLDER/server.log"
                    ;;
                stop*) set -- stop ;;
                *) exit 0 ;;
            esac
            # A service inherits no open files from the program that starts it, such as that of a lock.
            exec runuser -u postgres -- "$BIN/pg_ctl" -s -w -m fast -D "$FOLDER/disk/data" "$@" 8>&-
            END
            mount --bind "$folder/disk/lib" /var/lib
            mount --bind "$folder/run" /run
            mount --bind "$folder/units" /etc/systemd/system
            echo ready
            # Collects killed processes, which exec would not.
            while :; do sleep 0.2; done
            """;

    private final String name;
    private final String address;
    private final int port;
    private final Path folder;
    private final Process machine;

    TestHost(String name, String address, int port, Path parent) throws IOException {
        this(name, address, port, parent, "");
    }

    /** @param disk the size of the file system with the server's data and {@code /var/lib}, such as 300m; empty for the test's own */
    TestHost(String name, String address, int port, Path parent, String disk) throws IOException {
        this.name = name;
        this.address = address;
        this.port = port;
        this.folder = Files.createDirectories(parent.resolve(name + " host"));
        this.machine = new ProcessBuilder(
                        "unshare",
                        "--map-root-user",
                        "--mount",
                        "--pid",
                        "--fork",
                        "--kill-child",
                        "--mount-proc",
                        "sh",
                        "-c",
                        MACHINE,
                        "sh",
                        folder.toString(),
                        address,
                        programs().toString(),
                        disk)
                .redirectError(folder.resolve("machine.log").toFile())
                .start();
        if (!"ready".equals(machine.inputReader().readLine())) {
            throw new AssertionError("no machine for " + name);
        }
    }

    /** Starts db1 with its standbys. Adds each host to the list before it starts anything there. */
    static void replicate(int servers, Path folder, String disk, List<TestHost> hosts)
            throws IOException, InterruptedException {
        int port = freePort();
        for (int i = 1; i <= servers; i++) {
            hosts.add(new TestHost("db" + i, "127.0.3." + i, port, folder, disk));
        }
        TestHost first = hosts.getFirst();
        first.create(List.of(ALL, REPLICATION));
        first.start();
        first.sql(
                "ALTER ROLE ann PASSWORD '%s'".formatted(PASSWORD.replace("'", "''")),
                "CREATE ROLE repl LOGIN REPLICATION PASSWORD 'for a standby'",
                "CREATE TABLE t (id int PRIMARY KEY)",
                "INSERT INTO t SELECT generate_series(1, 1000)");
        for (TestHost standby : hosts.subList(1, servers)) {
            standby.script("""
                    PGPASSWORD='for a standby' owner "$bin/pg_basebackup" -D "$data" -R -c fast -C -S %s -h 127.0.3.1 -p %d -U repl
                    """.formatted(standby.name(), port));
            standby.configure(List.of(ALL, REPLICATION));
            standby.start();
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    String name() {
        return name;
    }

    Path data() {
        return folder.resolve("disk/data");
    }

    /** The host's own file system, as other processes reach it. */
    Path disk() {
        return Path.of("/proc/%d/root%s".formatted(inside(), folder.resolve("disk")));
    }

    private long inside() {
        return machine.toHandle().children().findFirst().orElseThrow().pid();
    }

    URI client() {
        return URI.create("postgresql://%s:%d/postgres".formatted(address, port));
    }

    PlainHosts.Server place() {
        return new PlainHosts.Server(name, client().toString(), address, null, null);
    }

    Shell.Result run(ShellCommand command, Duration deadline) throws InterruptedException {
        try {
            // A command may be too long for an argument.
            Path script = Files.writeString(Files.createTempFile(folder, "script", ""), command.text());
            Path out = Files.createTempFile(folder, "out", "");
            Path err = Files.createTempFile(folder, "err", "");
            Process process = new ProcessBuilder(
                            "nsenter",
                            "--target=" + inside(),
                            "--user",
                            "--mount",
                            "--pid",
                            "--preserve-credentials",
                            "env",
                            "PATH=%s/programs:/usr/sbin:/usr/bin:/sbin:/bin".formatted(folder),
                            "FOLDER=" + folder,
                            "BIN=" + programs(),
                            "sh",
                            script.toString())
                    .redirectInput(Path.of("/dev/null").toFile())
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile())
                    .start();
            if (!process.waitFor(Math.min(LIMIT_SECONDS, deadline.toSeconds()), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new ClusterException(
                        FakeError.FAILED.with("%s: no end: %s".formatted(name, Files.readString(err))));
            }
            return new Shell.Result(process.exitValue(), Files.readString(out), Files.readString(err));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs a script that must succeed. {@code $bin} is the folder of PostgreSQL's programs, {@code $data} the data directory. */
    String script(String text) throws InterruptedException {
        Shell.Result result = run(
                ShellCommand.recorded("set -eu; bin=%s; data=%s; cd /; owner() { runuser -u postgres -- \"$@\"; }\n%s"
                        .formatted(programs(), ShellCommand.quote(data().toString()), text)),
                Duration.ofSeconds(LIMIT_SECONDS));
        if (!result.ok()) {
            throw new AssertionError("%s: %s: %s".formatted(name, text, result));
        }
        return result.out().strip();
    }

    /** Runs SQL as the superuser, each statement in its own transaction. */
    String sql(String... statements) throws InterruptedException {
        StringBuilder command =
                new StringBuilder("owner \"$bin/psql\" -XAtqw -v ON_ERROR_STOP=1 -h \"$data/../..\" -p %d -U %s -d shop"
                        .formatted(port, SUPERUSER));
        Stream.of(statements).forEach(each -> command.append(" -c ").append(ShellCommand.quote(each)));
        return script(command.toString());
    }

    /** Creates a cluster with these lines in {@code pg_hba.conf}. It has a database shop, and none that is called postgres. */
    void create(List<String> access) throws InterruptedException {
        script("""
                owner "$bin/initdb" -D "$data" -U %s -A trust -E UTF8 --locale=C -N >/dev/null
                echo 'ALTER DATABASE postgres RENAME TO shop' | owner "$bin/postgres" --single -D "$data" template1 >/dev/null
                """.formatted(SUPERUSER));
        configure(access);
    }

    /** Writes this host's own configuration. */
    void configure(List<String> access) throws InterruptedException {
        script("""
                cat >"$data/postgresql.conf" <<'END'
                # the configuration of %s
                listen_addresses = '%s'
                port = %d
                unix_socket_directories = '%s'
                fsync = off
                wal_log_hints = on
                wal_keep_size = 256MB
                shared_buffers = 16MB
                wal_retrieve_retry_interval = 200ms
                dynamic_shared_memory_type = mmap
                END
                cat >"$data/pg_hba.conf" <<'END'
                local all all trust
                %s
                END
                """.formatted(name, address, port, folder, String.join("\n", access)));
    }

    /** Makes the host's own file system full, except for these MiB. */
    void fillDisk(int free) {
        resizeDisk("$(($(/bin/df --output=used -B1 \"$disk\" | tail -n 1) + (%d << 20)))".formatted(free));
    }

    /** Enlarges that file system, or makes it smaller. */
    void resizeDisk(String size) {
        try {
            script("disk=${data%%/*}; mount -o \"remount,size=%s\" \"$disk\"".formatted(size));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    void start() throws InterruptedException {
        script("owner \"$bin/pg_ctl\" start -s -w -D \"$data\" -l \"$data/../../server.log\"");
    }

    static Path programs() {
        try (Stream<Path> versions = Files.list(Path.of("/usr/lib/postgresql"))) {
            return versions.map(version -> version.resolve("bin"))
                    .filter(Files::isDirectory)
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends all processes of the host. */
    @Override
    public void close() {
        machine.toHandle().descendants().forEach(ProcessHandle::destroyForcibly);
        machine.destroyForcibly();
    }
}
