package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Opens pages in Chromium at the widths of a phone and of a laptop, and measures their text with {@code layout.js}. */
final class BrowserLayout {
    private static final int PAGES_AT_ONCE = 12;
    private static final Pattern RESULT = Pattern.compile("(?s)<pre id=\"measured\">(.*?)</pre>");

    private BrowserLayout() {}

    /** Returns one line for each problem. */
    static List<String> problems(List<Path> pages, Path scratch) throws IOException, InterruptedException {
        List<String> problems = new ArrayList<>();
        for (int first = 0; first < pages.size(); first += PAGES_AT_ONCE) {
            Path frames = Files.writeString(
                    scratch.resolve("frames.html"),
                    pages.stream()
                            .skip(first)
                            .limit(PAGES_AT_ONCE)
                            .map(page -> "<iframe src=\"%s\"></iframe>".formatted(page.toUri()))
                            .collect(Collectors.joining(
                                    "",
                                    "<!DOCTYPE html><body>",
                                    "<script src=\"%s\"></script>"
                                            .formatted(BrowserLayout.class.getResource("layout.js")))));
            Path log = scratch.resolve("chromium.log");
            ProcessBuilder command = new ProcessBuilder(
                            "chromium",
                            "--headless",
                            "--disable-gpu",
                            "--disable-background-networking",
                            "--host-resolver-rules=MAP * ~NOTFOUND",
                            "--hide-scrollbars",
                            "--allow-file-access-from-files",
                            "--user-data-dir=" + scratch.resolve("profile"),
                            "--dump-dom",
                            frames.toUri().toString())
                    .redirectError(log.toFile());
            if (Files.getAttribute(frames, "unix:uid").equals(0)) {
                // Chromium does not start as root with its sandbox.
                command.command().add(1, "--no-sandbox");
            }
            Process browser = command.start();
            Matcher result =
                    RESULT.matcher(new String(browser.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            browser.waitFor();
            assertThat(result.find())
                    .as("Chromium measured the pages: %s", Files.readString(log))
                    .isTrue();
            result.group(1).lines().forEach(problems::add);
        }
        return problems;
    }
}
