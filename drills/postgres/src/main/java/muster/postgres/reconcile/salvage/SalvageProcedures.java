package muster.postgres.reconcile.salvage;

import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.WinnerConstraints;

/**
 * The temporary procedures through which a salvage writes its rows. A constraint, a domain or a generated column can call a function of any
 * role, and a superuser runs the file. Therefore each table is written with the rights of its owner: a function cannot change its role
 * again below a SECURITY DEFINER procedure. A statement that does not change exactly one row ends the file.
 */
final class SalvageProcedures {

    /** Ends psql at the first error. */
    static final String STOP = "\\set ON_ERROR_STOP on";

    /** The end of the check that a statement changed one row. */
    static final String CHECKED = "    END IF;";

    private static final List<String> BODY = List.of(
            "DECLARE",
            "    changed bigint;",
            "BEGIN",
            "    EXECUTE statement;",
            "    GET DIAGNOSTICS changed = ROW_COUNT;",
            "    IF changed <> 1 THEN",
            "        RAISE EXCEPTION 'this row has changed since both servers were compared';",
            CHECKED,
            "END $procedure$;");

    private final WinnerConstraints constraints;

    /** The procedure's name for each owner. An empty owner stands for every superuser. */
    private final Map<String, String> names = new LinkedHashMap<>();

    private final List<String> forced;

    /** @param tables the quoted names of all tables to which the salvage writes */
    SalvageProcedures(WinnerConstraints constraints, Collection<String> tables) {
        this.constraints = constraints;
        this.forced = tables.stream().filter(constraints::forcesRowSecurity).toList();
        for (String table : tables) {
            names.computeIfAbsent(owner(table), _ -> "pg_temp.write_%d".formatted(names.size() + 1));
        }
    }

    /** Writes the definitions. They must precede the first call. */
    void define(DurableFile file) throws IOException {
        if (names.isEmpty()) {
            return;
        }
        // An event trigger would run as the superuser who creates the procedures.
        for (WinnerConstraints.Trigger trigger : constraints.eventTriggers()) {
            file.line("ALTER EVENT TRIGGER %s DISABLE;".formatted(trigger.name()));
        }
        for (String table : forced) {
            file.line("ALTER TABLE %s NO FORCE ROW LEVEL SECURITY;".formatted(table));
        }
        for (Map.Entry<String, String> each : names.entrySet()) {
            String owner = each.getKey();
            file.line(
                    "CREATE PROCEDURE %s(statement text) LANGUAGE plpgsql SECURITY DEFINER SET search_path = %s AS $procedure$"
                            .formatted(each.getValue(), owner.isEmpty() ? "''" : "\"$user\", public"));
            for (String line : BODY) {
                file.line(line);
            }
            if (!owner.isEmpty()) {
                file.line("ALTER PROCEDURE %s(text) OWNER TO %s;".formatted(each.getValue(), owner));
            }
        }
    }

    /** Writes the statements that end what {@link #define} began. */
    void finish(DurableFile file) throws IOException {
        if (names.isEmpty()) {
            return;
        }
        if (!forced.isEmpty()) {
            // A table cannot be altered while a deferred constraint still has to check its rows.
            file.line("SET CONSTRAINTS ALL IMMEDIATE;");
        }
        for (String table : forced) {
            file.line("ALTER TABLE %s FORCE ROW LEVEL SECURITY;".formatted(table));
        }
        for (WinnerConstraints.Trigger trigger : constraints.eventTriggers()) {
            file.line("ALTER EVENT TRIGGER %s ENABLE%s;".formatted(trigger.name(), trigger.always() ? " ALWAYS" : ""));
        }
    }

    /** Returns the call that runs a statement with the rights of the table's owner. */
    String call(ComparedTable table, String statement) {
        String quote = "$row$";
        for (int i = 1; statement.contains(quote); i++) {
            quote = "$row%d$".formatted(i);
        }
        String name = Optional.ofNullable(names.get(owner(table.quoted()))).orElseThrow();
        return "CALL %s(%s\n%s\n%s);".formatted(name, quote, statement, quote);
    }

    private String owner(String table) {
        return constraints.owner(table).orElse("");
    }
}
