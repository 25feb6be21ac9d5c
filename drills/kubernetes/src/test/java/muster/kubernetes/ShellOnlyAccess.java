package muster.kubernetes;

/** Node access for tests that need only a shell; ports cannot be forwarded. */
public interface ShellOnlyAccess extends NodeAccess {

    @Override
    default int forward(String node, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    default int forward(String node, String host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    default MachineIdentity machine(String node) throws InterruptedException {
        return MachineIdentity.UNKNOWN;
    }

    @Override
    default boolean throughApi() {
        return false;
    }

    @Override
    default String id() {
        return "fake";
    }

    @Override
    default void close() {}
}
