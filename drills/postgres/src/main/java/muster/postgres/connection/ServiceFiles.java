package muster.postgres.connection;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import muster.postgres.connection.TypedAddresses.RefusedAddress;

/**
 * libpq's connection service files. pgjdbc's reader gives up at a parameter that only libpq knows.
 *
 * @param files the user's file, and then the system's
 */
public record ServiceFiles(List<Path> files) {

    /** For servers whose addresses name no service. */
    static final ServiceFiles NONE = new ServiceFiles(List.of());

    private static final int MOST_BYTES = 1 << 20;

    public ServiceFiles {
        files = List.copyOf(files);
    }

    static ServiceFiles of(Map<String, String> environment) {
        return new ServiceFiles(List.of(
                Path.of(environment.getOrDefault(
                        "PGSERVICEFILE", environment.getOrDefault("HOME", ".") + "/.pg_service.conf")),
                Path.of(environment.getOrDefault("PGSYSCONFDIR", "/etc/postgresql-common"), "pg_service.conf")));
    }

    /** Returns the parameters of a service, from the first file that has it. */
    Map<String, String> find(String service) throws RefusedAddress {
        for (Path file : files) {
            List<String> lines = lines(file);
            int section = lines.indexOf("[" + service + "]");
            if (section < 0) {
                continue;
            }
            Map<String, String> parameters = new LinkedHashMap<>();
            for (int i = section + 1; i < lines.size() && !lines.get(i).startsWith("["); i++) {
                String line = lines.get(i);
                if (line.matches("(?s)\\w+\\s*=.*")) {
                    String[] parts = line.split("\\s*=\\s*", 2);
                    parameters.putIfAbsent(parts[0], parts[1]);
                } else if (!line.isEmpty() && !line.startsWith("#")) {
                    throw new RefusedAddress("%s:%d: expected key=value".formatted(file, i + 1));
                }
            }
            return parameters;
        }
        throw new RefusedAddress("there is no service %s in %s"
                .formatted(service, files.stream().map(Path::toString).collect(Collectors.joining(" or "))));
    }

    private static List<String> lines(Path file) throws RefusedAddress {
        try {
            if (!Files.isRegularFile(file)) {
                return List.of();
            }
            if (Files.size(file) > MOST_BYTES) {
                throw new RefusedAddress("%s is larger than 1 MB".formatted(file));
            }
            return new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                    .replace("\uFEFF", "")
                    .lines()
                    .map(String::strip)
                    .toList();
        } catch (IOException e) {
            throw new RefusedAddress(
                    "%s cannot be read: %s".formatted(file, e.getClass().getSimpleName()));
        }
    }
}
