package muster.kubernetes.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs one of the node scripts that use curl, with a fake curl that prints given responses. */
final class CurledScript {

    /** The output and the exit code. */
    record ScriptResult(int exit, String words) {}

    private final Path folder;
    private final String name;
    private final List<String> answers = new ArrayList<>();

    /** @param folder an empty folder for the script and the fake curl */
    CurledScript(Path folder, String name) throws IOException {
        this.folder = folder;
        this.name = name;
        for (String file : List.of("manager.sh", name)) {
            try (var resource = NodeScripts.class.getResourceAsStream(file)) {
                Files.copy(resource, folder.resolve(file));
            }
        }
    }

    /** Sets what curl prints for an address: a response, or only the HTTP status of a health check. */
    void answers(String address, String printed) {
        answers.add("    *%s) printf '%s' ;;".formatted(address, printed));
    }

    /** Returns the arguments of every curl call. */
    String asked() throws IOException {
        return Files.readString(folder.resolve("asked"));
    }

    ScriptResult run(String text) throws IOException, InterruptedException {
        Path curl = Files.writeString(
                folder.resolve("curl"),
                "#!/bin/sh\nprintf '%%s\\n' \"$*\" >>'%s'\ncase $* in\n%s\n    *) exit 7 ;;\nesac\n"
                        .formatted(folder.resolve("asked"), String.join("\n", answers)));
        var _ = Files.setPosixFilePermissions(curl, PosixFilePermissions.fromString("rwx------"));
        List<String> command = new ArrayList<>(List.of(
                "env",
                "PATH=%s:%s".formatted(folder, System.getenv("PATH")),
                "sh",
                folder.resolve(name).toString()));
        command.addAll(List.of(text.split(" ")));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(10, TimeUnit.SECONDS)).isTrue();
        return new ScriptResult(process.exitValue(), output);
    }
}
