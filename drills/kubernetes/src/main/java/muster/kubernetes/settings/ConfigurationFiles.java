package muster.kubernetes.settings;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.api.lowlevel.Present;
import org.snakeyaml.engine.v2.api.lowlevel.Serialize;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * K3s's configuration file with its drop-ins. A later key replaces an earlier one, and {@code key+} appends to it
 * (k3s-io/k3s, {@code pkg/configfilearg}). The values may contain secrets.
 */
final class ConfigurationFiles {

    private final List<List<NodeTuple>> files = new ArrayList<>();
    private final Map<String, List<String>> values = new HashMap<>();

    ConfigurationFiles(SettingsSources sources, String path) {
        for (String each : sources.withDropIns(path)) {
            files.add(entries(sources, each));
        }
        files.stream().flatMap(List::stream).forEach(entry -> {
            List<String> known = values.computeIfAbsent(name(entry), _ -> new ArrayList<>());
            if (!text(entry.getKeyNode()).endsWith("+")) {
                known.clear();
            }
            List<Node> items =
                    entry.getValueNode() instanceof SequenceNode list ? list.getValue() : List.of(entry.getValueNode());
            items.forEach(item -> known.add(text(item)));
        });
    }

    /** K3s reads only the first document of a file. */
    private static List<NodeTuple> entries(SettingsSources sources, String path) {
        try {
            Iterator<Node> documents = new Compose(LoadSettings.builder().build())
                    .composeAllFromString(sources.text(path))
                    .iterator();
            if (!documents.hasNext()) {
                return List.of();
            }
            Node document = documents.next();
            if (document instanceof MappingNode mapping) {
                return mapping.getValue();
            }
            if (!(document instanceof ScalarNode) || !text(document).isEmpty()) {
                sources.problem("%s has no lines of the form \"key: value\"".formatted(path));
            }
        } catch (MarkedYamlEngineException e) {
            sources.problem("%s%s is not valid YAML"
                    .formatted(
                            path,
                            e.getProblemMark()
                                    .map(mark -> ":" + (mark.getLine() + 1))
                                    .orElse("")));
        } catch (YamlEngineException | StackOverflowError _) {
            sources.problem("%s is not valid YAML".formatted(path));
        }
        return List.of();
    }

    private static String name(NodeTuple entry) {
        return ServerOptions.longName(text(entry.getKeyNode()).replaceFirst("\\+$", ""));
    }

    /** K3s reads YAML 1.1, which has more words for true and false. */
    private static String text(Node node) {
        if (!(node instanceof ScalarNode scalar)) {
            return "";
        }
        return switch (scalar.isPlain() ? scalar.getValue().toLowerCase(Locale.ROOT) : "quoted") {
            case "~", "null" -> "";
            case "y", "yes", "on", "true" -> "true";
            case "n", "no", "off", "false" -> "false";
            default -> scalar.getValue().replace("\0", "");
        };
    }

    /** Returns every value of a key, in order. */
    List<String> values(String name) {
        return values.getOrDefault(name, List.of());
    }

    /** Returns the text of each file without these keys: first the main file, which need not exist, then its drop-ins. */
    List<String> without(Set<String> names) {
        DumpSettings format = DumpSettings.builder().setSplitLines(false).build();
        return files.stream()
                .map(entries -> new MappingNode(
                        Tag.MAP,
                        entries.stream()
                                .filter(entry -> !names.contains(name(entry)))
                                .toList(),
                        FlowStyle.BLOCK))
                .map(mapping -> new Present(format)
                        .emitToString(
                                new Serialize(format).serializeOne(mapping).iterator()))
                .toList();
    }
}
