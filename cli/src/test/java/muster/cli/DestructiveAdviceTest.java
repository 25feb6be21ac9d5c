package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * In the advice of {@code status} and {@code doctor}, the text of a command that destroys stands only where a {@code DestructiveStep} is made.
 * That type reaches a person only with a proof, or after a check.
 */
class DestructiveAdviceTest {

    private static final String STEP = "DestructiveStep";

    private static final Pattern ADVISING =
            Pattern.compile(".*/src/main/java/muster/(etcd/|cli/screen/|.*/(status|doctor)/).*\\.java");

    private static final Pattern DESTROYS = Pattern.compile(
            String.join(
                    "|",
                    "pg_drop_replication_slot|pg_terminate_backend|pg_resetwal|pg_stat_reset|ROLLBACK PREPARED",
                    "DROP (SUBSCRIPTION|PUBLICATION|DATABASE|TABLE)|SUBSCRIPTION .* SKIP|VACUUM FULL",
                    "SET (synchronous_standby_names|synchronous_commit|fsync|full_page_writes)",
                    "\\breinit\\b|pg_basebackup -|--source-server",
                    "member remove|force-new-cluster|--cluster-reset|snapshot restore|unsafe-no-fsync",
                    "delete (node|pvc)|uninstall\\.sh|lab down",
                    "\\b(move|delete|remove) (its|the) data\\b|\\brm -|\\bmv "),
            Pattern.CASE_INSENSITIVE);

    @Test
    void destroyingCommand_standsOnlyInADestructiveStep() throws IOException {
        List<Path> sources = new ArrayList<>();
        for (String folder : List.of("src/main", "../drills")) {
            try (Stream<Path> files =
                    Files.walk(Path.of(folder).toAbsolutePath().normalize())) {
                files.filter(file -> ADVISING.matcher(file.toString()).matches())
                        .forEach(sources::add);
            }
        }

        assertThat(sources)
                .extracting(file -> file.getFileName().toString())
                .contains(
                        "SlotDiagnosis.java",
                        "EtcdDiagnosis.java",
                        "SiteDiagnosis.java",
                        "EtcdChecks.java",
                        "PodCommands.java");
        assertThat(unguarded(sources)).isEmpty();
    }

    @Test
    void search_findsTextsAndWordsOutsideOfAStep(@TempDir Path folder) throws IOException {
        Path source = Files.writeString(folder.resolve("Steps.java"), """
                class Steps {
                    static final String DROP = "SELECT pg_drop_replication_slot(%s)";
                    Suggestion remove(String id) { return etcdctl("member", "remove", id); }
                    DestructiveStep guarded(String id) { return step(etcdctl("member", "remove", id)); }
                    Advice advice() { return Advice.afterCheck(of("patronictl reinit"), "", new DestructiveStep(of("kubectl delete node"), "")); }
                }""");

        assertThat(unguarded(List.of(source)))
                .containsExactly(
                        "Steps.java: SELECT pg_drop_replication_slot(%s)",
                        "Steps.java: member remove", "Steps.java: patronictl reinit");
    }

    private static List<String> unguarded(List<Path> sources) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<String> found = new ArrayList<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavacTask task = (JavacTask)
                    compiler.getTask(null, files, null, null, null, files.getJavaFileObjectsFromPaths(sources));
            for (CompilationUnitTree unit : task.parse()) {
                List<String> texts = new ArrayList<>();
                new Texts().scan(unit, texts);
                Path name = Path.of(unit.getSourceFile().toUri()).getFileName();
                texts.stream().filter(DESTROYS.asPredicate()).distinct().forEach(text -> found.add(name + ": " + text));
            }
        }
        return found;
    }

    /** Collects each text outside of a step, and the texts of each call as the words of one command. */
    private static final class Texts extends TreeScanner<Boolean, List<String>> {

        @Override
        public Boolean visitMethod(MethodTree method, List<String> texts) {
            return String.valueOf(method.getReturnType()).equals(STEP)
                    ? Boolean.FALSE
                    : super.visitMethod(method, texts);
        }

        @Override
        public Boolean visitNewClass(NewClassTree creation, List<String> texts) {
            return creation.getIdentifier().toString().equals(STEP)
                    ? Boolean.FALSE
                    : super.visitNewClass(creation, texts);
        }

        @Override
        public Boolean visitMethodInvocation(MethodInvocationTree call, List<String> texts) {
            texts.add(call.getArguments().stream().flatMap(Texts::text).collect(Collectors.joining(" ")));
            return super.visitMethodInvocation(call, texts);
        }

        @Override
        public Boolean visitLiteral(LiteralTree literal, List<String> texts) {
            return texts.addAll(text(literal).toList());
        }

        private static Stream<String> text(Tree tree) {
            return tree instanceof LiteralTree literal && literal.getValue() instanceof String text
                    ? Stream.of(text)
                    : Stream.empty();
        }
    }
}
