package muster.engine.cluster;

import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import muster.engine.member.Member;
import muster.engine.member.StoreKind;

/**
 * Opens the stores of one module in the lab. The module names its driver in {@code META-INF/services}, so no other module refers to it. A
 * driver has a public constructor without parameters, which contacts nothing.
 */
public interface StoreDriver {
    /** The kinds that it opens. Each kind with a service in the lab has exactly one driver. */
    Set<StoreKind> kinds();

    /**
     * Opens a store, without waiting for a connection. The caller closes it.
     *
     * @param kind one of {@link #kinds}
     * @param lab the members of that kind's service
     */
    Store open(StoreKind kind, Site lab);

    /**
     * Checks before a drill what only this kind of store can tell.
     *
     * @param store what {@link #open} returned
     * @throws muster.engine.error.UserException if the store is not what the lab started
     */
    default void requireReady(Store store, List<Member> members) throws InterruptedException {}

    /**
     * Returns the driver of a kind.
     *
     * @throws IllegalStateException if no module on the class path has one
     */
    static StoreDriver of(StoreKind kind) {
        for (StoreDriver driver : ServiceLoader.load(StoreDriver.class, StoreDriver.class.getClassLoader())) {
            if (driver.kinds().contains(kind)) {
                return driver;
            }
        }
        throw new IllegalStateException("no module has a StoreDriver for " + kind);
    }
}
