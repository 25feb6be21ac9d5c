package muster.cli.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PageProseTest {

    @Test
    void text_fitsTheTerminalWithoutMarkdown() {
        String text = PageProse.format(List.of(
                "## Decide",
                "",
                "| What you see | What it is | What to do |",
                "|---|---|---|",
                "| No member answers. | The quorum is lost. | See [etcd-quorum-loss](etcd-quorum-loss.md). |",
                "",
                "**1.** " + "Ask each member by itself. ".repeat(5).strip(),
                "Who leads?"));
        assertThat(text).startsWith("""
                Decide

                - if  No member answers.
                  it: The quorum is lost.
                  do: See etcd-quorum-loss.

                1. Ask each member""");
        assertThat(text.lines()).allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(80));
        assertThat(text).endsWith("Who leads?");
    }
}
