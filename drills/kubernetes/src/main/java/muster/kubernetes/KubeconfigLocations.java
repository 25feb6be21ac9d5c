package muster.kubernetes;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import muster.engine.error.UserException;
import muster.engine.yaml.YamlProblems;
import muster.engine.yaml.YamlTree;
import muster.kubernetes.error.KubernetesError;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/**
 * Finds the line numbers of fields in a kubeconfig, for error messages. A field may contain a key or a token.
 * Therefore no message quotes a value, and parser exceptions are not kept as causes, because they quote their
 * input.
 */
final class KubeconfigLocations {

    private final Path file;
    private final Optional<Node> root;

    private KubeconfigLocations(Path file, Optional<Node> root) {
        this.file = file;
        this.root = root;
    }

    /**
     * Parses the text of a kubeconfig.
     *
     * @throws UserException if the text is not YAML; names the line
     */
    static KubeconfigLocations of(Path file, String text) {
        YamlProblems problems = new YamlProblems();
        var _ = YamlTree.readAll(text, problems);
        problems.exceededLimit().ifPresent(limit -> {
            throw refusal(file, limit.position().line(), "is too complex here: " + limit.text());
        });
        LoadSettings settings = LoadSettings.builder().setUseMarks(true).build();
        try {
            return new KubeconfigLocations(file, new Compose(settings).composeString(text));
        } catch (MarkedYamlEngineException e) {
            // The parser reports an unclosed quote or bracket at the end of the file. The context mark is where it
            // was opened.
            long lines = text.lines().count();
            int line = e.getProblemMark()
                    .filter(grade -> grade.getLine() < lines)
                    .or(e::getContextMark)
                    .map(grade -> grade.getLine() + 1)
                    .orElse(1);
            throw refusal(file, line, "has invalid YAML here");
        } catch (ReaderException e) {
            String before = text.substring(0, text.offsetByCodePoints(0, e.getPosition()));
            throw refusal(
                    file,
                    1 + (int) before.chars().filter(each -> each == '\n').count(),
                    "has a character that YAML does not allow");
        } catch (YamlEngineException e) {
            throw refusal(file, 1, "is not YAML");
        }
    }

    /**
     * Returns the error for an invalid field. It names the line of the deepest element of the path that exists.
     *
     * @param path the names of fields, indexes in lists, and names of list elements
     * @param problem what is wrong; follows the file's name in the message
     */
    UserException refusal(List<?> path, String problem) {
        int line = 1;
        Optional<Node> node = root;
        for (Object step : path) {
            node = node.flatMap(from -> below(from, step));
            line = node.flatMap(Node::getStartMark)
                    .map(grade -> grade.getLine() + 1)
                    .orElse(line);
        }
        return refusal(file, line, problem);
    }

    private static UserException refusal(Path file, int line, String problem) {
        return new UserException(
                KubernetesError.KUBECONFIG_INVALID.with(file, line, problem),
                "correct that line, or copy a new kubeconfig from a server (on K3s: /etc/rancher/k3s/k3s.yaml) and put that server's address into server:");
    }

    private static Optional<Node> below(Node node, Object step) {
        return switch (node) {
            case MappingNode fields ->
                fields.getValue().stream()
                        .filter(field -> isText(field.getKeyNode(), step))
                        .findFirst()
                        .map(NodeTuple::getValueNode);
            case SequenceNode elements
            when step instanceof Integer position ->
                elements.getValue().stream().skip(position).findFirst();
            case SequenceNode elements ->
                elements.getValue().stream()
                        .filter(element -> below(element, "name")
                                .filter(name -> isText(name, step))
                                .isPresent())
                        .findFirst();
            default -> Optional.empty();
        };
    }

    private static boolean isText(Node node, Object text) {
        return node instanceof ScalarNode scalar && scalar.getValue().equals(text);
    }
}
