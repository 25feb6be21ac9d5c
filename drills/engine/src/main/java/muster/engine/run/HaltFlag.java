package muster.engine.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.evidence.StateFolder;

/**
 * A flag that forbids fault injection from one state directory. The nodes of a site have their own flag, which also stops drills from other
 * machines.
 *
 * @param state the state directory
 */
public record HaltFlag(StateFolder state) {

    /**
     * Sets the flag.
     *
     * @param why the reason that other users see
     * @throws UserException if it cannot be written
     */
    public void set(String why) {
        Path fresh = state.halted().resolveSibling("halted.new");
        try {
            Files.createDirectories(state.path());
            Files.writeString(fresh, why + "\n");
            Files.move(fresh, state.halted(), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Clears the flag; returns false if it was not set. */
    public boolean lower() {
        try {
            return Files.deleteIfExists(state.halted());
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /** Returns why drills are halted; empty if they are not. */
    public Optional<String> why() {
        try {
            return Files.exists(state.halted())
                    ? Optional.of(Files.readString(state.halted()).strip())
                    : Optional.empty();
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    /**
     * Checks that the flag is not set.
     *
     * @throws UserException if it is set
     */
    public void refuseIfSet() {
        why().ifPresent(why -> {
            throw new UserException(EngineError.DRILLS_HALTED.with(why), "muster resume");
        });
    }

    private UserException unwritable(IOException cause) {
        return new UserException(
                EngineError.HALT_FLAG_NOT_CHANGED.with(state.halted(), cause),
                "make the folder writable, or set MUSTER_STATE_HOME to another one",
                cause);
    }
}
