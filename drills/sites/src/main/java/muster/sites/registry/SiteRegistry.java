package muster.sites.registry;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.json.FormatVersion;
import muster.engine.json.Json;
import muster.kubernetes.settings.ServerLayout;
import muster.kubernetes.status.KnownNode;
import muster.postgres.connection.ServerAddress;
import muster.sites.error.SiteError;

/** The folder with the registered sites. {@code NAME.json} has a site's configuration, and {@code NAME.nodes.json} its last known nodes. */
public final class SiteRegistry {

    private static final String ENTRY = ".json";
    private static final String NODES = ".nodes.json";

    private final Path folder;

    /** @param folder the folder; it is created when the first site is added */
    public SiteRegistry(Path folder) {
        this.folder = folder;
    }

    /**
     * The last known nodes of a site.
     *
     * @param nodes the nodes in the cluster's order
     */
    @FormatVersion(1)
    record KnownNodes(List<KnownNode> nodes) {
        KnownNodes {
            nodes = List.copyOf(nodes);
        }
    }

    /**
     * Checks the name for a site.
     *
     * @throws UserException if the name is invalid or reserved
     */
    public static void requireName(String name) {
        if (!name.matches("[a-z0-9]([a-z0-9.-]{0,40}[a-z0-9])?") || name.endsWith(".nodes")) {
            throw UserException.usage(
                    SiteError.INVALID_SITE_NAME.with(name), "muster site add prod --kubeconfig FILE --context NAME");
        }
        if (name.equals("lab")) {
            throw UserException.usage(
                    SiteError.SITE_NAME_RESERVED.with(), "muster site add prod --kubeconfig FILE --context NAME");
        }
    }

    /** Returns all sites, sorted by name. */
    public List<SiteEntry> all() {
        return names().stream().map(this::find).toList();
    }

    /** Returns the sorted names of all sites. */
    public List<String> names() {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(ENTRY) && !name.endsWith(NODES))
                    .map(name -> name.substring(0, name.length() - ENTRY.length()))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw unusable(folder, e);
        }
    }

    /**
     * Returns one site.
     *
     * @throws UserException if the site does not exist, or if its file is invalid or contains a password
     */
    public SiteEntry find(String name) {
        SiteEntry entry = readEntry(name);
        PlainHosts hosts = entry.hosts();
        if (hosts != null && hosts.postgres().stream().anyMatch(server -> ServerAddress.holdsPassword(server.url()))) {
            throw UserException.usage(
                    SiteError.PASSWORD_IN_FILE.with(entry(name)),
                    Suggestion.of(
                            "muster site remove %s, change the password, add the site without it, and use PGPASSWORD or ~/.pgpass",
                            name));
        }
        return entry;
    }

    private SiteEntry readEntry(String name) {
        requireName(name);
        try {
            return read(SiteEntry.class, entry(name), Files.readString(entry(name)));
        } catch (NoSuchFileException e) {
            List<String> names = names();
            throw new UserException(
                    SiteError.UNKNOWN_SITE.with(name, names.isEmpty() ? "" : ". Sites: " + String.join(", ", names)),
                    Suggestion.of("muster site add %s --kubeconfig FILE --context NAME", name),
                    e);
        } catch (IOException e) {
            throw unusable(entry(name), e);
        }
    }

    /**
     * Checks that a site exists. Unlike {@link #find}, it accepts a file with a password, so that such a site can be removed.
     *
     * @throws UserException if the site does not exist
     */
    public void requireKnown(String name) {
        var _ = readEntry(name);
    }

    /** True if a site with this name exists. */
    public boolean has(String name) {
        return Files.exists(entry(name));
    }

    /** Saves a site. The file is replaced atomically. */
    public void put(SiteEntry entry) {
        requireName(entry.name());
        write(entry(entry.name()), entry);
    }

    /** Saves the nodes of a site. */
    public void remember(String name, List<KnownNode> nodes) {
        if (!nodes.isEmpty() && !nodes.equals(nodes(name))) {
            write(nodesFile(name), new KnownNodes(nodes));
        }
    }

    /** Returns the URLs at which clients reach a site's etcd members, as far as they are known. */
    public List<String> etcdUrls(String name) {
        PlainHosts hosts = find(name).hosts();
        return hosts == null
                ? nodes(name).stream()
                        .flatMap(node -> Stream.ofNullable(node.memberAddress()))
                        .map(address -> address.contains(":") ? "[%s]".formatted(address) : address)
                        .map("https://%s:2379"::formatted)
                        .toList()
                : hosts.etcd().stream().map(PlainHosts.Server::url).toList();
    }

    /** Returns the last known settings of a site's K3s servers, by the runbooks' variable and then by server. */
    public Map<String, Map<String, String>> k3sSettings(String name) {
        Map<String, Map<String, String>> settings = new HashMap<>();
        for (KnownNode node : nodes(name)) {
            ServerLayout layout = node.layout();
            if (layout != null) {
                Map.of(
                                "K3S_PROGRAM", layout.program(),
                                "DATA_DIR", layout.data(),
                                "SNAPSHOT_DIR", layout.snapshots(),
                                "API_PORT", String.valueOf(layout.apiPort()))
                        .forEach((variable, value) -> settings.computeIfAbsent(variable, _ -> new HashMap<>())
                                .put(node.name(), value));
            }
        }
        return settings;
    }

    /** Returns the last known nodes of a site; empty if there are none. */
    public List<KnownNode> nodes(String name) {
        try {
            return read(KnownNodes.class, nodesFile(name), Files.readString(nodesFile(name)))
                    .nodes();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException e) {
            throw unusable(nodesFile(name), e);
        }
    }

    /** Removes a site. */
    public void remove(String name) {
        requireKnown(name);
        try {
            Files.delete(entry(name));
            Files.deleteIfExists(nodesFile(name));
        } catch (IOException e) {
            throw unusable(folder, e);
        }
    }

    private Path entry(String name) {
        return folder.resolve(name + ENTRY);
    }

    private Path nodesFile(String name) {
        return folder.resolve(name + NODES);
    }

    private static <T> T read(Class<T> type, Path file, String text) {
        try {
            return Json.read(type, text);
        } catch (IllegalArgumentException e) {
            throw new UserException(
                    SiteError.SITE_UNREADABLE.with(file, e.getMessage()),
                    "fix that file, or delete it and add the site again",
                    e);
        }
    }

    private void write(Path file, Record value) {
        try {
            Files.createDirectories(folder);
            Path fresh = Files.createTempFile(folder, ".", ".tmp");
            Files.writeString(fresh, Json.writeIndented(value) + "\n");
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw unusable(file, e);
        }
    }

    private static UserException unusable(Path file, IOException error) {
        return new UserException(
                SiteError.FILE_NOT_WRITTEN.with(file, error),
                "make it writable, or set MUSTER_STATE_HOME to another directory",
                error);
    }
}
