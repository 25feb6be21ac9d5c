package muster.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import muster.engine.command.ShellCommand;
import muster.engine.error.ErrorMessage;
import muster.engine.error.UserException;
import muster.engine.storage.ByteSize;
import muster.lab.Distribution;

/**
 * Runs the programs of a trial restore, in two ways (ADR 0025). The copy, and whatever may run a backup's code, has no network, is never root,
 * and sees only {@code /usr} and {@code /copy}. A backup tool reads what the user can read, and writes only to the copy's folder. All are
 * killed if space runs out, or if the thread that created this object is interrupted.
 */
final class RestoreSandbox implements AutoCloseable {
    /** In the range that Debian and systemd leave without accounts, and not one of the lab's. */
    private static final int SEPARATE_USER = 65_533;

    private static final long LEAST_RESERVE = 32L << 20;
    private static final long MOST_RESERVE = 1L << 30;
    private static final List<String> SYSTEM = List.of(
            "/usr", "/bin", "/sbin", "/lib", "/lib64", "/etc/ld.so.cache", "/etc/alternatives", "/etc/locale.alias");

    private final Path folder;
    private final Map<String, String> environment;
    private final int owner;
    private final List<String> bubblewrap;
    private final List<String> mounts = new ArrayList<>();
    private final List<SandboxProcess> processes = new CopyOnWriteArrayList<>();
    private final List<Path> mounted = new ArrayList<>();
    private final long freeAtStart;
    private final long reserve;
    private final Thread watchdog;
    private volatile boolean full;

    RestoreSandbox(Path folder, Map<String, String> environment) throws IOException {
        this.folder = folder;
        this.environment = environment;
        owner = (Integer) Files.getAttribute(folder, "unix:uid");
        freeAtStart = free();
        reserve = Math.clamp(freeAtStart / 10, LEAST_RESERVE, MOST_RESERVE);
        // In a session of its own, a program does not get the terminal's Ctrl-C, which would look like a defect of the
        // backup.
        bubblewrap = List.of(
                require("setsid", "util-linux").toString(),
                require("bwrap", "bubblewrap").toString(),
                "--die-with-parent",
                "--new-session",
                "--unshare-pid",
                "--unshare-ipc",
                "--cap-drop",
                "ALL");
        requireSpace(LEAST_RESERVE);
        give(Files.createDirectory(copy()));
        give(Files.createDirectory(copy().resolve("tmp")));
        give(Files.createDirectory(folder.resolve("settings")));
        Files.createDirectory(scratch());
        setting("passwd", "muster:x:%1$d:%1$d::/copy:/bin/sh\n".formatted(owner == 0 ? SEPARATE_USER : owner));
        SandboxProcess.Ended trial = run(List.of("true"));
        if (!trial.ok()) {
            throw new UserException(
                    BackupError.NO_SANDBOX.with(trial.reason()), "allow user namespaces, or run the command with sudo");
        }
        Thread worker = Thread.currentThread();
        watchdog = Thread.ofPlatform().daemon().start(() -> watch(worker));
    }

    private void watch(Thread worker) {
        while (!Thread.currentThread().isInterrupted()) {
            if (free() < reserve) {
                full = true;
            }
            if (full || worker.isInterrupted()) {
                processes.forEach(SandboxProcess::close);
            }
            LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
        }
    }

    private long free() {
        return folder.toFile().getUsableSpace();
    }

    /** By how many bytes the file system has filled since the start. */
    long written() {
        return Math.max(0, freeAtStart - free());
    }

    void requireSpace(long bytes) {
        long spare = Math.max(0, free() - reserve);
        if (bytes > spare) {
            throw spaceProblem(
                    BackupError.NO_SPACE.with(ByteSize.describe(bytes), folder.getParent(), ByteSize.describe(spare)));
        }
    }

    /** Throws if space has run out. Then no failure of a program says anything about the backup. */
    void requireNotFull() {
        if (full || free() < reserve) {
            throw spaceProblem(
                    BackupError.SPACE_EXHAUSTED.with(ByteSize.describe(freeAtStart - reserve), folder.getParent()));
        }
    }

    private static RestoreProblem spaceProblem(ErrorMessage message) {
        return RestoreProblem.undecided(message, "name a folder on a larger disk with --work-dir");
    }

    /** What the copy sees as {@code /copy}. Once a server has run there, no path below it may be followed. */
    Path copy() {
        return folder.resolve("copy");
    }

    /** A folder that the copy does not see. */
    Path scratch() {
        return folder.resolve("scratch");
    }

    /** Writes a file that the copy can only read, and returns its path there. */
    String setting(String name, String text) throws IOException {
        give(Files.writeString(folder.resolve("settings").resolve(name), text));
        return "/settings/" + name;
    }

