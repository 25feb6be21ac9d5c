package muster.cli.screen;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import muster.engine.evidence.JournalEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No screen prints control codes from a server's text, or lets that text pass for a line of ours. */
class HostileScreensTest {

    /** The control codes that Muster itself prints: colours and bold. */
    private static final String OURS = "\u001b\\[(0|1|2|32|33|1;31)m";

    static Stream<Method> screens() {
        List<Method> screens = new ClassFileImporter()
                .importPackages("muster.cli.screen").stream()
                        .filter(type -> type.getSimpleName().endsWith("Screen"))
                        .map(JavaClass::reflect)
                        .sorted(Comparator.comparing(Class::getName))
                        .flatMap(type -> Arrays.stream(type.getDeclaredMethods()))
                        .filter(method -> !Modifier.isPrivate(method.getModifiers()) && !method.isSynthetic())
                        .filter(method -> method.getParameterCount() > 0
                                && !method.getName().equals("equals"))
                        .toList();
        assertThat(screens).hasSizeGreaterThan(20);
        return screens.stream();
    }

    @ParameterizedTest
    @MethodSource("screens")
    void screen_filtersControlCodesInServerText(Method screen) throws ReflectiveOperationException {
        screen.setAccessible(true);
        for (int round = 0; round < HostileValues.ROUNDS; round++) {
            HostileValues values = new HostileValues(round);
            Object[] arguments = Arrays.stream(screen.getGenericParameterTypes())
                    .map(values::make)
                    .toArray();

            String shown = String.valueOf(screen.invoke(make(screen.getDeclaringClass(), round % 2 == 0), arguments));

            requireHarmless(printed(stream -> stream.print(shown)));
        }
    }

    @Test
    void progress_filtersControlCodesInServerText() {
        requireHarmless(printed(stream -> {
            try (LiveLine line = new LiveLine(stream, false, Paragraph.COLUMNS)) {
                for (int round = 0; round < HostileValues.ROUNDS; round++) {
                    new DrillProgress(line, new Style(true))
                            .accept((JournalEntry) new HostileValues(round).make(JournalEntry.class));
                }
            }
        }));
    }

    private static Object make(Class<?> screen, boolean wide) throws ReflectiveOperationException {
        Constructor<?> constructor = screen.getDeclaredConstructors()[0];
        constructor.setAccessible(true);
        Object[] arguments = Arrays.stream(constructor.getParameterTypes())
                .map(type -> type == Style.class ? new Style(true) : (Object) wide)
                .toArray();
        return constructor.newInstance(arguments);
    }

    private static String printed(Consumer<PrintStream> printer) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TerminalStream stream = new TerminalStream(new PrintStream(bytes, true, StandardCharsets.UTF_8))) {
            printer.accept(stream);
        }
        return bytes.toString(StandardCharsets.UTF_8);
    }

    private static void requireHarmless(String printed) {
        assertThat(printed.replaceAll(OURS, ""))
                .contains("3.5")
                .doesNotContainPattern("[\\p{Cc}\\p{Cf}&&[^\\n]]")
                .doesNotContain("\n\nhealthy");
    }
}
