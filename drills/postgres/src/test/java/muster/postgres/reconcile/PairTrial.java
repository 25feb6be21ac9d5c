package muster.postgres.reconcile;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import muster.postgres.reconcile.salvage.TrialServer;
import org.jspecify.annotations.Nullable;

/** A throw-away server on a copy of a standby's data, made with PostgreSQL's own programs. */
public final class PairTrial implements TrialServer {

    /** If a file of this name is in the server's folder, there is no room for a copy. */
    public static final String NO_ROOM = "no-room";

    private final TestServer standby;
    private @Nullable TestServer server;

    PairTrial(TestServer standby) {
        this.standby = standby;
    }

    private Path folder() {
        return standby.folder().resolve("trial");
    }

    private TestServer server() {
        return Optional.ofNullable(server).orElseThrow();
    }

    @Override
    public Optional<String> begin() {
        if (Files.exists(standby.folder().resolve(NO_ROOM))) {
            return Optional.of("there is no room");
        }
        try {
            Files.createDirectories(folder());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        TestServer copy = new TestServer("trial", folder());
        Programs.run(
                "pg_basebackup",
                "--no-sync",
                "--pgdata=" + copy.data(),
                "--checkpoint=fast",
                "--dbname=" + standby.conninfo("muster"));
        TestPair.delete(copy.data().resolve("standby.signal"));
        copy.configure(List.of());
        copy.start("-c", "primary_conninfo=");
        server = copy;
        return Optional.empty();
    }

    @Override
    public void add(String file, byte[] part) {
        try {
            Files.write(folder().resolve(file), part, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Output run(String database, String file) {
        Path plain = folder().resolve(file + ".sql");
        try (InputStream in = new GZIPInputStream(Files.newInputStream(folder().resolve(file)))) {
            Files.copy(in, plain, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Programs.Ended ended = Programs.attempt(
                "psql",
                "-X",
                "-v",
                "VERBOSITY=terse",
                "-d",
                server().conninfo("muster") + " dbname=" + database,
                "-f",
                plain.toString());
        return new Output(ended.exit(), ended.out(), ended.err());
    }

    @Override
    public void end() {
        if (server != null) {
            server.close();
            server = null;
        }
        TestPair.delete(folder());
    }
}
