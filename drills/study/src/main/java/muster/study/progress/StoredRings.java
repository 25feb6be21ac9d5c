package muster.study.progress;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import muster.engine.error.UserException;
import muster.engine.evidence.StateFolder;
import muster.engine.json.Json;
import muster.engine.member.StoreKind;
import muster.engine.report.RingResult;
import muster.pages.ChartPage;
import muster.pages.markup.PageFile;

/** The results of {@code muster node ring} in the state directory, one file each. */
public final class StoredRings {
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss.SSS'Z.json'").withZone(ZoneOffset.UTC);

    private StoredRings() {}

    /** Saves a result, and returns the page that shows it until the next one. */
    public static Path save(StateFolder state, RingResult result) throws IOException {
        Files.createDirectories(state.rings());
        var _ = PageFile.put(state.rings().resolve(NAME.format(result.ended())), Json.writeIndented(result) + "\n");
        Path page = state.rings().resolve("latest.html");
        ChartPage.write(result, page);
        return page;
    }

    /**
     * Returns when the user's own rings passed, the oldest first.
     *
     * @param notCounted receives a sentence for each file that cannot be understood
     */
    static List<Instant> passed(StateFolder state, Consumer<String> notCounted) throws IOException {
        if (!Files.isDirectory(state.rings())) {
            return List.of();
        }
        List<Instant> passed = new ArrayList<>();
        try (Stream<Path> files = Files.list(state.rings())) {
            for (Path file : files.filter(each -> each.toString().endsWith(".json"))
                    .sorted()
                    .toList()) {
                try {
                    RingResult result =
                            Json.read(RingResult.class, new String(Files.readAllBytes(file), StandardCharsets.UTF_8));
                    if (result.exit() == 0 && !result.program().startsWith(StoreKind.REFERENCE)) {
                        passed.add(result.ended());
                    }
                } catch (IllegalArgumentException | UserException e) {
                    notCounted.accept("%s: %s".formatted(file, e.getMessage()));
                }
            }
        }
        return passed;
    }
}
