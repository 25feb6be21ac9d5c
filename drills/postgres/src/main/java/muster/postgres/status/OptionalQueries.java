package muster.postgres.status;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import muster.engine.command.ForeignText;

/** Runs queries whose failure must not hide the status of a server. The subject of a query that fails counts as not examined. */
final class OptionalQueries {

    /** Converts the current row of a result. */
    interface RowReader<T> {
        T read(ResultSet row) throws SQLException;
    }

    private final Connection connection;
    private final Set<String> notExamined;

    /** @param notExamined receives the subjects */
    OptionalQueries(Connection connection, Set<String> notExamined) {
        this.connection = connection;
        this.notExamined = notExamined;
    }

    /** Returns all rows; none if the query fails. */
    <T> List<T> rows(String subject, String query, RowReader<T> reader) {
        List<T> rows = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            while (row.next()) {
                rows.add(reader.read(row));
            }
            return rows;
        } catch (SQLException _) {
            skip(subject);
            return List.of();
        }
    }

    /** Notes a subject that was not examined, or only in part. */
    void skip(String subject) {
        notExamined.add(subject);
    }

    /** Returns a column on one line; empty for NULL. */
    static String text(ResultSet row, String column) throws SQLException {
        return ForeignText.line(Objects.requireNonNullElse(row.getString(column), ""));
    }
}
