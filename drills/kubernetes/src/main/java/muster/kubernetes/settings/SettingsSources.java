package muster.kubernetes.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The files that {@code k3s-settings.sh sources} has printed. Remembers what was looked up but is not among them. */
final class SettingsSources {

    private static final int MOST_BYTES = 256 << 10;

    private final Map<String, byte[]> files = new TreeMap<>();
    private final Map<String, String> dropInsByName = new TreeMap<>();
    private final Set<String> asked = new HashSet<>();
    private final List<String> wanted = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private @Nullable String unit;
    private @Nullable String host;
    private boolean systemd;

    /** @throws IllegalArgumentException if the output is invalid or incomplete */
    SettingsSources(String output) {
        for (String line : output.lines().toList()) {
            String[] words = line.split(" ", -1);
            if (words.length == 3) {
                add(words[0], decode(words[1]), Base64.getDecoder().decode(words[2]));
            } else if (words.length == 2 && words[0].equals("asked")) {
                asked.add(decode(words[1]));
            } else if (words.length == 2 && words[0].equals("host")) {
                host = words[1];
            } else if (line.equals("systemd yes")) {
                systemd = true;
            }
        }
        if (host == null) {
            throw new IllegalArgumentException("the output is incomplete");
        }
    }

    private void add(String kind, String path, byte[] content) {
        files.put(path, content);
        String name = path.substring(path.lastIndexOf('/') + 1);
        if (kind.equals("unit")) {
            unit = path;
        } else if (kind.equals("drop-in") && !name.matches("(zz-)?muster-.*")) {
            // Muster's own drop-ins last only as long as a fault or a recovery.
            dropInsByName.put(name, path);
        }
    }

    private static String decode(String base64) {
        return new String(Base64.getDecoder().decode(base64), UTF_8);
    }

    boolean systemd() {
        return systemd;
    }

    String host() {
        return String.valueOf(host);
    }

    /** Returns the paths of the unit and its drop-ins, in the order in which systemd applies them. */
    List<String> unitFiles() {
        List<String> paths = new ArrayList<>();
        if (unit != null) {
            paths.add(unit);
            paths.addAll(dropInsByName.values());
        }
        return paths;
    }

    /** Returns the paths of a configuration file and its drop-ins, in the order in which K3s applies them. */
    List<String> withDropIns(String path) {
        List<String> paths = new ArrayList<>(List.of(path));
        files.keySet().stream().filter(each -> each.startsWith(path + ".d/")).forEach(paths::add);
        return paths;
    }

    /** Returns the text of a file; empty if it does not exist, was not printed, or is too large. */
    String text(String path) {
        byte[] content = files.get(path);
        if (content == null) {
            if (!asked.contains(path)) {
                wanted.add(path);
            }
            return "";
        }
        if (content.length > MOST_BYTES) {
            problem("%s is larger than %d KiB".formatted(path, MOST_BYTES >> 10));
            return "";
        }
        String text = new String(content, UTF_8);
        if (text.indexOf('\0') >= 0) {
            problem("%s is not text in UTF-8".formatted(path));
            return "";
        }
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /** Returns the paths that were looked up, but that the script was not asked for. */
    List<String> wanted() {
        return List.copyOf(wanted);
    }

    /** Records why the settings are not fully known. The text must not quote a file, which may contain a secret. */
    void problem(String text) {
        problems.add(text);
    }

    List<String> problems() {
        return List.copyOf(problems);
    }
}
