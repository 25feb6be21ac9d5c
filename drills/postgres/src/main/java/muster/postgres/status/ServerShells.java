package muster.postgres.status;

import java.util.Optional;
import muster.engine.cluster.Shell;
import muster.engine.member.Member;

/** Gives a shell on the machine of a server, from which the status reads what SQL does not tell: the free space. */
@FunctionalInterface
public interface ServerShells {

    /** For servers whose machines Muster cannot enter. */
    ServerShells NONE = _ -> Optional.empty();

    /** For servers whose address is one of this machine. */
    ServerShells LOCAL = server -> LocalShell.hosts(server) ? Optional.of(new LocalShell()) : Optional.empty();

    /** Returns the shell; empty if there is none. */
    Optional<Shell> of(Member server);
}
