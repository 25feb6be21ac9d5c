package muster.workloads.mistake;

import java.util.List;
import java.util.Optional;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;
import muster.engine.cluster.Request;
import muster.engine.error.ClusterException;
import muster.engine.member.Member;
import muster.engine.workload.Caller;
import muster.engine.workload.OpenOperation;
import muster.engine.workload.ProgramContext;

/**
 * The coordinator of {@link TwoServerTransfers}, with its SQL. It remembers nothing from one transfer to the next: its decisions and its outbox
 * are tables on the debited server. After its death, and after any error, it recovers from those.
 */
final class TransferCoordinator {

    private static final int OPEN_ACCOUNT = 1;
    private static final int CLOSED_ACCOUNT = 2;

    /** One of this many transfers goes to the closed account. */
    private static final int CLOSED_EVERY = 5;

    private final ProgramContext context;
    private final Caller debited;
    private final Caller credited;
    private int deaths;

    TransferCoordinator(ProgramContext context, Member from, Member to) {
        this.context = context;
        this.debited = context.connect(0, from).within(Caller.PATIENCE);
        this.credited = context.connect(0, to).within(Caller.PATIENCE);
    }

    /** The first value of a function of one transfer is its id. The name of a prepared transaction cannot be a parameter. */
    static Request request(String function, List<String> values) {
        String name = values.isEmpty() ? "" : "'{t%d}'".formatted(Long.parseLong(values.getFirst()));
        String debit = "UPDATE {accounts} SET balance = balance - 1 WHERE id = " + OPEN_ACCOUNT;
        return switch (function) {
            case "prepare-debit" -> new Request("BEGIN; %s;\nPREPARE TRANSACTION %s".formatted(debit, name), List.of());
            case "prepare-credit" ->
                new Request(
                        "BEGIN; UPDATE {accounts} SET balance = balance + 1 WHERE id = ?;\nPREPARE TRANSACTION " + name,
                        List.of(values.getLast()));
            case "commit-prepared" -> new Request("COMMIT PREPARED " + name, List.of());
            case "rollback-prepared" -> new Request("ROLLBACK PREPARED " + name, List.of());
            case "debit" -> new Request("WITH sent AS (INSERT INTO {outbox} VALUES (?, ?))\n" + debit, values);
            default -> new Request(sql(function), values);
        };
    }

    /** Returns the statement of a function for a page, behind the name of the server that runs it. */
    static String code(String server, String function) {
        return server + ": " + request(function, List.of("1", "1")).text().replace("\n", "\n   ");
    }

    private static String sql(String function) {
        return switch (function) {
            case "is-standby" -> "SELECT pg_is_in_recovery()::text";
            case "prepared-limit" -> "SHOW max_prepared_transactions";
            case "create" -> """
                CREATE TABLE {accounts} (id integer PRIMARY KEY, balance bigint NOT NULL, CHECK (id <> %2$d OR balance = 0));
                INSERT INTO {accounts} VALUES (%1$d, 0), (%2$d, 0);
                CREATE TABLE {decisions} (transfer bigint PRIMARY KEY);
                CREATE TABLE {outbox} (transfer bigint PRIMARY KEY, account integer NOT NULL);
                CREATE TABLE {inbox} (transfer bigint PRIMARY KEY)""".formatted(OPEN_ACCOUNT, CLOSED_ACCOUNT);
            case "rollback" -> "ROLLBACK";
            case "decide" -> "INSERT INTO {decisions} VALUES (?)";
            case "is-decided" -> "SELECT count(*) FROM {decisions} WHERE transfer = ?";
            case "in-doubt" ->
                "SELECT string_agg(substr(gid, length('{t}') + 1), ' ') FROM pg_prepared_xacts WHERE gid ~ ('^{t}' || '[0-9]+$')";
            case "read-outbox" -> "SELECT string_agg(transfer || ':' || account, ' ') FROM {outbox}";
            case "credit" -> """
                WITH fresh AS (INSERT INTO {inbox} VALUES (?)
                      ON CONFLICT DO NOTHING RETURNING 1)
                UPDATE {accounts} SET balance = balance + 1 FROM fresh WHERE id = ?""";
            case "confirm" -> "DELETE FROM {outbox} WHERE transfer = ?";
            case "refund" -> """
                WITH gone AS (DELETE FROM {outbox} WHERE transfer = ? RETURNING 1)
                UPDATE {accounts} SET balance = balance + 1 FROM gone WHERE id = %d""".formatted(OPEN_ACCOUNT);
            case "probe", "final-probe" ->
                "SET lock_timeout = '500ms'; UPDATE {accounts} SET balance = balance WHERE id = " + OPEN_ACCOUNT;
            case "balance" -> "SELECT sum(balance) FROM {accounts}";
            default -> throw new IllegalArgumentException(function);
        };
    }

