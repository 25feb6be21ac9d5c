package muster.postgres.status;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.history.Member;

/** Builds the commands that an operator can copy to change the state of a server, for one kind of site. */
public interface OperatorCommands {

    /** Returns the commands for servers that Muster knows only by their addresses. */
    static OperatorCommands hosts() {
        return new HostCommands(Optional.empty());
    }

    /**
     * Returns the commands for servers on hosts that ssh reaches.
     *
     * @param reconcile the command that ends a split brain
     */
    static OperatorCommands hosts(Suggestion reconcile) {
        return new HostCommands(Optional.of(reconcile));
    }

    /**
     * Returns the commands for the lab.
     *
     * @param up the command that starts such a lab, and stopped servers of a running one
     * @param faulty true while a fault of an earlier run is not reverted
     */
    static OperatorCommands lab(ShellCommand up, BooleanSupplier faulty) {
        return new LabCommands(up, faulty);
    }

    /**
     * Returns the command that runs statements on a server.
     *
     * @param role a role that may run them
     */
    Suggestion sql(Member server, String role, List<String> statements);

    /** Like {@link #sql}, for a server that may have no connection left even for a superuser. */
    default Suggestion sqlWithoutConnection(Member server, String role, List<String> statements) {
        return sql(server, role, statements);
    }

    /**
     * Returns the command that runs the statement which a query returns, without showing it, and reloads the settings; empty if this kind of site
     * has none.
     */
    default Optional<Suggestion> generatedSql(Member server, String role, String query) {
        return Optional.empty();
    }

    /**
     * Returns the command that shows what the servers' manager knows; empty if they have none. It replaces every step that the manager would undo
     * or work against.
     */
    default Optional<Suggestion> managerOverview() {
        return Optional.empty();
    }

    /** Returns the command that ends a split brain; empty if Muster cannot change these servers. */
    Optional<Suggestion> reconcile();

    /** Returns the command that starts a server which does not answer. */
    Suggestion start(Member server);

    /** Like {@link #start}, for a server that may have been the primary before another one was promoted. */
    default Suggestion startAsStandby(Member server) {
        return start(server);
    }

    /**
     * Returns the command that restarts a running server.
     *
     * @param folder the server's data directory; empty if unknown
     * @param programs the folder of its programs; empty if unknown
     */
    Suggestion restart(Member server, String folder, String programs);

    /**
     * Returns the command that shows why a running server cannot stream.
     *
     * @param file the path of the server's log; empty if unknown
     */
    Suggestion log(Member server, String file);

    /**
     * Returns the step that removes from a running server what it does not share with a primary, and makes it a standby.
     *
     * @param folder the server's data directory; empty if unknown
     * @param source a connection string for the primary
     */
    Suggestion rewind(Member server, String folder, String source);

    /**
     * Returns the step that replaces the data of a running server by a copy of a primary's, and makes it a standby.
     *
     * @param folder the server's data directory; empty if unknown
     * @param source a connection string for the primary
     */
    Suggestion rebuild(Member server, String folder, String source);
}
