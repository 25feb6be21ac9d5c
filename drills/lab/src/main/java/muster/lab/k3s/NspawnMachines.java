package muster.lab.k3s;

import java.io.BufferedReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import muster.engine.error.ClusterException;
import muster.engine.error.UserException;
import muster.lab.InitProcess;
import muster.lab.Lab;
import muster.lab.LabBootstrap;
import muster.lab.LabError;
import muster.lab.LabProcess;

/**
 * The machines of a cluster that is starting, controlled through their first process. Even {@code kill -9} of this
 * process leaves no machine running.
 */
final class NspawnMachines {

    private static final Duration PAUSE = Duration.ofMillis(50);

    private final K3sFolder folder;
    private final LabBootstrap bootstrap;

    private NspawnMachines(K3sFolder folder, LabBootstrap bootstrap) {
        this.folder = folder;
        this.bootstrap = bootstrap;
    }

    static NspawnMachines start(K3sFolder folder) {
        List<String> command = List.of(
                "setsid",
                "unshare",
                "--mount",
                "--ipc",
                "--pid",
                "--fork",
                "--mount-proc",
                "--kill-child",
                "sh",
                folder.path().resolve("k3s-init.sh").toString(),
                folder.path().toString());
        try {
            return new NspawnMachines(
                    folder,
                    new LabBootstrap(LabProcess.builder(command)
                            .redirectError(folder.log().toFile())
                            .start()));
        } catch (IOException e) {
            throw folder.lab().unwritable(e);
        }
    }

    /**
     * Waits until all machines have started.
     *
     * @throws UserException if one of them fails to start
     */
    void awaitStarted(Consumer<String> progress) throws InterruptedException {
        BufferedReader reader = bootstrap.process().inputReader();
        try {
            while (true) {
                if (!reader.ready()) {
                    requireAlive();
                    Thread.sleep(PAUSE);
                    continue;
                }
                String line = reader.readLine();
                if (line.equals("started")) {
                    return;
                }
                if (line.startsWith("say ")) {
                    progress.accept(line.substring("say ".length()));
                } else {
                    throw failed(line.replaceFirst("^failed ", ""));
                }
            }
        } catch (IOException e) {
            throw new ClusterException(LabError.INIT_PROCESS_UNREADABLE.with(), e);
        }
    }

    /**
     * Requires that the first process is still running.
     *
     * @throws UserException if it has ended
     */
    void requireAlive() {
        if (!bootstrap.process().isAlive()) {
            String text = Lab.lastLine(folder.log());
            throw failed(text.isEmpty() ? "its init process ended without a message" : text);
        }
    }

    private static UserException failed(String why) {
        return new UserException(
                LabError.MACHINES_NOT_STARTED.with(why),
                why.startsWith("debootstrap")
                        ? "check whether this machine reaches deb.debian.org, then repeat this command"
                        : "correct that, then repeat this command");
    }

    /** Returns the lab's init process. All machines end with it. */
    InitProcess first() {
        return bootstrap.first();
    }

    void letStay() {
        bootstrap.letStay();
    }

    /** Kills the machines, and waits until all their processes have ended. */
    void end() {
        bootstrap.end();
    }
}
