package muster.engine.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import muster.engine.cluster.Site;
import muster.engine.member.Member;

/** One fault of each kind. */
public final class SampleFaults {

    private SampleFaults() {}

    /** Asserts that a site refuses exactly the faults that the table lacks. Other refusals concern the site's state. */
    public static void assertSupport(Site site, FaultSupport support) throws ReflectiveOperationException {
        List<Member> members = site.members();
        for (Fault fault : all()) {
            Throwable refusal = catchThrowable(
                    () -> site.scripts(fault.resolve(members.getFirst(), members.subList(1, members.size()))));
            String message = refusal == null ? "" : String.valueOf(refusal.getMessage());
            assertThat(message.equals(support.refusal(fault.resolve(members.getFirst(), members))
                            .getMessage()))
                    .as("%s: %s", fault.id(), message)
                    .isNotEqualTo(support.supports(fault));
        }
    }

    /** One fault of each kind, with the first value of each parameter's type. */
    public static List<Fault> all() throws ReflectiveOperationException {
        List<Fault> faults = new ArrayList<>();
        for (Class<?> type : Objects.requireNonNull(Fault.class.getPermittedSubclasses())) {
            Constructor<?> constructor = type.getDeclaredConstructors()[0];
            faults.add((Fault) constructor.newInstance(Arrays.stream(constructor.getParameterTypes())
                    .map(SampleFaults::parameter)
                    .toArray()));
        }
        assertThat(faults).hasSizeGreaterThan(1);
        return faults;
    }

    private static Object parameter(Class<?> type) {
        if (type.isEnum()) {
            return type.getEnumConstants()[0];
        }
        if (type == Duration.class) {
            return Duration.ofMinutes(5);
        }
        if (type == String.class) {
            return "a";
        }
        if (type == int.class) {
            return 20;
        }
        throw new AssertionError("no sample of a " + type.getSimpleName());
    }
}
