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
 * Each package of the engine depends only on the packages that the design allows, the JDK, Jackson, JSpecify
 * and Error Prone's annotations.
 */
class PackageRulesTest {

    private static final String PREFIX = "muster.engine.";

    /** The packages that each package may depend on, besides itself and {@code json}. Only that one sees Jackson databind. */
    private static final Map<String, List<String>> ALLOWED = Map.ofEntries(
            Map.entry("command", List.of()),
            Map.entry("yaml", List.of()),
            Map.entry("application", List.of()),
            Map.entry("json", List.of("command")),
            Map.entry("error", List.of("command")),
            Map.entry("shape", List.of("yaml")),
            Map.entry("storage", List.of("member", "command", "error")),
            Map.entry("call", List.of("command")),
            Map.entry("member", List.of("command")),
            Map.entry("history", List.of("call", "storage", "command", "error")),
            Map.entry("evidence", List.of("history", "call", "application", "member", "storage", "command", "error")),
            Map.entry("cluster", evidenceAnd("command", "error")),
            Map.entry("fault", evidenceAnd("cluster", "storage", "command", "error")),
            Map.entry("check", evidenceAnd()),
            Map.entry("backup", List.of("evidence", "check")),
            Map.entry("workload", evidenceAnd("shape", "check", "cluster", "command")),
            Map.entry("drill", evidenceAnd("shape", "fault", "check", "workload")),
            Map.entry("plan", evidenceAnd("drill", "workload", "fault", "cluster", "command", "error")),
            Map.entry(
                    "run", evidenceAnd("plan", "drill", "workload", "fault", "cluster", "storage", "command", "error")),
            Map.entry("report", evidenceAnd("drill", "workload", "check")));

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_JARS)
            .importPackages("muster.engine");

    private static List<String> evidenceAnd(String... others) {
        return Stream.concat(Stream.of("evidence", "history", "application", "call", "member"), Stream.of(others))
                .toList();
    }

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
            "javax.net..",
            "org.jspecify..",
            "muster.checker..",
            part.equals("yaml") ? "org.snakeyaml.." : "java..",
            "com.fasterxml.jackson.core..",
            PREFIX + "json..",
            part.equals("json") ? "com.fasterxml.jackson.." : "com.fasterxml.jackson.annotation..",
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
