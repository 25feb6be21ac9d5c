package muster.cli.screen;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ParagraphTest {

    @Test
    void lines_breakAtSpaces() {
        assertThat(Paragraph.wrap("one two  three", 8)).containsExactly("one two", "three");
    }

    @Test
    void numberWithThousandsSpaces_isNotBroken() {
        assertThat(Paragraph.wrap("kept all of 2 188 writes", 14)).containsExactly("kept all of", "2 188 writes");
    }

    @Test
    void number_staysWithItsUnit() {
        assertThat(Paragraph.wrap("About 25 s in all", 9)).containsExactly("About", "25 s in", "all");
        assertThat(Paragraph.wrap("About 25 servers", 9)).containsExactly("About 25", "servers");
    }

    @Test
    void overlongWord_getsItsOwnLine() {
        assertThat(Paragraph.wrap("a 0123456789 b", 4)).containsExactly("a", "0123456789", "b");
    }
}
