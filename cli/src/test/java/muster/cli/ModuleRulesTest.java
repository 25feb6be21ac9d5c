package muster.cli;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static muster.cli.ProductClasses.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.MustBeClosed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Dependencies between modules: cli uses all of them, study uses sites and pages, sites those with servers, and the others only the engine. */
class ModuleRulesTest {

    private static final List<String> MODULES =
            List.of("catalog", "etcd", "postgres", "kubernetes", "applications", "lab", "nodes", "pages", "telemetry");

    /** The only modules that may use each library. Two parse YAML, because they report the line of an error in an operator's file. */
    private static final Map<String, List<String>> WALLED_OFF = Map.of(
            "org.snakeyaml..", List.of("engine", "kubernetes"),
            "io.etcd..", List.of("etcd"),
            "org.postgresql..", List.of("postgres"),
            "io.fabric8..", List.of("kubernetes"),
            "com.samskivert..", List.of("pages"),
            "io.micrometer..", List.of("telemetry"),
            "io.prometheus..", List.of("telemetry"),
            "io.opentelemetry..", List.of("telemetry"),
            "picocli..", List.of("cli"));

    @Test
    void scan_coversEveryModule() {
        assertThat(ALL.size()).isGreaterThan(250);
        for (String module : List.of(
                "checker",
                "engine",
                "applications",
                "workloads",
                "catalog",
                "etcd",
                "postgres",
                "kubernetes",
                "lab",
                "nodes",
                "sites",
                "pages",
                "telemetry",
                "study",
                "cli")) {
            assertThat(ALL.stream().filter(type -> type.getPackageName().startsWith("muster." + module)))
                    .as(module)
                    .hasSizeGreaterThan(5);
        }
    }

