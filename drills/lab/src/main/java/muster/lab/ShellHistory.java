package muster.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import muster.engine.evidence.TypedCommand;

/**
 * The commands that were typed in the shells on one member's node. bash writes each of them to a file with its time, as
 * bash(1) describes for HISTTIMEFORMAT. Other shells write nothing.
 */
final class ShellHistory {

    private final Path file;
    private final String member;

    ShellHistory(Path file, String member) {
        this.file = file;
        this.member = member;
    }

    /** Returns the environment variables that make bash write the file. */
    List<String> variables() {
        return List.of("HISTFILE=" + file, "HISTTIMEFORMAT=%F %T ", "HISTCONTROL=", "PROMPT_COMMAND=history -a");
    }

    /** Returns the commands that were typed at this time or later. */
    List<TypedCommand> since(Instant start) {
        List<TypedCommand> commands = new ArrayList<>();
        long at = 0;
        StringBuilder text = new StringBuilder();
        for (String line : lines()) {
            if (line.matches("#[0-9]{1,18}")) {
                add(commands, at, text, start);
                at = Long.parseLong(line.substring(1));
            } else {
                text.append(text.isEmpty() ? "" : "\n").append(line);
            }
        }
        add(commands, at, text, start);
        return commands;
    }

    private void add(List<TypedCommand> commands, long at, StringBuilder text, Instant start) {
        if (!text.isEmpty() && at >= start.getEpochSecond()) {
            commands.add(new TypedCommand(Instant.ofEpochSecond(at), member, text.toString()));
        }
        text.setLength(0);
    }

    private List<String> lines() {
        try {
            return Files.exists(file) ? Files.readAllLines(file, StandardCharsets.ISO_8859_1) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
