package muster.backups;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import muster.engine.command.ShellCommand;
import muster.engine.storage.ByteSize;

/** The content of a backup's file, without its compression. Reading throws a {@link RestoreProblem} if the file is cut or damaged. */
final class BackupStream implements AutoCloseable {
    private static final int HEAD = 1 << 18;
    private static final int BLOCK = 1 << 16;
    private static final int MOST_LAYERS = 3;
    private static final int MAGIC = 8;
    private static final int LINE_ENDS_BY_CHANCE = 2;
    private static final Map<String, String> COMPRESSORS = Map.of(
            "1f8b",
            "gzip",
            "28b52ffd",
            "zstd",
            "502a4d18",
            "zstd",
            "fd377a585a00",
            "xz",
            "425a68",
            "bzip2",
            "04224d18",
            "lz4");

    private final RestoreSandbox sandbox;
    private final Path file;
    private final long size;
    private final List<String> layers = new ArrayList<>();
    private final List<SandboxProcess> programs = new ArrayList<>();
    private final AtomicLong position = new AtomicLong();
    private final InputStream raw;
    private InputStream stream;

    BackupStream(RestoreSandbox sandbox, Path file) throws IOException {
        this.sandbox = sandbox;
        this.file = file;
        size = Files.size(file);
        raw = Files.newInputStream(file);
        stream = buffered((bytes, from, length) -> {
            int read = raw.read(bytes, from, length);
            position.addAndGet(Math.max(0, read));
            return read;
        });
        try {
            for (int layer = 0; layer == layers.size() && layer < MOST_LAYERS; layer++) {
                decompress();
            }
        } catch (IOException | RestoreProblem e) {
            close();
            throw e;
        }
    }

    private void decompress() throws IOException {
        String magic = HexFormat.of().formatHex(peek(MAGIC));
        if (magic.startsWith("504b0304") && layers.isEmpty()) {
            unzip();
        }
        for (Map.Entry<String, String> compressor : COMPRESSORS.entrySet()) {
            if (magic.startsWith(compressor.getKey())) {
                String name = compressor.getValue();
                requireNoTerminal();
                layers.add(name);
                through(
                        sandbox.start(List.of(
                                sandbox.expose(sandbox.require(name, name.equals("xz") ? "xz-utils" : name)), "-dc")),
                        ended -> RestoreProblem.unreadable(file, ended.reason()));
            }
        }
    }

    private void unzip() throws IOException {
        try (ZipFile directory = new ZipFile(file.toFile(), ISO_8859_1)) {
            if (directory.stream().filter(entry -> !entry.isDirectory()).count() > 1) {
                throw RestoreProblem.undecided(
                        BackupError.BACKUP_NOT_KNOWN.with(file.getFileName(), "a zip of several files"),
                        "unpack it, and verify the folder");
            }
        } catch (ZipException | EOFException e) {
            String reason = String.valueOf(e.getMessage());
            throw reason.contains("encrypted") ? NoBackup.encrypted(file) : RestoreProblem.cut(file, reason);
        }
        layers.add("zip");
        // Unlike ZipFile, it compares the checksum.
        ZipInputStream zip = new ZipInputStream(stream, ISO_8859_1);
        stream = buffered((bytes, from, length) -> {
            try {
                int read = zip.read(bytes, from, length);
                while (read < 0 && zip.getNextEntry() != null) {
                    read = zip.read(bytes, from, length);
                }
                return read;
            } catch (ZipException | EOFException e) {
                throw RestoreProblem.unreadable(file, String.valueOf(e.getMessage()));
            }
        });
    }

    /** Refuses binary content in which every LF follows a CR. */
    void requireNoTerminal() throws IOException {
        String head = head();
        if (!Pattern.compile("[^\r]\n").matcher(head).find()
                && head.chars().filter(each -> each == '\n').count() > LINE_ENDS_BY_CHANCE) {
            throw RestoreProblem.broken(
                    BackupError.BACKUP_THROUGH_TERMINAL.with(file.getFileName()),
                    "remove -t from the job's docker exec, kubectl exec or ssh");
        }
    }

