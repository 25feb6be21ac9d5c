package muster.lab.k3s;

import com.google.errorprone.annotations.CompileTimeConstant;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import muster.engine.error.UserException;
import muster.lab.LabError;

/** Checks whether this machine has enough free disk space for a cluster. */
final class DiskSpaceCheck {

    private static final long GIB = 1L << 30;

    /**
     * The space for etcd's disk of 2 GiB, which is rarely full, the files that the K3s program unpacks, and the
     * data of pods.
     */
    private static final long EACH_SERVER_BYTES = 2 * GIB;

    private static final long ROOT_BYTES = GIB;

    private DiskSpaceCheck() {}

    /**
     * Requires enough free disk space.
     *
     * @throws UserException if there is not enough
     */
    static void require(Path folder, K3sLabSpec spec) {
        long archives = spec.images().stream().mapToLong(DiskSpaceCheck::size).sum();
        // Each image archive is stored three times: as the archive, as unpacked layers, and as the snapshots for
        // containers.
        long each = EACH_SERVER_BYTES + size(spec.program()) + 3 * archives;
        require(folder, spec.servers() * each, "set MUSTER_STATE_HOME to another folder");
        if (!Files.isDirectory(K3sFolder.root())) {
            require(K3sFolder.root(), ROOT_BYTES, "free disk space there");
        }
    }

    private static void require(Path place, long bytes, @CompileTimeConstant String remedy) {
        Path there = existing(place);
        try {
            long free = Files.getFileStore(there).getUsableSpace();
            if (free < bytes) {
                throw new UserException(
                        LabError.DISK_SPACE_MISSING.with(
                                place, "%.1f".formatted((double) free / GIB), "%.1f".formatted((double) bytes / GIB)),
                        remedy);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the free space of %s".formatted(there), e);
        }
    }

    private static Path existing(Path place) {
        Path parent = place.getParent();
        return Files.exists(place) || parent == null ? place : existing(parent);
    }

    private static long size(Path file) {
        try {
            return Files.size(file);
        } catch (IOException e) {
            throw new UserException(LabError.FILE_UNREADABLE.with(file, e), "name another file", e);
        }
    }
}