    /** Moves a file from {@link #scratch} into {@code /copy}. */
    void handOver(Path file) throws IOException {
        give(file);
        Files.move(file, copy().resolve(file.getFileName()), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Gives the copy's user all that a backup tool has written. */
    void handOverAll() throws IOException {
        try (Stream<Path> all = Files.walk(copy())) {
            for (Iterator<Path> each = all.iterator(); each.hasNext(); ) {
                give(each.next());
            }
        }
    }

    private void give(Path path) throws IOException {
        if (owner == 0) {
            Files.setAttribute(path, "unix:uid", SEPARATE_USER, LinkOption.NOFOLLOW_LINKS);
        }
    }

    Optional<Path> find(String program) {
        return Stream.of((environment.getOrDefault("PATH", "") + ":/usr/bin:/bin").split(":", -1))
                .filter(each -> each.startsWith("/"))
                .map(each -> Path.of(each, program))
                .filter(Files::isExecutable)
                .findFirst();
    }

    Path require(String program, String debianPackage) {
        return find(program)
                .orElseThrow(() ->
                        RestoreProblem.lacks(program, Distribution.current().install(debianPackage)));
    }

    /** Lets the copy read an installed program or its folder, and returns its path there. */
    String expose(Path installed) throws IOException {
        Path real = installed.toRealPath();
        if (!real.startsWith("/usr") && mounted.stream().noneMatch(real::startsWith)) {
            mount("--ro-bind", real, real);
        }
        return real.toString();
    }

    /** Gives the copy an empty folder of its own at this path; false if the path is taken. */
    boolean provide(Path inside) throws IOException {
        String path = inside.normalize().toString();
        if (!path.matches("/(?!(usr|s?bin|lib\\w*|etc|proc|dev|copy|settings)(/|$)).+")
                || mounted.stream().anyMatch(Path.of(path)::startsWith)) {
            return false;
        }
        Path own = Files.createTempDirectory(folder, "tablespace");
        give(own);
        mount("--bind", own, Path.of(path));
        return true;
    }

    private void mount(String how, Path outside, Path inside) {
        // Left to itself, bubblewrap closes the parent to other users.

        mounts.addAll(List.of("--dir", String.valueOf(inside.getParent()), how, outside.toString(), inside.toString()));
        mounted.add(inside);
    }

    /** Returns the words that run a command as the copy. */
    List<String> confined(List<String> command) {
        List<String> words = new ArrayList<>(bubblewrap);
        words.addAll(List.of("--unshare-net", "--unshare-uts", "--proc", "/proc", "--dev", "/dev", "--dir", "/etc"));
        SYSTEM.forEach(path -> words.addAll(List.of("--ro-bind-try", path, path)));
        words.addAll(List.of(
                "--bind",
                copy().toString(),
                "/copy",
                "--ro-bind",
                folder.resolve("settings").toString(),
                "/settings",
                "--symlink",
                "/settings/passwd",
                "/etc/passwd"));
        words.addAll(mounts);
        words.addAll(List.of("--remount-ro", "/", "--chdir", "/"));
        if (owner == 0) {
            words.addAll(List.of(
                    "--cap-add",
                    "CAP_SETUID",
                    "--cap-add",
                    "CAP_SETGID",
                    "/usr/bin/setpriv",
                    "--reuid=" + SEPARATE_USER,
                    "--regid=" + SEPARATE_USER,
                    "--clear-groups",
                    "--inh-caps=-all"));
        }
        words.addAll(List.of(
                "/usr/bin/env",
                "--chdir=/copy",
                "PATH=/usr/bin:/bin",
                "HOME=/copy",
                "TMPDIR=/copy/tmp",
                "LC_ALL=C",
                "TZ=UTC"));
        words.addAll(command);
        return words;
    }

    SandboxProcess start(List<String> command) throws IOException {
        return launch(command, confined(command), Map.of(), ProcessBuilder.Redirect.PIPE);
    }

    SandboxProcess.Ended run(List<String> command) throws IOException {
        return start(command).finish();
    }

    /** Only for programs that run no code from their input: through /proc, such code could open the file again to write. */
    SandboxProcess.Ended run(List<String> command, Path input) throws IOException {
        return launch(command, confined(command), Map.of(), ProcessBuilder.Redirect.from(input.toFile()))
                .finish();
    }

    /** Starts a backup tool, with the user's variables. */
    SandboxProcess tool(List<String> command, boolean network) throws IOException {
        List<String> words = new ArrayList<>(bubblewrap);
        words.addAll(List.of(
                "--ro-bind",
                "/",
                "/",
                "--proc",
                "/proc",
                "--dev",
                "/dev",
                "--bind",
                folder.toString(),
                folder.toString(),
                "--setenv",
                "TMPDIR",
                scratch().toString(),
                "--setenv",
                "LC_ALL",
                "C.UTF-8",
                "--unsetenv",
                "LANGUAGE"));
        if (!network) {
            words.add("--unshare-net");
        }
        if (owner == 0) {
            Stream.of("CAP_DAC_OVERRIDE", "CAP_CHOWN", "CAP_FOWNER")
                    .forEach(right -> words.addAll(List.of("--cap-add", right)));
        }
        words.addAll(command);
        return launch(command, words, environment, ProcessBuilder.Redirect.PIPE);
    }

    private SandboxProcess launch(
            List<String> command, List<String> words, Map<String, String> variables, ProcessBuilder.Redirect input)
            throws IOException {
        processes.removeIf(SandboxProcess::hasEnded);
        SandboxProcess process = new SandboxProcess(command.getFirst(), words, variables, input);
        processes.add(process);
        return process;
    }

    /** Returns the words that run a script. */
    static List<String> shell(ShellCommand script) {
        return List.of("sh", "-c", script.text(), "sh");
    }

    @Override
    public void close() {
        watchdog.interrupt();
        processes.forEach(SandboxProcess::close);
    }
}