    /** Replaces the content by what a program makes of it. */
    void through(SandboxProcess program, Function<SandboxProcess.Ended, RestoreProblem> failure) {
        programs.add(program);
        InputStream source = stream;
        FutureTask<Boolean> feeding = new FutureTask<>(() -> feed(source, program));
        Thread.ofPlatform().daemon().start(feeding);
        stream = buffered((bytes, from, length) -> {
            int read = program.output().read(bytes, from, length);
            if (read < 0) {
                SandboxProcess.Ended ended = program.await();
                await(feeding);
                if (!ended.ok()) {
                    throw failure.apply(ended);
                }
            }
            return read;
        });
    }

    /** Reads the source to its end even if the program has ended, because a checksum comes last. */
    private static boolean feed(InputStream source, SandboxProcess program) throws IOException {
        try (PrintStream input = new PrintStream(program.input(), false, UTF_8)) {
            source.transferTo(input);
            return input.checkError();
        }
    }

    private static void await(FutureTask<Boolean> feeding) throws IOException {
        try {
            feeding.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RestoreProblem problem) {
                throw problem;
            }
            throw new IOException(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    /** Returns the next 256 kB, one character for each byte, and does not consume them. */
    String head() throws IOException {
        return new String(peek(HEAD), ISO_8859_1);
    }

    private byte[] peek(int length) throws IOException {
        stream.mark(length);
        byte[] bytes = stream.readNBytes(length);
        stream.reset();
        return bytes;
    }

    InputStream content() {
        return stream;
    }

    /** Writes the content to a file, as long as there is space. */
    void save(Path target) throws IOException {
        if (layers.isEmpty()) {
            sandbox.requireSpace(size);
            Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING);
            Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rw-------"));
            return;
        }
        try (OutputStream out = Files.newOutputStream(target)) {
            byte[] block = new byte[HEAD];
            for (int read = stream.read(block); read >= 0; read = stream.read(block)) {
                sandbox.requireNotFull();
                out.write(block, 0, read);
            }
        }
    }

    /** Unpacks the content, which is a tar, into a new folder of the copy. Links are left out, since they lead out of the backup. */
    void untar(String folder) throws IOException {
        sandbox.requireSpace(size);
        ShellCommand tar = ShellCommand.script("""
            mkdir -p "$1" && tar -x --ignore-zeros -C "$@" && chmod -R u+rwX "$1" && find "$1" ! -type d ! -type f -delete
            """, folder);
        if (layers.size() > 1 || layers.contains("zip")) {
            through(sandbox.start(RestoreSandbox.shell(tar)), ended -> RestoreProblem.unreadable(file, ended.reason()));
            stream.transferTo(OutputStream.nullOutputStream());
            return;
        }
        // Two pipes fewer make this as fast as tar by hand.
        SandboxProcess.Ended ended = sandbox.run(
                RestoreSandbox.shell(
                        layers.isEmpty()
                                ? tar
                                : tar.with(
                                        "-I",
                                        sandbox.expose(
                                                sandbox.find(layers.getFirst()).orElseThrow()))),
                file);
        if (!ended.ok()) {
            throw RestoreProblem.unreadable(file, ended.reason());
        }
    }

    Path file() {
        return file;
    }

    /** Adds the compression to the name of a kind of backup. */
    String describe(String kind) {
        return layers.isEmpty() ? kind : "%s (%s)".formatted(kind, String.join(", ", layers));
    }

    String progress() {
        return "%d%% of %s".formatted(100 * position.get() / Math.max(1, size), ByteSize.describe(size));
    }

    @Override
    public void close() throws IOException {
        raw.close();
        programs.forEach(SandboxProcess::close);
    }

    private interface BlockSource {
        int read(byte[] bytes, int from, int length) throws IOException;
    }

    private static InputStream buffered(BlockSource source) {
        return new BufferedInputStream(
                new InputStream() {
                    @Override
                    public int read(byte[] bytes, int from, int length) throws IOException {
                        return source.read(bytes, from, length);
                    }

                    @Override
                    public int read() throws IOException {
                        byte[] one = readNBytes(1);
                        return one.length == 0 ? -1 : Byte.toUnsignedInt(one[0]);
                    }
                },
                BLOCK);
    }
}
