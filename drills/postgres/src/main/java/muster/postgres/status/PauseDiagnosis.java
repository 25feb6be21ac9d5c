package muster.postgres.status;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import muster.engine.command.Advice;
import muster.engine.command.DestructiveStep;
import muster.engine.command.Suggestion;
import muster.postgres.status.PostgresFinding.Kind;

/**
 * Finds out why a standby has paused its replay. Resuming helps only if a person paused it: it ends a standby whose settings are too low, and it
 * promotes one that has reached its recovery target.
 *
 * @param cluster the servers
 * @param commands the commands to suggest
 * @param findings receives the problems
 */
record PauseDiagnosis(ClusterView cluster, OperatorCommands commands, FindingList findings) {

    /** @param message says that the replay is paused */
    void explain(ServerReply standby, ReplayState.Pause pause, String message) {
        ServerFacts facts = standby.requireFacts();
        Map<String, Integer> primary = cluster.primaryOf(facts)
                .map(reply -> reply.requireFacts().limits().sizes())
                .orElse(Map.of());
        Map<String, Integer> tooLow = new LinkedHashMap<>();
        for (String name : ServerLimits.SHARED_SIZES) {
            int needed =
                    Math.max(primary.getOrDefault(name, 0), pause.required().getOrDefault(name, 0));
            if (needed > facts.limits().sizes().getOrDefault(name, needed)) {
                tooLow.put(name, needed);
            }
        }
        if (!tooLow.isEmpty()) {
            raise(standby, tooLow, message);
        } else if (!pause.target().isEmpty()) {
            findings.add(
                    PostgresFinding.Kind.REPLAY_PAUSED,
                    "%s; it has a recovery target, at which resuming promotes it".formatted(message),
                    commands.managerOverview()
                            .map(Advice::of)
                            .orElseGet(() -> Advice.afterCheck(
                                    sql(standby, "SHOW " + pause.target()),
                                    "nobody needs the data as it was at that point",
                                    new DestructiveStep(
                                            thenRestart(standby, AdminSql.set(pause.target(), "")),
                                            "the standby replays past it, and cannot go back"))));
        } else if (primary.isEmpty() && pause.required().isEmpty()) {
            findings.add(
                    PostgresFinding.Kind.REPLAY_PAUSED,
                    "%s; resume it only if its log does not name insufficient parameter settings".formatted(message),
                    new ServerSteps(commands, standby).log());
        } else if (facts.replay().delaySeconds() > 0) {
            findings.add(
                    Kind.REPLAY_PAUSED,
                    message + "; a delayed standby is often paused to rescue data",
                    Advice.afterCheck(
                            sql(standby, "SELECT pg_last_xact_replay_timestamp()"),
                            "nobody needs the data as it was at that time",
                            new DestructiveStep(
                                    sql(standby, AdminSql.RESUME_REPLAY),
                                    "the standby replays past it, and cannot go back")));
        } else {
            findings.add(PostgresFinding.Kind.REPLAY_PAUSED, message, sql(standby, AdminSql.RESUME_REPLAY));
        }
    }

    private void raise(ServerReply standby, Map<String, Integer> tooLow, String message) {
        ServerFacts facts = standby.requireFacts();
        String reasons = tooLow.entrySet().stream()
                .map(each -> "its %s is %d, and the primary's WAL needs %d"
                        .formatted(each.getKey(), facts.limits().sizes().get(each.getKey()), each.getValue()))
                .collect(Collectors.joining("; "));
        Optional<String> argument =
                facts.limits().fixed().stream().filter(tooLow::containsKey).findFirst();
        Advice step;
        if (commands.managerOverview().isPresent()) {
            // Patroni restarts such a standby by itself, with the values that it needs.
            step = Advice.of(commands.managerOverview().get());
        } else if (argument.isPresent()) {
            step = Advice.of(Suggestion.of(
                    "raise %s among the arguments that start %s, and restart it", argument.get(), standby.name()));
        } else {
            step = commands.restarting(
                    standby.server(),
                    thenRestart(
                            standby,
                            tooLow.entrySet().stream()
                                    .map(each -> AdminSql.set(
                                            each.getKey(), each.getValue().toString()))
                                    .toArray(String[]::new)));
        }
        findings.add(
                PostgresFinding.Kind.REPLAY_PAUSED,
                "%s; %s. Do not resume the replay: that ends the server".formatted(message, reasons),
                step);
    }

    private Suggestion thenRestart(ServerReply standby, String... statements) {
        return Suggestion.of("%s && %s", sql(standby, statements), new ServerSteps(commands, standby).restart());
    }

    private Suggestion sql(ServerReply server, String... statements) {
        return new ServerSteps(commands, server).sql(statements);
    }
}
