package muster.postgres.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Marks a test that builds these findings on real servers, types their steps, and sees them go. The test fails if it did not do so for each.
 * {@link EveryAdviceTypedTest} requires such a test for every kind.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(Cures.Witness.class)
@interface Cures {

    PostgresFinding.Kind[] value();

    /** Compares what a test claims with what it has seen go. */
    final class Witness implements AfterEachCallback {

        private static final ThreadLocal<Set<PostgresFinding.Kind>> GONE = ThreadLocal.withInitial(HashSet::new);

        static void sawGo(PostgresFinding.Kind kind) {
            GONE.get().add(kind);
        }

        @Override
        public void afterEach(ExtensionContext context) {
            Set<PostgresFinding.Kind> gone = GONE.get();
            GONE.remove();
            if (context.getExecutionException().isEmpty()) {
                assertThat(gone)
                        .as("the findings that went after their steps")
                        .contains(context.getRequiredTestMethod()
                                .getAnnotation(Cures.class)
                                .value());
            }
        }
    }
}
