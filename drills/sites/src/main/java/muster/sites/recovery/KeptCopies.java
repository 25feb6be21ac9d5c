package muster.sites.recovery;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import muster.engine.cluster.Shell;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import muster.sites.error.SiteError;
import org.jspecify.annotations.Nullable;

/**
 * The full copies of PostgreSQL data directories that the servers' machines keep: each was made before the data was replaced, because a
 * split brain ended or a former primary rejoined. Nothing deletes them but {@link #delete}.
 */
public final class KeptCopies {

    private static final String PREFIX = "kept-";

    /** The time limit for a command. Counting and deleting files takes as long as there are files. */
    private static final Duration LIMIT = Duration.ofHours(1);

    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

    private final ReconciledServers servers;

    /** @param servers the servers whose machines are asked */
    public KeptCopies(ReconciledServers servers) {
        this.servers = servers;
    }

    /**
     * A copy.
     *
     * @param name its name, such as {@code 20261121T064905Z}
     * @param server the server whose data it has
     * @param bytes its size on disk; blocks that it shares with other files count in full
     * @param at when it was made, by the clock of its machine or of Muster's; null if the name does not tell
     */
    public record KeptCopy(
            String name,
            String server,
            long bytes,
            @Nullable Instant at) {}

    /**
     * The copies of all servers.
     *
     * @param copies the copies, newest first
     * @param unknown one sentence for each server whose machine could not be asked
     */
    public record Listing(List<KeptCopy> copies, List<String> unknown) {
        public Listing {
            copies = List.copyOf(copies);
            unknown = List.copyOf(unknown);
        }
    }

    /** Lists the copies on all machines. */
    public Listing list() throws InterruptedException {
        List<KeptCopy> copies = new ArrayList<>();
        List<String> unknown = new ArrayList<>();
        for (Member member : servers.site().members()) {
            try {
                for (String line : run(member, "kept").lines().toList()) {
                    int space = line.lastIndexOf(' ');
                    String name = line.substring(PREFIX.length(), space);
                    copies.add(
                            new KeptCopy(name, member.name(), Long.parseLong(line.substring(space + 1)), time(name)));
                }
            } catch (ClusterException e) {
                unknown.add("%s: %s".formatted(member.name(), e.getMessage()));
            }
        }
        copies.sort(Comparator.comparing(KeptCopy::name).reversed().thenComparing(KeptCopy::server));
        return new Listing(copies, unknown);
    }

    /**
     * Finds a copy.
     *
     * @param name its name, also with the prefix {@code kept-} of its directory
     * @param server the server whose data it has; null if only one server has a copy of this name
     * @throws UserException if there is none, or more than one
     */
    public KeptCopy find(String name, @Nullable String server) throws InterruptedException {
        String plain = name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name;
        Listing all = list();
        List<KeptCopy> found = all.copies().stream()
                .filter(copy -> copy.name().equals(plain))
                .filter(copy -> server == null || copy.server().equals(server))
                .toList();
        if (found.size() > 1) {
            throw UserException.usage(
                    SiteError.COPY_ON_SEVERAL_SERVERS.with(found.size(), plain),
                    Suggestion.of("add --server %s", found.getFirst().server()));
        }
        if (found.isEmpty()) {
            throw UserException.usage(
                    SiteError.UNKNOWN_COPY.with(
                            plain,
                            server == null ? "" : " of " + server,
                            all.unknown().isEmpty() ? "" : "; not asked: " + String.join("; ", all.unknown())),
                    Suggestion.of("%s", servers.command().with("list")));
        }
        return found.getFirst();
    }

    /**
     * Returns the local command that runs psql on a read-only server with the copy's data, until psql ends. That server has no network.
     *
     * @param terminal true if this process has a terminal to pass on
     * @param arguments the arguments for psql
     */
    public List<String> open(KeptCopy copy, boolean terminal, List<String> arguments) throws InterruptedException {
        List<String> all = new ArrayList<>(List.of(PREFIX + copy.name()));
        all.addAll(arguments);
        return servers.interactive().command(member(copy), terminal, "open", all);
    }

    /** Deletes a copy. */
    public void delete(KeptCopy copy) throws InterruptedException {
        run(member(copy), "delete-kept", PREFIX + copy.name());
    }

    private Member member(KeptCopy copy) {
        return servers.site().members().stream()
                .filter(member -> member.name().equals(copy.server()))
                .findFirst()
                .orElseThrow();
    }

    private String run(Member member, String verb, String... arguments) throws InterruptedException {
        Shell.Result result =
                servers.site().shell(member.node()).run(servers.commands().of(verb, member, arguments), LIMIT);
        if (!result.ok()) {
            throw new ClusterException(SiteError.SCRIPT_FAILED.with(result.errorText()));
        }
        return result.out();
    }

    private static @Nullable Instant time(String name) {
        try {
            return Optional.of(name).map(STAMP::parse).map(Instant::from).orElseThrow();
        } catch (DateTimeParseException e) {
            return null;
        }
    }
}
