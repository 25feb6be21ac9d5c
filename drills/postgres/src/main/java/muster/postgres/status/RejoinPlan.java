package muster.postgres.status;

import java.util.ArrayList;
import java.util.List;
import muster.engine.command.Suggestion;
import muster.postgres.wal.LastCheckpoint;
import muster.postgres.wal.Lsn;
import muster.postgres.wal.TimelineHistory;

/**
 * How a server that has left the history of a primary can follow it: by pg_rewind, or else with a new copy of the primary's data.
 *
 * @param obstacles why pg_rewind cannot help; empty if nothing is known that prevents it
 * @param doubt why it is unknown whether pg_rewind can help; empty if it is known
 */
record RejoinPlan(List<String> obstacles, String doubt) {

    RejoinPlan {
        obstacles = List.copyOf(obstacles);
    }

    /**
     * Checks what pg_rewind needs on both servers.
     *
     * @param server the server that would be rewound
     * @param primary the server that it would follow
     */
    static RejoinPlan of(ServerReply server, ServerReply primary, TimelineHistory.Fork fork, ForkWal.Source source) {
        List<String> obstacles = new ArrayList<>(server.requireFacts().rewind().lacks());
        String doubt = "";
        switch (source.find(server, fork)) {
            case ForkWal.Retained(LastCheckpoint checkpoint) -> {
                // The rewound server replays the primary's WAL from there on.
                if (primary.requireFacts().rewind().removed(checkpoint.redo())) {
                    obstacles.add("%s has removed its WAL since %s, the last checkpoint before the fork"
                            .formatted(primary.name(), Lsn.format(checkpoint.redo())));
                }
            }
            case ForkWal.Removed() ->
                obstacles.add(
                        "%s has removed its WAL since the last checkpoint before the fork".formatted(server.name()));
            case ForkWal.Unknown(String reason) -> doubt = reason;
        }
        return new RejoinPlan(obstacles, doubt);
    }

    /** The steps for a server whose history has no known fork from the primary's. pg_rewind does nothing then. */
    static RejoinPlan withoutFork() {
        return new RejoinPlan(List.of("the timelines show no fork"), "");
    }

    /** Describes what the server needs. */
    String describe() {
        if (!obstacles.isEmpty()) {
            return "a new copy of the data, not pg_rewind: " + String.join("; ", obstacles);
        }
        return doubt.isEmpty()
                ? "pg_rewind"
                : "pg_rewind, or a new copy of the data if pg_rewind refuses (not checked: %s)".formatted(doubt);
    }

    /** Returns the step that makes the server follow the primary. */
    Suggestion step(ServerReply server, ServerReply primary, OperatorCommands commands) {
        String folder = server.requireFacts().identity().folder();
        String source = AdminSql.connection(
                primary.server().client(), primary.requireFacts().identity().superuser());
        Suggestion rebuild = commands.rebuild(server.server(), folder, source);
        if (!obstacles.isEmpty()) {
            return rebuild;
        }
        Suggestion rewind = commands.rewind(server.server(), folder, source);
        return doubt.isEmpty() || rewind.text().equals(rebuild.text())
                ? rewind
                : Suggestion.of("%s; if it refuses: %s", rewind, rebuild);
    }
}
