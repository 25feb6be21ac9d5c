package muster.postgres.status;

import java.util.function.Function;
import muster.engine.command.Advice;
import muster.engine.command.DestructiveStep;
import muster.engine.member.Member;

/**
 * The wish to make a running server a standby of a primary, by replacing all or a part of its data.
 *
 * @param server the server
 * @param folder its data directory; empty if unknown
 * @param source a connection string for the primary
 * @param way how its data is replaced
 * @param cost what is lost
 * @param guard puts the proof or the check before the step
 */
public record Rejoin(
        Member server, String folder, String source, Way way, String cost, Function<DestructiveStep, Advice> guard) {

    /** The ways to replace the data. */
    public enum Way {
        REWIND,
        /** It is unknown whether pg_rewind finds the WAL that it needs. */
        REWIND_OR_COPY,
        COPY
    }

    static Rejoin of(
            ServerReply server, ServerReply primary, Way way, String cost, Function<DestructiveStep, Advice> guard) {
        return new Rejoin(
                server.server(),
                server.requireFacts().identity().folder(),
                AdminSql.connection(
                        primary.server().client(),
                        primary.requireFacts().identity().superuser()),
                way,
                cost,
                guard);
    }

    /** Returns the advice for a site's step. */
    public Advice by(DestructiveStep step) {
        return guard.apply(step);
    }
}
