package muster.postgres.reconcile.table;

/** The name of a table in one database. */
public record TableName(String schema, String name) {

    /** Returns the quoted name for SQL. */
    public String quoted() {
        return ComparedTable.quote(schema) + "." + ComparedTable.quote(name);
    }

    /** Returns the name for messages, without quotes. */
    String title() {
        return schema + "." + name;
    }
}
