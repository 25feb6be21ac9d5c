package muster.lab;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import muster.engine.error.UserException;

/** Reads the version from {@code etcd --version}. */
final class EtcdVersion {

    private static final String BEFORE = "etcd Version: ";
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private EtcdVersion() {}

    /**
     * Returns the version of an etcd program.
     *
     * @throws UserException if the program does not run on this machine
     */
    static String of(Path etcd) throws InterruptedException {
        LabProcess.Result result = LabProcess.run(List.of(etcd.toString(), "--version"), LIMIT);
        return result.shell()
                .out()
                .lines()
                .filter(line -> line.startsWith(BEFORE))
                .map(line -> line.substring(BEFORE.length()).strip())
                .findFirst()
                .orElseThrow(() -> new UserException(
                        LabError.VERSION_UNKNOWN.with(etcd, result.describe()),
                        "check that it is etcd and runs on this machine"));
    }
}
