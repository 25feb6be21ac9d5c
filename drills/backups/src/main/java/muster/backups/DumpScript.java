package muster.backups;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Passes the SQL of a dump on to an empty server, in constant memory and with the same line numbers. It has the roles and tablespaces created
 * that the dump takes for granted, and leaves out what {@code --clean} drops. It looks at the first 64 kB of each statement's first line, and
 * never changes a row.
 */
final class DumpScript {
    private static final int BLOCK = 1 << 16;
    private static final String NAME = "(?:(?:\"[^\"]*+\")++|[\\w$]++)";
    private static final Pattern NAMES = Pattern.compile(NAME);
    private static final List<Pattern> ROLES = Stream.of(
                    "ALTER .* OWNER TO (@);",
                    "(?:ALTER DEFAULT PRIVILEGES .*)?(?:GRANT .* TO|REVOKE .* FROM) (@)[ ;]",
                    "ALTER (?:DEFAULT PRIVILEGES FOR )?ROLE (@) ",
                    "CREATE POLICY @ ON @\\.@(?: AS \\w+)?(?: FOR \\w+)? TO (@(?:, @)*+)",
                    "CREATE USER MAPPING FOR (@) ",
                    "SET SESSION AUTHORIZATION (@|'.*');")
            .map(DumpScript::pattern)
            .toList();
    private static final Pattern TABLESPACE = pattern("(?:SET default_tablespace|CREATE DATABASE .* TABLESPACE) = (@)");
    private static final Pattern DEFINITION = pattern("CREATE (ROLE|TABLESPACE) (@)");
    private static final Pattern BUILT_IN = pattern("\"?pg_.*|PUBLIC|public|DEFAULT|\"\"");
    private static final Pattern CLEANS =
            pattern("DROP |ALTER .* DROP |CREATE OR REPLACE VIEW |SELECT pg_catalog.lo_unlink");
    private static final Pattern NEEDLESS =
            pattern("CREATE (DATABASE \"?(postgres|template1)\"? |SCHEMA \"?public\"?;)|SET transaction_timeout ");
    private static final Pattern FRAME = pattern("-- PostgreSQL database (?:cluster )?dump( complete)?\\s*");
    private static final Pattern COPY = pattern("COPY .* FROM stdin;\\s*");

    /** Creates what a dump refers to and does not define. */
    interface Prerequisites {
        /** Gets {@code ROLE} or {@code TABLESPACE}, and a name as SQL has it. */
        void create(String kind, String name) throws IOException;
    }

    private final Path file;
    private final Prerequisites prerequisites;
    private final SqlLexer lexer = new SqlLexer();
    private final Set<String> known = new HashSet<>();
    private boolean lineStart = true;
    private boolean inRows;
    private boolean cleaning;
    private boolean skipping;
    private boolean schema;
    private int openDumps;

    DumpScript(Path file, Prerequisites prerequisites) {
        this.file = file;
        this.prerequisites = prerequisites;
    }

    private static Pattern pattern(String text) {
        return Pattern.compile(text.replace("@", NAME), Pattern.DOTALL);
    }

    /** True if the dump has defined any object. */
    boolean hasSchema() {
        return schema;
    }

    /** Copies the whole script; false if it lacks its closing comment. */
    boolean copy(InputStream in, OutputStream out) throws IOException {
        byte[] block = new byte[BLOCK];
        int end = in.readNBytes(block, 0, BLOCK);
        int from = new String(block, 0, 3, UTF_8).equals("\uFEFF") ? 3 : 0;
        while (end > 0) {
            // A piece ends within a line only if that line fills the block, or is the last.
            int whole = end;
            while (whole > 0 && block[whole - 1] != '\n') {
                whole--;
            }
            whole = whole == 0 ? end : whole;
            while (from < whole) {
                from = inRows ? rows(block, from, whole, out) : line(block, from, whole, out);
                lineStart = block[from - 1] == '\n';
            }
            end -= whole;
            System.arraycopy(block, whole, block, 0, end);
            end += in.readNBytes(block, end, BLOCK - end);
            from = 0;
        }
        return openDumps == 0 && !inRows;
    }

    private int rows(byte[] block, int from, int end, OutputStream out) throws IOException {
        // String.indexOf is several times as fast as a loop here, since the JVM runs without its optimizing compiler.
        String text = new String(block, from, end - from, ISO_8859_1);
        int last = lineStart && text.startsWith("\\.") ? 0 : text.indexOf("\n\\.");
        inRows = last < 0;
        int length = inRows ? text.length() : text.indexOf('.', last) + 1;
        out.write(block, from, length);
        return from + length;
    }

    private int line(byte[] block, int from, int end, OutputStream out) throws IOException {
        int to = from + 1;
        while (to < end && block[to - 1] != '\n') {
            to++;
        }
        String line = new String(block, from, to - from, ISO_8859_1);
        boolean first = lineStart && lexer.between();
        if (first) {
            skipping = false;
            line = line.startsWith("INSERT ") ? line : begin(line);
        }
        if (!first || !line.startsWith("\\")) {
            for (int at = 0; at < line.length(); at++) {
                lexer.accept(line.charAt(at));
            }
        }
        out.write((skipping ? line.replaceAll("[^\n]", "") : line).getBytes(ISO_8859_1));
        return to;
    }

    /** Looks at the first line of a statement, or at a comment, and returns what the server gets for it. */
    private String begin(String line) throws IOException {
        Matcher frame = FRAME.matcher(line);
        if (frame.matches()) {
            cleaning = frame.group(1) == null;
            openDumps += cleaning ? 1 : -1;
        } else if (line.startsWith("-- Name: ") || line.startsWith("-- Data for Name: ")) {
            cleaning = false;
        }
        Matcher message = NoBackup.JOB_MESSAGE.matcher(line);
        if (message.lookingAt()) {
            throw NoBackup.message(file, message.group());
        }
        schema |= line.startsWith("CREATE ");
        inRows = COPY.matcher(line).matches();
        skipping = NEEDLESS.matcher(line).lookingAt()
                || (cleaning && CLEANS.matcher(line).lookingAt());
        Matcher defined = DEFINITION.matcher(line);
        if (defined.lookingAt()) {
            skipping = !isNew(defined.group(1), defined.group(2));
            // An empty location is a folder within the data directory.
            return line.replaceFirst(" LOCATION E?(?:'[^']*')+", " LOCATION ''");
        }
        require("TABLESPACE", TABLESPACE.matcher(line));
        for (Pattern role : ROLES) {
            require("ROLE", role.matcher(line));
        }
        // From version 16 on, only the superuser of initdb may be the grantor without being a member.
        return line.startsWith("GRANT ") ? line.replaceFirst(" GRANTED BY " + NAME + ";", ";") : line;
    }

    private void require(String kind, Matcher statement) throws IOException {
        if (statement.lookingAt()) {
            Matcher names = NAMES.matcher(statement.group(1).replaceFirst("^'(.*)'$", "\"$1\""));
            while (names.find()) {
                if (!BUILT_IN.matcher(names.group()).matches() && isNew(kind, names.group())) {
                    prerequisites.create(kind, new String(names.group().getBytes(ISO_8859_1), UTF_8));
                }
            }
        }
    }

    private boolean isNew(String kind, String name) {
        return known.add(kind + name.replace("\"", ""));
    }
}
