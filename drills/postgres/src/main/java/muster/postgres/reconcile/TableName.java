package muster.postgres.reconcile;

/** The name of a table in one database. */
record TableName(String schema, String name) {

    /** Returns the quoted name for SQL. */
    String quoted() {
        return ComparedTable.quote(schema) + "." + ComparedTable.quote(name);
    }

    /** Returns the name for messages, without quotes. */
    String title() {
        return schema + "." + name;
    }
}
