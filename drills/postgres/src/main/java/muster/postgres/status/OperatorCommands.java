package muster.postgres.status;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import muster.engine.command.Advice;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.member.Member;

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

    /** Like {@link #sql}, in a database. */
    Suggestion sqlIn(Member server, String role, String database, List<String> statements);

    /** Returns the command that runs another one beside a server, as the server's user. */
    Suggestion onServer(Member server, Suggestion command);

    /** True if the servers are known by their addresses, and nothing collects their output. */
    default boolean onHosts() {
        return false;
    }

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

    /** Returns the step that starts a server on whose port nothing listens. */
    Advice start(Member server);

    /** Like {@link #start}, for a server that may have been the primary before another one was promoted. */
    default Advice startAsStandby(Member server) {
        return start(server);
    }

    /** Returns the step for a server that is silent: it may be stopped, frozen, overloaded, or out of this machine's reach. */
    default Advice findSilent(Member server) {
        return start(server);
    }

    /**
     * Returns the command that restarts a running server.
     *
     * @param folder the server's data directory; empty if unknown
     * @param programs the folder of its programs; empty if unknown
     */
    Suggestion restart(Member server, String folder, String programs);

    /** Advises a step that ends with {@link #restart}, which keeps the server's data unless the site says otherwise. */
    default Advice restarting(Member server, Suggestion step) {
        return Advice.of(step);
    }

    /**
     * Returns the command that shows why a running server cannot stream.
     *
     * @param file the path of the server's log; empty if unknown
     */
    Suggestion log(Member server, String file);

    /** Returns the step that makes a running server a standby, at the cost of data. */
    Advice rejoin(Rejoin rejoin);

    /** Returns a database as the option {@code -d} of psql takes it. */
    static String database(String name) {
        return AdminSql.database(name);
    }
}
