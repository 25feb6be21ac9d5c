package muster.lab.k3s;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.UUID;
import muster.lab.LabFolder;

/**
 * The paths of the files of a K3s cluster on this machine. Each server's root file system has several layers:
 * Debian, the folder {@code layer} for all servers, and {@code n1/upper} for one server.
 */
final class K3sFolder {

    private static final List<String> SCRIPTS =
            List.of("k3s-init.sh", "start-servers.sh", "create-rootfs.sh", "machine.sh");

    private final LabFolder folder;

    K3sFolder(Path path) {
        this.folder = new LabFolder(path);
    }

    /** Returns the folder with the paths that all kinds of labs have. */
    LabFolder lab() {
        return folder;
    }

    Path path() {
        return folder.path();
    }

    Path kubeconfig() {
        return path().resolve("kubeconfig");
    }

    Path ssh() {
        return path().resolve("ssh_config");
    }

    Path key() {
        return path().resolve("id_ed25519");
    }

    Path knownHosts() {
        return path().resolve("known_hosts");
    }

    /**
     * The file with the name of the network interface to the servers. It is written before the interface is
     * created.
     */
    Path link() {
        return path().resolve("link");
    }

    Path log() {
        return path().resolve("first.log");
    }

    Path console(String server) {
        return path().resolve(server).resolve("console.log");
    }

    Path layer(String file) {
        return path().resolve("layer").resolve(file);
    }

    /** A file of a single server. */
    Path upper(String server, String file) {
        return path().resolve(server).resolve("upper").resolve(file);
    }

    /** The folder {@code agent/images} of one server. */
    Path images(String server) {
        return path().resolve(server).resolve("data").resolve("agent").resolve("images");
    }

    /**
     * The root file system for the servers of all labs on this machine. Its name contains a digest of the script
     * that creates it, so that a changed script creates a new one.
     */
    static Path root() {
        UUID recipe = UUID.nameUUIDFromBytes(resource("create-rootfs.sh").getBytes(StandardCharsets.UTF_8));
        return Path.of("/var/cache/muster", "k3s-root-" + recipe.toString().substring(0, 8));
    }

    /** Creates the folder with the scripts and a subfolder for each server. Deletes an existing folder first. */
    void make(List<K3sServer> servers) {
        folder.delete();
        try {
            Files.createDirectories(path());
            Files.setPosixFilePermissions(path(), PosixFilePermissions.fromString("rwx------"));
            for (String script : SCRIPTS) {
                Files.writeString(path().resolve(script), resource(script));
            }
            for (K3sServer server : servers) {
                for (String each : List.of("upper", "work", "root", "data", "kubelet")) {
                    Files.createDirectories(path().resolve(server.name()).resolve(each));
                }
            }
        } catch (IOException e) {
            throw folder.unwritable(e);
        }
    }

    /** Writes a file, and creates its parent folders. */
    void put(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw folder.unwritable(e);
        }
    }

    /** Returns the text of a resource file. */
    static String resource(String name) {
        try (InputStream file = K3sFolder.class.getResourceAsStream(name)) {
            if (file == null) {
                throw new IllegalStateException("resource missing: " + name);
            }
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new IllegalStateException("resource unreadable: " + name, e);
        }
    }
}
