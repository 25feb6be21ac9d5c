package muster.backups;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The newest backup of a pgBackRest stanza. Every path that pgBackRest would write by default is the live server's, and is replaced. */
final class PgBackRestBackup {
    /** The codes of {@code info} for a stanza that was read: with backups, without, and with repositories that differ. */
    private static final Set<Integer> READABLE = Set.of(0, 2, 4);

    private final TrialRestore trial;
    private final RepositoryTool tool;
    private final String stanza;

    PgBackRestBackup(TrialRestore trial, String stanza) {
        this.trial = trial;
        this.stanza = stanza;
        tool = new RepositoryTool(trial, true);
    }

    void restore() throws IOException {
        trial.results().kind("pgBackRest backup");
        JsonNode info = new ObjectMapper()
                .readTree(tool.list(command("info", "--output=json")).text())
                .path(0);
        if (!READABLE.contains(info.at("/status/code").asInt(-1))) {
            throw tool.outOfReach(info.at("/repo/0/status/message")
                    .asText("no such stanza")
                    .lines()
                    .limit(2)
                    .collect(Collectors.joining(" ")));
        }
        Map<RepositoryTool.Listed, JsonNode> clusters = new LinkedHashMap<>();
        for (JsonNode backup : info.path("backup")) {
            for (JsonNode cluster : info.path("db")) {
                if (Stream.of("id", "repo-key")
                        .allMatch(key ->
                                cluster.path(key).equals(backup.path("database").path(key)))) {
                    clusters.put(
                            new RepositoryTool.Listed(
                                    backup.path("label").asText(),
                                    false,
                                    backup.at("/timestamp/stop").asDouble(),
                                    backup.at("/info/size").asLong(),
                                    cluster.path("version").asInt(),
                                    Map.of()),
                            cluster);
                }
            }
        }
        RepositoryTool.Listed chosen = tool.choose(List.copyOf(clusters.keySet()));
        JsonNode cluster = Objects.requireNonNull(clusters.get(chosen));
        Files.createDirectory(tool.data());
        String repository = "--repo=" + cluster.path("repo-key").asInt(1);
        tool.fetch(
                chosen.id(),
                onCopy(
                        "restore",
                        repository,
                        "--set=" + chosen.id(),
                        "--tablespace-map-all=" + tool.tablespaces(),
                        "--reset-tablespace-map",
                        "--reset-link-map",
                        "--no-link-all",
                        "--no-delta",
                        "--spool-path=" + trial.sandbox().scratch(),
                        "--archive-mode=off"));
        trial.results().holds(RestoreResults.Aspect.FILES_INTACT, "pgBackRest compared each file with its checksum");
        List<String> wal = tool.list(command(
                        "repo-ls",
                        repository,
                        "--recurse",
                        "archive/%s/%s-%s"
                                .formatted(
                                        stanza,
                                        cluster.path("version").asText(),
                                        cluster.path("id").asText())))
                .out();
        new ArchiveRecovery(trial)
                .recover(Optional.of(WalArchive.of(
                        wal,
                        (name, target) -> tool.fetch(
                                name,
                                onCopy("archive-get", repository, "--no-archive-async", name, target.toString())))));
    }

    private List<String> onCopy(String... words) {

        List<String> command = command(words);
        command.addAll(List.of(
                "--pg1-path=" + tool.data(),
                "--reset-pg1-host",
                "--lock-path=" + trial.sandbox().scratch()));
        return command;
    }

    private List<String> command(String... words) {
        List<String> command = new ArrayList<>(List.of(
                trial.sandbox().require("pgbackrest", "pgbackrest").toString(),
                "--stanza=" + stanza,
                "--log-level-file=off",
                "--log-level-console=off",
                "--log-level-stderr=warn"));
        command.addAll(List.of(words));
        return command;
    }
}
