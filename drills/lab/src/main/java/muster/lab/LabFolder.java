package muster.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.fault.NodeGuard;
import muster.engine.fault.PacketFilters;
import muster.engine.fault.ServerScripts;
import muster.engine.member.StoreKind;
import muster.engine.storage.Folders;

/**
 * The paths of a lab's files.
 *
 * @param path the lab's folder, such as {@code ~/.local/state/muster/lab}
 */
public record LabFolder(Path path) {

    /** The permissions of a directory that only its owner may access. */
    static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private static final List<String> RESOURCES = List.of(
            "first-process.sh",
            "machine-proxy.sh",
            "etcd.sh",
            "etcd-replace.sh",
            "etcd-gateway.sh",
            "lab-quota.sh",
            "disk.sh",
            "disk-etcd.sh",
            "disk-postgres.sh",
            "identity.sh",
            "delay-packets.pl",
            "server-sandbox.sh",
            "template.sh",
            "server-backup.sh",
            "server-clock.sh",
            "node-process.sh",
            "node-sandbox.sh",
            "hba.conf");

    /**
     * Resolves symbolic links, so that the path is unique: the lab's processes are identified by the paths in their
     * arguments.
     */
    public LabFolder {
        path = withoutLinks(path.toAbsolutePath());
    }

    private static Path withoutLinks(Path path) {
        Path parent = path.getParent();
        try {
            if (Files.exists(path) || parent == null) {
                return path.toRealPath();
            }
        } catch (IOException e) {
            throw new UserException(
                    LabError.FOLDER_UNREADABLE.with(path, e), Suggestion.of("make it readable: ls -ld %s", path), e);
        }
        return withoutLinks(parent).resolve(path.getFileName());
    }

    /** The description of the lab: {@link LabFacts} as JSON. */
    public Path facts() {
        return path.resolve("lab.json");
    }

    /**
     * The data that the launcher needs to enter the lab: four lines NAME=VALUE. Written when the lab has become
     * healthy.
     */
    public Path enter() {
        return path.resolve("enter");
    }

    /**
     * The folder with the sockets at which tools on this machine reach the members. Only the lab's owner may access
     * it. It is a symbolic link to a folder with a short path if this path is too long for a socket address.
     */
    Path relays() {
        return path.resolve("relays");
    }

    /** The PostgreSQL password file, for {@code PGPASSFILE}. */
    Path passwords() {
        return path.resolve("pgpass");
    }

    /** The lock for commands that start or stop the lab. It is not deleted with the folder. */
    Path lock() {
        return path.resolveSibling(path.getFileName() + ".lock");
    }

    /** The lock that all commands that use the lab share. It is not deleted with the folder. */
    Path usage() {
        return path.resolveSibling(path.getFileName() + ".usage");
    }

    /** The script of the first process. */
    Path firstProcess() {
        return path.resolve("first-process.sh");
    }

    /** The standard error of the first process. */
    Path firstProcessLog() {
        return path.resolve("first-process.log");
    }

    /** Refuses a lab whose scripts for PostgreSQL, or else for etcd, lack the verbs of this version of Muster. */
    void requireCurrentScripts(boolean postgres) {
        requireScript(postgres ? path.resolve("server-copies.sh") : memberScript());
    }

    /** Refuses a lab that was started before Muster had drills on backups. */
    void requireBackupScript() {
        requireScript(path.resolve("server-backup.sh"));
    }

    private static void requireScript(Path script) {
        if (!Files.exists(script)) {
            throw new UserException(LabError.LAB_OF_EARLIER_VERSION.with(), "muster lab down && muster lab up");
        }
    }

    /** The script that starts, stops and checks a member of a service. */
    Path script(LabService service) {
        return switch (service) {
            case ETCD -> memberScript();
            case POSTGRES -> serverScript();
            case NODES -> path.resolve("node-process.sh");
        };
    }

    /** The script that starts, stops and checks an etcd member. */
    Path memberScript() {
        return path.resolve("etcd.sh");
    }

