package muster.postgres.reconcile;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import muster.postgres.ProcessTree;

/**
 * A disk that can lose power: an ext4 file system in an image file on a loop device. Copying the image loses all data that the kernel has not
 * written yet, as a power failure does.
 */
final class PoweredDisk implements AutoCloseable {

    private static final long BYTES = 512L << 20;

    private final Path image;
    private final Path mounted;

    private PoweredDisk(Path image, Path mounted) {
        this.image = image;
        this.mounted = mounted;
    }

    /** The reason why this machine cannot create such a disk; empty if it can. */
    static Optional<String> lacking(Path folder) {
        if (!System.getProperty("user.name").equals("root")) {
            return Optional.of("only root may mount a loop device");
        }
        try (PoweredDisk _ = make(Files.createDirectory(folder.resolve("trial")))) {
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Creates and mounts a disk. */
    static PoweredDisk make(Path folder) throws IOException {
        PoweredDisk disk = new PoweredDisk(folder.resolve("image"), Files.createDirectories(folder.resolve("disk")));
        try (RandomAccessFile file = new RandomAccessFile(disk.image.toFile(), "rw")) {
            file.setLength(BYTES);
        }
        run("mkfs.ext4", "-q", "-F", disk.image.toString());
        disk.mount();
        return disk;
    }

    /** The mount point. */
    Path mounted() {
        return mounted;
    }

    /** Waits until all data written so far is on the disk. */
    void sync() throws IOException {
        run("sync", "-f", mounted.toString());
    }

    /** Kills a server that runs on this disk, copies the image in its current state, and mounts the copy. */
    void cutPower(TestServer server) throws IOException {
        long postmaster = Long.parseLong(
                Files.readAllLines(server.data().resolve("postmaster.pid")).getFirst());
        ProcessTree.kill(ProcessHandle.of(postmaster).orElseThrow());
        Path cut = image.resolveSibling("image.cut");
        run("cp", "--sparse=always", image.toString(), cut.toString());
        run("umount", mounted.toString());
        Files.move(cut, image, StandardCopyOption.REPLACE_EXISTING);
        mount();
    }

    private void mount() throws IOException {
        run("mount", "-o", "loop", image.toString(), mounted.toString());
    }

    @Override
    public void close() {
        try {
            run("umount", "--lazy", mounted.toString());
            Files.delete(image);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void run(String... words) throws IOException {
        Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        try {
            if (process.waitFor() != 0) {
                throw new IOException("%s: %s".formatted(String.join(" ", words), output));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }
}
