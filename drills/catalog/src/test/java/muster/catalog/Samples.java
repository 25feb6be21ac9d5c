package muster.catalog;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import muster.engine.error.UserException;

/** A small valid drill, and the folder of the shipped drills. */
final class Samples {

    /** The module's folder: Surefire runs the tests of each module there. */
    static final Path SHIPPED = Path.of("").toAbsolutePath();

    static final String VALID = """
            title: The leader dies
            believes: One election, nothing lost.
            teaches: [quorum]
            store: etcd
            workload: {clients: 3, rate: 100/s, keys: 4, reads: 50%, deadline: 1s}
            timeline:
              - steady: 1s
              - inject: {fault: kill, target: leader, for: 5s}
              - await: {redundancy: full, within: 30s}
            expect:
              - write-gap: {at-most: predicted}
              - lost-writes: 0
              - linearizable
              - elections: {at-most: 2}
            runbook:
              pager: Writes hang.
              first: Ask every member.
              decide: Wait or act.
              verify: One leader.
            """;

    private Samples() {}

    /** Returns the lines of an error message. */
    static Stream<String> lines(UserException refusal) {
        return String.valueOf(refusal.getMessage()).lines();
    }

    static List<Path> shipped() {
        try (Stream<Path> files = Files.list(SHIPPED)) {
            return files.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
