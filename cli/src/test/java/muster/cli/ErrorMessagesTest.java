package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import muster.applications.error.ApplicationError;
import muster.backups.BackupError;
import muster.catalog.error.CatalogError;
import muster.cli.context.CliError;
import muster.engine.error.EngineError;
import muster.engine.error.ErrorTemplate;
import muster.etcd.EtcdError;
import muster.kubernetes.error.KubernetesError;
import muster.lab.LabError;
import muster.nodes.program.NodeError;
import muster.pages.error.PageError;
import muster.postgres.error.PostgresError;
import muster.sites.error.SiteError;
import muster.study.error.StudyError;
import muster.telemetry.error.TelemetryError;
import muster.workloads.mistake.WorkloadError;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks each module's enum of errors: its codes and wording, and what the compiler cannot check about its use. */
class ErrorMessagesTest {

    static List<Class<? extends ErrorTemplate>> modules() {
        return List.of(
                CatalogError.class,
                CliError.class,
                EngineError.class,
                EtcdError.class,
                KubernetesError.class,
                LabError.class,
                ApplicationError.class,
                NodeError.class,
                BackupError.class,
                PageError.class,
                PostgresError.class,
                SiteError.class,
                StudyError.class,
                TelemetryError.class,
                WorkloadError.class);
    }

    /** Renaming a constant can change a code on which scripts rely. {@code -Dmuster.messages=write} writes the files. */
    @ParameterizedTest
    @MethodSource("modules")
    void codesAndWording_areReviewed(Class<? extends ErrorTemplate> errors) throws IOException {
        Path reviewed = Path.of("src/test/resources/muster/cli/errors", module(errors) + ".txt");
        String now = Arrays.stream(errors.getEnumConstants())
                .map(error -> "%s: %s\n".formatted(error.code(), error.text().replace("\n", "\\n")))
                .sorted()
                .collect(Collectors.joining());
        if ("write".equals(System.getProperty("muster.messages"))) {
            Files.writeString(reviewed, now);
        }
        assertThat(now)
                .as("the errors of %s; after a review: -Dmuster.messages=write", module(errors))
                .isEqualTo(Files.readString(reviewed));
    }

    @ParameterizedTest
    @MethodSource("modules")
    void everyError_isUsedWithOneValueForEachParameter(Class<? extends ErrorTemplate> errors) throws IOException {
        Map<String, Set<Integer>> expected = Arrays.stream(errors.getEnumConstants())
                .collect(Collectors.toMap(
                        Object::toString, error -> Set.of(error.parameters().size())));

        assertThat(valueCounts(errors)).containsExactlyInAnyOrderEntriesOf(expected);
    }

    /** Returns, for each constant that the module's sources use, the numbers of values in its calls of {@code with}. */
    private static Map<String, Set<Integer>> valueCounts(Class<?> errors) throws IOException {
        Map<String, Set<Integer>> counts = new HashMap<>();
        TreeScanner<@Nullable Void, @Nullable Void> calls = new TreeScanner<>() {
            @Override
            public @Nullable Void visitMethodInvocation(MethodInvocationTree call, @Nullable Void unused) {
                if (call.getMethodSelect() instanceof MemberSelectTree method
                        && method.getIdentifier().contentEquals("with")
                        && method.getExpression() instanceof MemberSelectTree constant
                        && constant.getExpression().toString().equals(errors.getSimpleName())) {
                    counts.computeIfAbsent(constant.getIdentifier().toString(), _ -> new HashSet<>())
                            .add(call.getArguments().size());
                }
                return super.visitMethodInvocation(call, null);
            }
        };
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        Path module = module(errors).equals("cli") ? Path.of(".") : Path.of("../drills", module(errors));
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);
                Stream<Path> files = Files.walk(module.resolve("src/main/java"))) {
            List<Path> sources =
                    files.filter(file -> file.toString().endsWith(".java")).toList();
            JavacTask task = (JavacTask)
                    compiler.getTask(null, manager, null, null, null, manager.getJavaFileObjectsFromPaths(sources));
            for (CompilationUnitTree unit : task.parse()) {
                calls.scan(unit, null);
            }
        }
        return counts;
    }

    private static String module(Class<?> errors) {
        return errors.getPackageName().split("\\.", -1)[1];
    }
}
