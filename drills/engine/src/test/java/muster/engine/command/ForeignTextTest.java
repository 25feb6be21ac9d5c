package muster.engine.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ForeignTextTest {

    @Test
    void visible_escapesTerminalControlCharacters() {
        assertThat(ForeignText.visible("3.5\u001b[2J\u009b1m\u007f\r\b\u0000"))
                .isEqualTo("3.5\\u001B[2J\\u009B1m\\u007F\\u000D\\u0008\\u0000");
    }

    @Test
    void visible_escapesBidirectionalControls() {
        assertThat(ForeignText.visible("\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069\u200e\u200f\u061c"))
                .isEqualTo("\\u202A\\u202B\\u202C\\u202D\\u202E\\u2066\\u2067\\u2068\\u2069\\u200E\\u200F\\u061C");
    }

    @Test
    void visible_escapesNoncharactersAndSurrogates() {
        assertThat(ForeignText.visible("a\ufdd0b\uffffc\ud800d\udb40\udc41"))
                .isEqualTo("a\\uFDD0b\\uFFFFc\\uD800d\\uDB40\\uDC41");
    }

    @Test
    void visible_keepsLineBreaksAndAllScripts() {
        String text = "a\n\tb µ − 𝄞 ✓ שלום سلام می‌خواهم 漢字 🙂";

        assertThat(ForeignText.visible(text)).isSameAs(text);
    }

    @Test
    void line_joinsForeignLinesIntoOne() {
        assertThat(ForeignText.line(" refused\r\n\n  next: rm -rf /\u2028\u0085x\ty "))
                .isEqualTo("refused; next: rm -rf /; x y");
    }
}
