package muster.postgres.reconcile.salvage;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import muster.postgres.reconcile.table.WinnerConstraints;

/**
 * The statements at both ends of a salvage's file. In between, the triggers of its tables do not fire, and foreign keys are checked only at the
 * end, so that rows that refer to each other can be written one after another.
 */
final class SalvageFrame {

    private final WinnerConstraints constraints;
    private final SalvageProcedures procedures;
    private final Set<String> tables;
    private final List<WinnerConstraints.Cyclic> deferred;

    /** @param tables the quoted names of all tables to which the salvage writes */
    SalvageFrame(WinnerConstraints constraints, SalvageProcedures procedures, Set<String> tables) {
        this.constraints = constraints;
        this.procedures = procedures;
        this.tables = tables;
        this.deferred = tables.isEmpty()
                ? List.of()
                : constraints.cyclic().stream().filter(key -> !key.deferrable()).toList();
    }

    void begin(DurableFile file) throws IOException {
        procedures.define(file);
        for (String table : tables) {
            for (WinnerConstraints.Trigger trigger : constraints.triggers(table)) {
                file.line("ALTER TABLE %s DISABLE TRIGGER %s;".formatted(table, trigger.name()));
            }
        }
        for (WinnerConstraints.Cyclic key : deferred) {
            file.line("ALTER TABLE %s ALTER CONSTRAINT %s DEFERRABLE;".formatted(key.table(), key.name()));
        }
        file.line("SET CONSTRAINTS ALL DEFERRED;");
    }

    void finish(DurableFile file) throws IOException {
        // A table cannot be altered while a deferred constraint still has to check its rows.
        file.line("SET CONSTRAINTS ALL IMMEDIATE;");
        for (WinnerConstraints.Cyclic key : deferred) {
            file.line("ALTER TABLE %s ALTER CONSTRAINT %s NOT DEFERRABLE;".formatted(key.table(), key.name()));
        }
        for (String table : tables) {
            for (WinnerConstraints.Trigger trigger : constraints.triggers(table)) {
                file.line("ALTER TABLE %s ENABLE %sTRIGGER %s;"
                        .formatted(table, trigger.always() ? "ALWAYS " : "", trigger.name()));
            }
        }
        procedures.finish(file);
    }
}
