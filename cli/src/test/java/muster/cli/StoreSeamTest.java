package muster.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static muster.cli.ProductClasses.ALL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import muster.engine.cluster.StoreDriver;
import muster.engine.member.StoreKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A store is one constant of {@link StoreKind} and a module with its driver. */
class StoreSeamTest {

    /** A store's name that is compared with a constant, or switched on. */
    private static final Pattern BY_NAME = Pattern.compile(
            "\\bstore(\\(\\))?\\s*\\.(equals|startsWith)\\((\"|[\\w.]*\\b[A-Z_]{2,}\\b)|switch \\(([\\w.()]*\\.)?store(\\(\\))?\\)");

    @ParameterizedTest
    @EnumSource(StoreKind.class)
    void kind_hasOneDriverIfTheLabHasItsService(StoreKind kind) {
        assertThat(ServiceLoader.load(StoreDriver.class))
                .filteredOn(driver -> driver.kinds().contains(kind))
                .hasSize(kind.service() == StoreKind.Service.NONE ? 0 : 1);
    }

    @Test
    void kindWithAPrediction_hasALeader() {
        assertThat(StoreKind.values())
                .filteredOn(kind -> kind.has(StoreKind.Capability.PREDICTION))
                .isNotEmpty()
                .noneMatch(kind -> kind.leader() == StoreKind.Leader.NONE);
    }

    @Test
    void kindWithoutADriver_isNamed() {
        assertThatIllegalStateException()
                .isThrownBy(() -> StoreDriver.of(StoreKind.KUBERNETES))
                .withMessageContaining("KUBERNETES");
    }

    @Test
    void kinds_haveDifferentNames() {
        assertThat(StoreKind.values()).extracting(StoreKind::id).doesNotHaveDuplicates();
    }

    @Test
    void nodesModule_isUsedOnlyByTheCommandLine() {
        noClasses()
                .that()
                .resideOutsideOfPackages("muster.nodes..", "muster.cli..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("muster.nodes..")
                .check(ALL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"NODES", "RAFT_NODES"})
    void kindOfNodes_isNamedOnlyByItsModuleAndItsWorkloads(String constant) {
        assertThat(ALL.get(StoreKind.class).getField(constant).getAccessesToSelf())
                .map(access -> access.getOriginOwner().getName())
                .filteredOn(name -> !name.equals(StoreKind.class.getName()))
                .isNotEmpty()
                .allMatch(name -> name.startsWith("muster.nodes.") || name.startsWith("muster.workloads."));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "drill.store().equals(\"etcd\")",
                "store.equals(LabSite.POSTGRES)",
                "facts().store()\n        .startsWith(\"k3s\")",
                "switch (drill.store()) {",
                "switch (store) {"
            })
    void scan_findsAComparisonByName(String code) {
        assertThat(code).containsPattern(BY_NAME);
    }

    @Test
    void engine_namesNoProductOutsideStoreKind() throws IOException {
        Pattern product = Pattern.compile("(?i)etcd|postgres|psql|k3s|k8s|kubernetes|kubectl|patroni|cnpg|cloudnative");
        Pattern comment = Pattern.compile("\\s*(/?\\*|//)");
        try (Stream<Path> files = Files.walk(Path.of("../drills/engine/src/main/java"))) {
            assertThat(files.filter(file -> file.toString().endsWith(".java") && !file.endsWith("StoreKind.java")))
                    .hasSizeGreaterThan(150)
                    .allSatisfy(file -> assertThat(Files.readAllLines(file))
                            .as("%s: ask StoreKind", file)
                            .filteredOn(line -> !comment.matcher(line).lookingAt())
                            .noneMatch(product.asPredicate()));
        }
    }

    @Test
    void sources_tellNoStoreByItsName() throws IOException {
        List<Path> sources;
        try (Stream<Path> files = Files.walk(Path.of(".."))) {
            sources = files.filter(file -> file.toString().matches(".*/src/main/java/.*\\.java"))
                    .toList();
        }

        assertThat(sources)
                .hasSizeGreaterThan(600)
                .allSatisfy(file -> assertThat(BY_NAME.matcher(Files.readString(file))
                                .results()
                                .map(match -> match.group()))
                        .as("%s: ask StoreKind", file)
                        .isEmpty());
    }
}
