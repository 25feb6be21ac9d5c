package muster.postgres.reconcile.table;

import java.io.IOException;
import java.io.OutputStream;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Objects;
import muster.postgres.connection.SingleRowQuery;
import org.postgresql.PGConnection;

/**
 * A checksum of a table's rows. Equal digests mean equal rows, in any order.
 *
 * @param rows the number of rows
 * @param sum the sum of a 64-bit hash of each row's text
 */
public record TableChecksum(long rows, String sum) {

    /**
     * Computes the digest of a whole table. The method depends on {@link TableCatalog.Entry#foreignCode}, which must be empty on both servers or
     * on neither, so that their digests are comparable.
     */
    public static TableChecksum of(Connection connection, TableCatalog.Entry entry) throws SQLException {
        return entry.foreignCode().isEmpty() ? hashed(connection, entry.table()) : copied(connection, entry.table());
    }

    /** Computes the digest of a system catalog. */
    public static TableChecksum of(Connection connection, ComparedTable catalog) throws SQLException {
        return hashed(connection, catalog);
    }

    private static TableChecksum hashed(Connection connection, ComparedTable table) throws SQLException {
        String query = "SELECT count(*), coalesce(sum(pg_catalog.hashtextextended(%s, 0)::numeric), 0)::text FROM %s"
                .formatted(ComparedTable.rowText(), table.source());
        try (Statement statement = connection.createStatement();
                ResultSet row = SingleRowQuery.one(statement, query)) {
            return new TableChecksum(row.getLong(1), Objects.requireNonNull(row.getString(2)));
        }
    }

    /**
     * COPY does not use the planner, so it runs no functions that the table's indexes call. It transfers all rows to this machine, without a
     * conversion, which could fail.
     */
    private static TableChecksum copied(Connection connection, ComparedTable table) throws SQLException {
        try (RowSum sum = new RowSum()) {
            long rows = connection
                    .unwrap(PGConnection.class)
                    .getCopyAPI()
                    .copyOut("COPY %s TO STDOUT (ENCODING 'SQL_ASCII')".formatted(table.quoted()), sum);
            return new TableChecksum(rows, sum.sum.toString());
        } catch (IOException e) {
            throw new SQLException("%s cannot be copied: %s".formatted(table.title(), e.getMessage()), e);
        }
    }

    /** Hashes the rows of a COPY. pgjdbc passes one row in each write. */
    private static final class RowSum extends OutputStream {

        private static final int HASH_BYTES = 8;

        private final MessageDigest digest = sha256();
        private BigInteger sum = BigInteger.ZERO;

        @Override
        public void write(int letter) {
            write(new byte[] {(byte) letter}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int from, int length) {
            digest.update(bytes, from, length);
            sum = sum.add(new BigInteger(1, Arrays.copyOf(digest.digest(), HASH_BYTES)));
        }
    }

    /** Returns a new digest of the kind that all checksums of a reconciliation use. */
    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