    /** Describes a step of a transfer for the report; empty for a call that changes nothing. */
    static Optional<String> describe(Operation op) {
        return Optional.ofNullable(
                switch (op.name()) {
                    case "prepare-debit" -> "prepares the debit on " + op.endpoint();
                    case "prepare-credit" -> "prepares the credit on " + op.endpoint();
                    case "decide" -> "logs the decision to commit";
                    case "commit-prepared" -> "commits on " + op.endpoint();
                    case "rollback-prepared" -> "rolls back on " + op.endpoint();
                    case "debit" -> "commits the debit and an outbox row on " + op.endpoint();
                    case "credit" -> "commits the credit on " + op.endpoint();
                    case "confirm" -> "deletes the outbox row";
                    case "refund" -> "refunds the debit";
                    case "dead" -> "is dead";
                    default -> null;
                });
    }

    void run() throws InterruptedException {
        recover();
        for (long turn = 1; context.running(); turn++) {
            OpenOperation transfer = context.begin(0, "transfer");
            int account = turn % CLOSED_EVERY == 0 ? CLOSED_ACCOUNT : OPEN_ACCOUNT;
            boolean finished = context.variant().wrong() ? twoPhase(transfer, account) : saga(transfer, account);
            if (finished) {
                transfer.succeed("finished");
            } else {
                transfer.end(new Outcome.Refused("left to the recovery"));
                recover();
            }
            context.pace();
        }
    }

    /** Returns false if the transfer is left unfinished. */
    private boolean twoPhase(OpenOperation transfer, int account) throws InterruptedException {
        Caller from = debited.under(transfer);
        Caller to = credited.under(transfer);
        boolean early = context.variant().equals(TwoServerTransfers.TWO_PHASE);
        return done(from.call("prepare-debit", transfer.id()))
                && done(to.call("prepare-credit", transfer.id(), account))
                && done(from.call("decide", transfer.id()))
                && (!early || survives(transfer))
                && done(from.call("commit-prepared", transfer.id()))
                && (early || survives(transfer))
                && done(to.call("commit-prepared", transfer.id()));
    }

    private boolean saga(OpenOperation transfer, int account) throws InterruptedException {
        return done(debited.under(transfer).call("debit", transfer.id(), account))
                && (account == CLOSED_ACCOUNT || survives(transfer))
                && deliver(transfer, Long.toString(transfer.id()), Integer.toString(account));
    }

    /** Sends one row of the outbox. The inbox makes it safe to do that twice. */
    private boolean deliver(OpenOperation parent, String transfer, String account) throws InterruptedException {
        Operation credit = credited.under(parent).call("credit", transfer, account);
        return (done(credit) || credit.refused(RefusalCode.CONSTRAINT))
                && done(debited.under(parent).call(done(credit) ? "confirm" : "refund", transfer));
    }

    /** Dies once in each fault, and returns false when the successor starts. */
    private boolean survives(OpenOperation transfer) throws InterruptedException {
        Optional<ProgramContext.Provocation> fault = context.provocation().filter(open -> open.number() != deaths);
        if (fault.isEmpty()) {
            return true;
        }
        deaths = fault.get().number();
        debited.close();
        credited.close();
        OpenOperation dead = transfer.begin("dead");
        Thread.sleep(fault.get().length());
        dead.succeed("succeeded by another");
        return false;
    }

    /** Finishes whatever is in doubt. A prepared transaction without a logged decision is rolled back ("presumed abort"). */
    private void recover() throws InterruptedException {
        OpenOperation recovery = context.begin(0, "recover");
        Caller log = debited.under(recovery);
        for (Caller server : List.of(log, credited.under(recovery))) {
            server.require("rollback");
            for (String transfer : words(server.require("in-doubt"))) {
                server.require(
                        log.require("is-decided", transfer).equals("0") ? "rollback-prepared" : "commit-prepared",
                        transfer);
            }
        }
        for (String row : words(log.require("read-outbox"))) {
            String[] fields = row.split(":", -1);
            if (!deliver(recovery, fields[0], fields[1])) {
                throw new ClusterException(WorkloadError.OUTBOX_NOT_DELIVERED.with(fields[0]));
            }
        }
        recovery.succeed("nothing is in doubt");
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" ", -1));
    }

    private static boolean done(Operation op) {
        return op.outcome().acknowledged();
    }
}
