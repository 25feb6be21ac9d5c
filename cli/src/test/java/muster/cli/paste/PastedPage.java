package muster.cli.paste;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.cli.paste.TestHosts.Printed;

/**
 * A reader who fills in the variables of a page, skips its prose, and pastes its blocks into an interactive bash. It reads the Markdown by itself,
 * so that it does not share a mistake with the code that writes the page.
 */
final class PastedPage {

    private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh\n(.*?)^```$");

    private static final Pattern ALIVE = Pattern.compile("the shell is open after (\\d+)");

    private static final Pattern NAMED = Pattern.compile("\\$([A-Z_]+)$");

    private final String page;
    private final TestHosts hosts;
    private final Map<String, String> hostsByAddress;
    private final Map<String, String> values;
    private final String setup;

    /**
     * @param hostsByAddress each host by the value that names it in a variable
     * @param values the variables that the reader fills in
     */
    PastedPage(String page, TestHosts hosts, Map<String, String> hostsByAddress, Map<String, String> values) {
        this.page = page;
        this.hosts = hosts;
        this.hostsByAddress = hostsByAddress;
        this.values = values;
        String text = blocks("Set once").getFirst();
        for (Map.Entry<String, String> value : values.entrySet()) {
            Matcher line = Pattern.compile("(?m)^(export (?:\\S+ )?%s=)\\S*".formatted(value.getKey()))
                    .matcher(text);
            assertThat(line.find()).as("the page sets %s", value.getKey()).isTrue();
            text = line.replaceFirst("$1" + Matcher.quoteReplacement(value.getValue()));
        }
        this.setup = text;
    }

    /** Returns a page of the folder {@code runbooks}. */
    static String shipped(String name) {
        try {
            return Files.readString(Path.of("..", "runbooks", name + ".md"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<String> blocks(String heading) {
        String section = page.split("(?m)^## %s\n".formatted(heading), -1)[1].split("(?m)^## ", -1)[0];
        return BLOCK.matcher(section).results().map(block -> block.group(1)).toList();
    }

    List<String> changingBlocks() {
        return BLOCK.matcher(page)
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.startsWith("# changes ") || block.startsWith("# writes "))
                .toList();
    }

    /** Pastes the variables and one block. The shell must be open afterwards; the result has the block's exit code. */
    Printed paste(String host, String block) {
        Printed printed = hosts.type(
                host,
                "PS1= PS2=; unset HISTFILE\n%s%secho \"the shell is open after $?\"\n".formatted(setup, block),
                "bash",
                "--norc",
                "--noediting",
                "-i");
        Matcher alive = ALIVE.matcher(printed.text());
        assertThat(alive.find()).as("%s: %s%s", host, block, printed.text()).isTrue();
        assertThat(printed.text()).doesNotContain("command not found", "event not found", "syntax error");
        return new Printed(printed.text(), Integer.parseInt(alive.group(1)));
    }

    /** Pastes a block on the servers that it names. It must succeed. */
    String follow(String block) {
        StringBuilder all = new StringBuilder();
        for (String host : named(block)) {
            Printed printed = paste(host, block);
            assertThat(printed.exit())
                    .as("%s: %s%s", host, block, printed.text())
                    .isZero();
            all.append(printed.text());
        }
        return all.toString();
    }

    /** Pastes all blocks of Mitigate and Verify in order, and returns what they printed. */
    String followAll() {
        return follow(blocks("Mitigate")) + follow(blocks("Verify"));
    }

    String follow(List<String> blocks) {
        assertThat(blocks).isNotEmpty();
        StringBuilder all = new StringBuilder();
        blocks.forEach(block -> all.append(follow(block)));
        return all.toString();
    }

    /**
     * Follows Mitigate and Verify, but first pastes each block of Mitigate on each server that it does not name.
     *
     * @param state describes a host; it must be the same after the wrong paste
     */
    String followAllAfterSlips(UnaryOperator<String> state) {
        StringBuilder all = new StringBuilder();
        for (String block : blocks("Mitigate")) {
            List<String> wrong = wrongHosts(block);
            assertThat(wrong).as(block).isNotEmpty();
            for (String host : wrong) {
                String before = state.apply(host);
                assertStops(host, block, "wrong server");
                assertThat(state.apply(host)).as(block).isEqualTo(before);
            }
            all.append(follow(block));
        }
        return all + follow(blocks("Verify"));
    }

    /** Pastes each block of Mitigate where it belongs, although the state is another one. Each must stop. */
    void assertAllStop() {
        blocks("Mitigate").forEach(block -> named(block).forEach(host -> assertStops(host, block, "")));
    }

    void assertStops(String host, String block, String reason) {
        Printed printed = paste(host, block);
        assertThat(printed.exit()).as("%s: %s%s", host, block, printed.text()).isNotZero();
        assertThat(printed.text()).as("%s: %s", host, block).contains("STOP: ", reason);
    }

    /** Returns the servers of the cluster on which a block must not run. */
    List<String> wrongHosts(String block) {
        String heading = block.lines().findFirst().orElseThrow();
        return heading.contains("on any server") || heading.contains("with kubectl")
                ? List.of()
                : hostsByAddress.values().stream()
                        .sorted()
                        .filter(host -> !named(block).contains(host))
                        .toList();
    }

    /** Returns the hosts that the first line of a block names. */
    private List<String> named(String block) {
        String heading = block.lines().findFirst().orElseThrow();
        List<String> all = hostsByAddress.values().stream().sorted().toList();
        Matcher variable = NAMED.matcher(heading);
        if (heading.contains("on any server") || heading.contains("with kubectl")) {
            return List.of(all.getFirst());
        }
        if (!variable.find()) {
            assertThat(heading).endsWith("on each server");
            return all;
        }
        String host = Objects.requireNonNull(hostsByAddress.get(values.get(variable.group(1))), heading);
        return heading.contains("on each server but ")
                ? all.stream().filter(each -> !each.equals(host)).toList()
                : List.of(host);
    }
}
