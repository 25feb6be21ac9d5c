package muster.engine;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each package of the engine depends only on the packages that the design allows, the JDK, streaming Jackson and its annotations, JSpecify
 * and Error Prone's annotations.
 */
class PackageRulesTest {

    private static final String PREFIX = "muster.engine.";

    /** The packages that each package may depend on, besides itself. */
    private static final Map<String, List<String>> ALLOWED = Map.of(
            "command", List.of(),
            "error", List.of("command"),
            "history", List.of("command", "error"),
            "cluster", List.of("history", "command", "error"),
            "fault", List.of("cluster", "history", "command", "error"),
            "check", List.of("history"),
            "drill", List.of("fault", "check"),
            "run", List.of("drill", "fault", "cluster", "history", "command", "error"),
            "report", List.of("drill", "check", "history"),
            "exam", List.of("report", "check", "history", "command"));

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_JARS)
            .importPackages("muster.engine");

    static Stream<String> packages() {
        return ALLOWED.keySet().stream().sorted();
    }

    @Test
    void everyClass_isInPackageOfTheDesign() {
        assertThat(CLASSES).hasSizeGreaterThan(80);
        assertThat(CLASSES)
                .allSatisfy(type -> assertThat(ALLOWED.keySet())
                        .contains(
                                type.getPackageName().substring(PREFIX.length()).split("\\.", 2)[0]));
    }

    @ParameterizedTest
    @MethodSource("packages")
    void package_dependsOnlyOnAllowedPackages(String part) {
        String[] seen = Stream.concat(Stream.of(part), ALLOWED.getOrDefault(part, List.of()).stream())
                .map(name -> PREFIX + name + "..")
                .toArray(String[]::new);
        String[] outside = {
            "java..",
            "org.jspecify..",
            "com.fasterxml.jackson.core..",
            "com.fasterxml.jackson.annotation..",
            "com.google.errorprone.annotations.."
        };
        assertThat(CLASSES.stream().filter(type -> type.getPackageName().startsWith(PREFIX + part)))
                .as("classes seen in %s", part)
                .isNotEmpty();
        classes()
                .that()
                .resideInAPackage(PREFIX + part + "..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        Stream.concat(Stream.of(seen), Stream.of(outside)).toArray(String[]::new))
                .check(CLASSES);
    }
}
