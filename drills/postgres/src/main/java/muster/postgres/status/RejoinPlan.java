package muster.postgres.status;

import java.util.ArrayList;
import java.util.List;
import muster.engine.command.Advice;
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

    /**
     * Returns the step that makes the server follow the primary.
     *
     * @param check shows what only the server has
     */
    Advice step(ServerReply server, ServerReply primary, OperatorCommands commands, Suggestion check) {
        Rejoin.Way way = !obstacles.isEmpty()
                ? Rejoin.Way.COPY
                : doubt.isEmpty() ? Rejoin.Way.REWIND : Rejoin.Way.REWIND_OR_COPY;
        return commands.rejoin(Rejoin.of(
                server,
                primary,
                way,
                "the commits that only %s has are lost".formatted(server.name()),
                step -> Advice.afterCheck(
                        check, "it has no commit of its own, or you have saved its rows (pg_dump)", step)));
    }
}