    /** The script that starts, stops and checks a PostgreSQL server, and changes its primary. */
    Path serverScript() {
        return path.resolve("server.sh");
    }

    /** The folder with the templates of data directories. It is not deleted with the lab's folder. */
    Path templates() {
        return path.resolveSibling(path.getFileName() + ".templates");
    }

    /** The script that deletes an etcd member's data and replaces the member. */
    Path replaceScript() {
        return path.resolve("etcd-replace.sh");
    }

    /** The script that fills etcd's space quota and frees it again. */
    Path quotaScript() {
        return path.resolve("lab-quota.sh");
    }

    /** The script that fills the file system of a member's data and frees it again. */
    Path diskScript() {
        return path.resolve("disk.sh");
    }

    /** The script that creates and deletes packet filters on a member's node. */
    Path filterScript() {
        return path.resolve("filter.sh");
    }

    /** The script that guards a node while a fault is open on it. */
    Path guardScript() {
        return path.resolve("guard.sh");
    }

    /** The settings that the lab's scripts read. */
    Path settings() {
        return path.resolve("settings");
    }

    /** The folder of one member. */
    Path member(String name) {
        return path.resolve(name);
    }

    /** The mount point of the file system for a member's data, if it has a separate one. */
    Path disk(String name) {
        return member(name).resolve("disk");
    }

    /** The data directory of one member. */
    Path data(String name) {
        return disk(name).resolve("data");
    }

    /** Returns the command-line argument that identifies the process of a member or server. */
    String argument(String name) {
        return switch (LabService.ofMember(name)) {
            case ETCD -> "--data-dir=" + data(name);
            case POSTGRES -> "--cluster_name=" + name;
            case NODES -> "--relay-of=" + name;
        };
    }

    /** The log file of an etcd member or a PostgreSQL server. */
    Path log(String name) {
        return member(name).resolve("log");
    }

    /**
     * Creates the folder with the scripts and a subfolder for each member. Deletes an existing folder first. Only
     * its owner may access it.
     */
    void make(List<String> members) {
        delete();
        try {
            Files.createDirectories(path.getParent());
            Files.createDirectory(path, OWNER_ONLY);
            RelaySockets.makeDirectory(relays());
            for (String member : members) {
                Files.createDirectories(disk(member));
            }
            for (String resource : RESOURCES) {
                copy(resource, path.resolve(resource));
            }
            copy("server-env-lab.sh", path.resolve("server-env.sh"));
            for (Map<String, String> scripts : List.of(ServerScripts.files(), ServerScripts.of(StoreKind.ETCD))) {
                for (Map.Entry<String, String> script : scripts.entrySet()) {
                    Files.writeString(path.resolve(script.getKey()), script.getValue());
                }
            }
            Files.writeString(guardScript(), NodeGuard.script());
            Files.writeString(filterScript(), PacketFilters.script());
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Writes a file atomically. */
    public void write(Path file, String text) {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.writeString(fresh, text);
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Creates a file that only its owner may read. */
    void writeSecret(Path file, String text) {
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(file, text);
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Deletes the folder and its content, if it exists. */
    public void delete() {
        if (!Files.exists(path)) {
            return;
        }
        try {
            if (Files.isSymbolicLink(relays())) {
                Folders.delete(Files.readSymbolicLink(relays()));
            }
            Folders.delete(path);
        } catch (IOException | UncheckedIOException e) {
            throw new UserException(
                    LabError.FOLDER_NOT_DELETED.with(path, e), "delete it as the user who started the lab", e);
        }
    }

    /** Returns the error for a folder that cannot be written. */
    public UserException unwritable(IOException cause) {
        return new UserException(
                LabError.LAB_NOT_WRITTEN.with(path, cause),
                "make it writable, or set MUSTER_STATE_HOME to another folder",
                cause);
    }

    private static void copy(String resource, Path target) throws IOException {
        try (var script = LabFolder.class.getResourceAsStream(resource)) {
            if (script == null) {
                throw new IllegalStateException("resource missing: " + resource);
            }
            Files.copy(script, target);
        }
    }
}
