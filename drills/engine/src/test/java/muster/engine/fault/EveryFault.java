package muster.engine.fault;

import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import muster.engine.cluster.ResolvedAction;
import muster.engine.member.Member;

/** Creates every kind of fault and action. It finds them through their sealed types, so new kinds are included automatically. */
final class EveryFault {

    private EveryFault() {}

    /** Every fault, with each constant of its enum parameters, and with this text for its text parameters. */
    static List<Fault> of(String text) {
        return everyKind(Fault.class, text);
    }

    /** Every action, on this member. */
    static List<ResolvedAction> acts(Member member) {
        return everyKind(ResolvedAction.class, member);
    }

    private static <T> List<T> everyKind(Class<T> sealed, Object value) {
        return Arrays.stream(Objects.requireNonNull(sealed.getPermittedSubclasses()))
                .flatMap(kind -> variants(kind, value))
                .map(sealed::cast)
                .toList();
    }

    /** Creates one object for each value of the parameter with the most values. */
    private static Stream<Object> variants(Class<?> kind, Object value) {
        RecordComponent[] components = kind.getRecordComponents();
        List<List<?>> values = new ArrayList<>();
        for (RecordComponent component : components) {
            values.add(values(component.getType(), value));
        }
        int count = values.stream().mapToInt(List::size).max().orElse(1);
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        return java.util.stream.IntStream.range(0, count).mapToObj(i -> {
            Object[] arguments =
                    values.stream().map(each -> each.get(i % each.size())).toArray();
            try {
                var constructor = kind.getDeclaredConstructor(types);
                constructor.setAccessible(true);
                return constructor.newInstance(arguments);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("one %s cannot be made: tell this class how".formatted(kind), e);
            }
        });
    }

    private static List<?> values(Class<?> type, Object value) {
        if (type.isInstance(value)) {
            return List.of(value);
        }
        if (type.isEnum()) {
            return List.of(Objects.requireNonNull(type.getEnumConstants()));
        }
        if (type == Duration.class) {
            return List.of(Duration.ofSeconds(5));
        }
        if (type == int.class) {
            return List.of(100, 30);
        }
        throw new IllegalStateException("what is a %s? Tell this class".formatted(type));
    }
}
