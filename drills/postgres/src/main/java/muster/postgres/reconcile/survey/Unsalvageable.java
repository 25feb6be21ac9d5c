package muster.postgres.reconcile.survey;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Something that cannot be salvaged row by row. Operators must know about it before they select the winner. The retained copy of the losing
 * server's data still has it.
 *
 * @param kind the kind of object
 * @param database the database's name; empty for objects of the whole cluster
 * @param name the object's name
 * @param differs true if the two servers differ; false if they are equal, so that nothing is lost
 * @param state the object's state on each server
 * @param committedOn the servers on which a committed or prepared transaction changed the object after the fork, according to their WAL, or
 *     whose WAL cannot be read; null in a file of an earlier version, which does not have this
 */
public record Unsalvageable(
        Kind kind,
        String database,
        String name,
        boolean differs,
        @JsonProperty("words") String state,
        @Nullable List<String> committedOn) {

    public Unsalvageable {
        committedOn = committedOn == null ? null : List.copyOf(committedOn);
    }

    /** True if a rewind of the given server discards committed changes that a salvage does not have. */
    public boolean lostWith(String server) {
        return differs && committedOn != null && committedOn.contains(server);
    }

    /** Describes the object, its database and its state on one line. */
    public String sentence() {
        return "%s: %s%s: %s".formatted(kind.describe(), database.isEmpty() ? "" : database + ": ", name, state);
    }

    /** The kinds of objects that cannot be salvaged. */
    public enum Kind {
        /** Its rows cannot be identified. */
        NO_PRIMARY_KEY("table without a primary key"),
        /** The WAL does not contain its rows. */
        UNLOGGED_TABLE("unlogged table"),
        /** Only one server has the table, or its definitions differ. Its rows are not compared. */
        TABLE_NOT_ALIKE("table with different definitions"),
        /** An object was created, changed or dropped after the fork. */
        DEFINITION("definition"),
        /** The sequence's counter has advanced. */
        SEQUENCE("sequence"),
        /** A large object, which is stored in a system catalog. */
        LARGE_OBJECT("large object"),
        /** A query of the table would run a function of a role that is not a superuser. The table is compared only as a whole. */
        FOREIGN_CODE("table whose indexes call a user's function"),
        /** One of the servers cannot read it. */
        UNREADABLE_TABLE("table that cannot be read"),
        /** Only one server has the database, or it cannot be read. */
        DATABASE("database that was not compared"),
        /** Its consumer cannot continue on the other server. */
        LOGICAL_SLOT("logical replication slot"),
        /** Only the WAL contains them. */
        LOGICAL_MESSAGES("messages for logical decoding"),
        /** An extension stores data in a format of its own, and no changed table explains the transaction. */
        EXTENSION_DATA("transactions of an extension"),
        /** Its coordinator may still commit it. */
        PREPARED_TRANSACTION("open prepared transaction"),
        /** The transaction is committed, but its rows are invisible until the wait ends. */
        WAITING_COMMIT("commit that waits for a synchronous standby"),
        /** The server's machine has no room for a full copy of the data, which would have everything that rows cannot carry. */
        NO_COPY("full copy of the data"),
        /** It is unknown what the server committed. */
        UNREADABLE_LOG("unreadable WAL");

        private final String text;

        Kind(String text) {
            this.text = text;
        }

        /** Returns the name for lists, such as "table without a primary key". */
        public String describe() {
            return text;
        }
    }
}
