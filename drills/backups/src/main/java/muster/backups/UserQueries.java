package muster.backups;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import muster.engine.check.Quantities;
import muster.engine.error.ErrorMessage;
import muster.engine.error.UserException;

/**
 * The user's checks: a file of SQL of up to 1 MB. A statement fails if it raises an error, or returns no row, a false, or only a 0 or a NULL.
 * No other value leaves the copy.
 */
record UserQueries(Path file, List<UserQueries.Located> statements) {
    private static final int LARGEST = 1 << 20;
    private static final String MARK = "\036muster ";
    private static final String SEPARATOR = "\037";

    /** A statement or a command of psql, with the line on which it begins. */
    record Located(int line, String sql) {}

    static UserQueries read(Path file) throws IOException {
        if (Files.size(file) > LARGEST || Files.isDirectory(file)) {
            throw invalid(file, "it is no file of at most 1 MB");
        }
        byte[] bytes = Files.readAllBytes(file);
        boolean wide = bytes.length > 1 && (bytes[0] & bytes[1] & 0xFE) == 0xFE;
        List<Located> statements =
                split(new String(bytes, wide ? StandardCharsets.UTF_16 : UTF_8).replaceFirst("^\uFEFF", ""), file);
        if (statements.stream().allMatch(each -> each.sql().startsWith("\\"))) {
            throw invalid(file, "it has no statement");
        }
        return new UserQueries(file, statements);
    }

    static List<Located> split(String text, Path file) {
        List<Located> statements = new ArrayList<>();
        SqlLexer lexer = new SqlLexer();
        StringBuilder sql = new StringBuilder();
        int number = 0;
        int first = 0;
        for (String line : (text + "\n;").lines().toList()) {
            number++;
            if (lexer.between() && line.strip().startsWith("\\")) {
                statements.add(new Located(number, line.strip()));
                continue;
            }
            String ended = line + "\n";
            for (int at = 0; at < ended.length(); at++) {
                boolean begun = lexer.begun();
                first = begun ? first : number;
                sql.append(ended.charAt(at));
                if (lexer.accept(ended.charAt(at))) {
                    if (begun) {
                        statements.add(new Located(first, sql.toString().strip()));
                    }
                    sql.setLength(0);
                }
            }
        }
        if (!lexer.between()) {
            throw invalid(file, "a quote or a comment is not closed, from line %d on".formatted(first));
        }
        return statements;
    }

    private static UserException invalid(Path file, String problem) {
        return UserException.usage(
                BackupError.INVALID_QUERIES.with(file, problem),
                "write checks such as: SELECT count(*) > 1000 FROM orders;");
    }

    /**
     * Runs them in one session, up to the first that fails.
     *
     * @param nameless true for the dump of one database, which is not restored under its name
     */
    void run(TrialRestore trial, PostgresCopy server, String database, boolean nameless) throws IOException {
        List<Located> sent = statements.stream()
                .filter(each -> !nameless || !each.sql().matches("\\\\c(onnect)?\\s.*"))
                .toList();
        // With a header, a result without rows differs from a statement without a result.
        String script = sent.stream()
                .map(each ->
                        "\\pset tuples_only off \\pset footer off \\pset format unaligned \\x off \\timing off \\set ON_ERROR_STOP 1\n%s\n\\echo '%s'\n"
                                .formatted(each.sql(), MARK))
                .collect(Collectors.joining());
        SandboxProcess psql = server.psql(
                database,
                "--field-separator=" + SEPARATOR,
                "--file=" + trial.sandbox().setting("queries.sql", script));
        psql.input().close();
        for (Located statement : sent) {
            trial.show(() -> "line " + statement.line());
            judge(statement, psql, server);
        }
        trial.results()
                .holds(
                        RestoreResults.Aspect.QUERIES,
                        "%s of %s passed"
                                .formatted(
                                        Quantities.count(
                                                sent.stream()
                                                        .filter(each ->
                                                                !each.sql().startsWith("\\"))
                                                        .count(),
                                                "statement"),
                                        file.getFileName()));
    }

    private void judge(Located statement, SandboxProcess psql, PostgresCopy server) throws IOException {
        long rows = -1;
        String last = "";
        boolean anyFalse = false;
        for (String line = psql.readLine(); !MARK.equals(line); line = psql.readLine()) {
            if (line == null) {
                PostgresMessages.SqlError error = server.error(psql.await());
                ErrorMessage message = failure(statement, "fails: " + error.text());
                throw error.state().equals("42601")
                                || (error.state().isEmpty() && !error.text().contains("FATAL"))
                        ? RestoreProblem.undecided(message, "correct the query")
                        : failed(message);
            }
            rows++;
            last = line;
            anyFalse |= rows > 0 && List.of(line.split(SEPARATOR, -1)).contains("f");
        }
        if (statement.sql().startsWith("\\")) {
            return;
        }
        if (anyFalse || rows == 0) {
            throw failed(failure(statement, anyFalse ? "returns false" : "returns no row"));
        }
        if (rows == 1 && last.matches("0?")) {
            throw failed(failure(statement, last.isEmpty() ? "returns NULL" : "returns 0"));
        }
    }

    private ErrorMessage failure(Located statement, String result) {
        return BackupError.QUERY_FAILS.with(file.getFileName(), statement.line(), result);
    }

    private static RestoreProblem failed(ErrorMessage message) {
        return RestoreProblem.broken(message, "verify again with --keep, and look at the copy");
    }
}