    @Test
    void checker_dependsOnNoOtherModule() {
        classes()
                .that()
                .resideInAPackage("muster.checker..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("muster.checker..", "java..", "org.jspecify..")
                .check(ALL);
    }

    @Test
    void engine_dependsOnlyOnTheChecker() {
        noClasses()
                .that()
                .resideInAPackage("muster.engine..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "muster.workloads..",
                        "muster.catalog..",
                        "muster.etcd..",
                        "muster.postgres..",
                        "muster.kubernetes..",
                        "muster.lab..",
                        "muster.nodes..",
                        "muster.sites..",
                        "muster.pages..",
                        "muster.telemetry..",
                        "muster.study..",
                        "muster.cli..")
                .check(ALL);
    }

    @Test
    void workloads_dependOnlyOnTheEngine_andOnlyTheCatalogSeesThem() {
        noClasses()
                .that()
                .resideInAPackage("muster.workloads..")
                .should()
                .dependOnClassesThat(resideInAPackage("muster..")
                        .and(resideOutsideOfPackages("muster.workloads..", "muster.engine..", "muster.checker..")))
                .check(ALL);
        noClasses()
                .that()
                .resideOutsideOfPackages("muster.workloads..", "muster.catalog..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("muster.workloads..")
                .check(ALL);
    }

    @Test
    void modules_doNotDependOnEachOther() {
        for (String module : MODULES) {
            String[] others = MODULES.stream()
                    .filter(other -> !other.equals(module))
                    .map(other -> "muster." + other + "..")
                    .toArray(String[]::new);
            noClasses()
                    .that()
                    .resideInAPackage("muster." + module + "..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(others)
                    .check(ALL);
            noClasses()
                    .that()
                    .resideInAPackage("muster." + module + "..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage("muster.sites..", "muster.study..", "muster.cli..")
                    .check(ALL);
        }
    }

    @Test
    void sites_doNotDependOnPagesTelemetryCatalogStudyAndCli() {
        noClasses()
                .that()
                .resideInAPackage("muster.sites..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "muster.pages..", "muster.telemetry..", "muster.catalog..", "muster.study..", "muster.cli..")
                .check(ALL);
    }

    @Test
    void study_doesNotDependOnTelemetryCatalogAndCli() {
        noClasses()
                .that()
                .resideInAPackage("muster.study..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("muster.telemetry..", "muster.catalog..", "muster.cli..")
                .check(ALL);
    }

    @Test
    void backups_dependOnlyOnTheLabAndTheEngine() {
        noClasses()
                .that()
                .resideInAPackage("muster.backups..")
                .should()
                .dependOnClassesThat(resideInAPackage("muster..")
                        .and(resideOutsideOfPackages(
                                "muster.backups..", "muster.lab..", "muster.engine..", "muster.checker..")))
                .check(ALL);
    }

    @Test
    void packages_haveNoCycle() {
        slices().matching("muster.(**)").should().beFreeOfCycles().check(ALL);
    }

    @Test
    void commandPackage_hasOnlyCommands() {
        classes()
                .that()
                .resideInAPackage("muster.cli.command")
                .and()
                .areTopLevelClasses()
                .should()
                .haveNameMatching(".*(Commands?|package-info)")
                .check(ALL);
    }

    @Test
    void sourceFiles_haveAtMost400Lines() throws IOException {
        try (Stream<Path> files = projectFiles()) {
            assertThat(files.filter(file -> file.toString().matches(".*\\.(java|sh)")))
                    .hasSizeGreaterThan(600)
                    .allSatisfy(file -> assertThat(Files.readAllLines(file).size())
                            .as(file.toString())
                            .isLessThanOrEqualTo(400));
        }
    }

    /** The exceptions use the word for something else: the kind of a problem in a decision record, and of a finding about an alert. */
    @Test
    void verdictWords_areNoLiterals() throws IOException {
        try (Stream<Path> files = projectFiles()) {
            assertThat(files.filter(
                            file -> file.toString().matches(".*/src/main/.*(?<!/AdrCheck|/AlertFinding)\\.java")))
                    .hasSizeGreaterThan(600)
                    .allSatisfy(file -> assertThat(Files.readAllLines(file))
                            .as("%s: use VerdictKind", file)
                            .noneMatch(Pattern.compile("\"(holds|broken|undecided)\"")
                                    .asPredicate()));
        }
    }

    @Test
    void libraries_areUsedOnlyByTheirModules() {
        WALLED_OFF.forEach((library, modules) -> noClasses()
                .that()
                .resideOutsideOfPackages(modules.stream()
                        .map(module -> "muster." + module + "..")
                        .toArray(String[]::new))
                .should()
                .dependOnClassesThat()
                .resideInAPackage(library)
                .check(ALL));
    }

    @Test
    void engineThreads_areStartedOnlyByTheRunner() {
        noClasses()
                .that()
                .resideInAPackage("muster.engine..")
                .and()
                .resideOutsideOfPackage("muster.engine.run..")
                .should()
                .callMethodWhere(target(name("start"))
                        .and(target(owner(assignableTo(Thread.class).or(assignableTo(Thread.Builder.class))))))
                .check(ALL);
    }

    /** A name must identify one type in the whole project. */
    @Test
    void sourceFileNames_areUnique() throws IOException {
        try (Stream<Path> files = projectFiles()) {
            Map<String, Long> names = files.map(Path::toString)
                    .filter(file -> file.endsWith(".java") || file.endsWith(".sh"))
                    .map(file -> file.substring(file.lastIndexOf('/') + 1))
                    .filter(name -> !name.equals("package-info.java"))
                    .collect(Collectors.groupingBy(name -> name, Collectors.counting()));
            assertThat(names)
                    .hasSizeGreaterThan(600)
                    .allSatisfy((name, count) -> assertThat(count).as(name).isEqualTo(1));
        }
    }

    @Test
    void classes_areNotNamedUtilOrHelper() {
        noClasses()
                .should()
                .resideInAnyPackage("..util..", "..utils..", "..helper..")
                .orShould()
                .haveSimpleNameEndingWith("Util")
                .orShould()
                .haveSimpleNameEndingWith("Utils")
                .orShould()
                .haveSimpleNameEndingWith("Helper")
                .check(ALL);
    }

    @Test
    void standardStreams_areUsedOnlyByTheTerminal() {
        noClasses()
                .that()
                .doNotHaveFullyQualifiedName("muster.cli.context.Terminal")
                .should()
                .accessField(System.class, "out")
                .orShould()
                .accessField(System.class, "err")
                .check(ALL);
    }

    @Test
    void packages_areNullMarked() {
        classes()
                .that()
                .haveSimpleName("package-info")
                .should()
                .beAnnotatedWith("org.jspecify.annotations.NullMarked")
                .check(ALL);
    }

    @MustBeClosed
    private static Stream<Path> projectFiles() throws IOException {
        return Files.walk(Path.of("..")).filter(file -> !file.toString().matches(".*/(target|\\.git)/.*"));
    }
}
