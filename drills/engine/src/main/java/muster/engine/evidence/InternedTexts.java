package muster.engine.evidence;

import java.util.HashMap;
import java.util.Map;
import muster.engine.member.StatusSample;
import org.jspecify.annotations.Nullable;

/** Keeps one copy of the few texts that members report again and again. Not thread-safe. */
final class InternedTexts {

    private final Map<String, String> texts = new HashMap<>();

    /** Returns an equal sample that uses the shared copies of its texts. */
    StatusSample of(StatusSample sample) {
        StatusSample.Response response = switch (sample.response()) {
            case StatusSample.RaftSample raft ->
                new StatusSample.RaftSample(
                        shared(raft.id()),
                        raft.role(),
                        sharedOrNull(raft.leader()),
                        raft.term(),
                        raft.index(),
                        raft.applied(),
                        shared(raft.version()),
                        raft.databaseBytes(),
                        raft.alarms());
            case StatusSample.ReplicationSample server ->
                new StatusSample.ReplicationSample(
                        shared(server.id()),
                        server.role(),
                        sharedOrNull(server.leader()),
                        server.term(),
                        server.index(),
                        server.applied(),
                        shared(server.version()),
                        server.databaseBytes(),
                        server.waiters(),
                        server.alarms());
            case StatusSample.ConnectionRefused(String why) -> new StatusSample.ConnectionRefused(shared(why));
            case StatusSample.TimedOut(String why) -> new StatusSample.TimedOut(shared(why));
            case StatusSample.InvalidResponse(String why) -> new StatusSample.InvalidResponse(shared(why));
        };
        return new StatusSample(shared(sample.member()), sample.askedNanos(), sample.answeredNanos(), response);
    }

    private String shared(String text) {
        return texts.computeIfAbsent(text, first -> first);
    }

    private @Nullable String sharedOrNull(@Nullable String text) {
        return text == null ? null : shared(text);
    }
}
