package muster.postgres.connection;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Runs queries that return exactly one row. */
public final class SingleRowQuery {

    private SingleRowQuery() {}

    /** Returns the result, positioned on its row. Closes the statement's previous result. */
    public static ResultSet one(Statement statement, String sql) throws SQLException {
        ResultSet row = statement.executeQuery(sql);
        if (!row.next()) {
            row.close();
            throw new SQLException("no answer to: " + sql);
        }
        return row;
    }
}
