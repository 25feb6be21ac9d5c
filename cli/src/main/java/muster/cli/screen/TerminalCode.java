package muster.cli.screen;

import org.jspecify.annotations.Nullable;

/**
 * Control codes for the terminal. Within text, each code is one of Unicode's noncharacters, which are reserved for internal use by
 * programs. {@link TerminalStream} replaces it with the escape sequence. An escape sequence in the text itself is therefore never Muster's
 * own.
 */
public enum TerminalCode {
    /** Green. */
    GOOD('\uFDD0', "\u001b[32m"),
    /** Bold and red. */
    BAD('\uFDD1', "\u001b[1;31m"),
    /** Yellow. */
    WARNING('\uFDD2', "\u001b[33m"),
    /** Bold. */
    STRONG('\uFDD3', "\u001b[1m"),
    /** Faint. */
    FAINT('\uFDD4', "\u001b[2m"),
    /** Ends the formatting of the codes above. */
    PLAIN('\uFDD5', "\u001b[0m"),
    /** Erases the line and moves to its start. */
    ERASE_LINE('\uFDD6', "\r\u001b[2K");

    private final char character;
    private final String sequence;

    TerminalCode(char character, String sequence) {
        this.character = character;
        this.sequence = sequence;
    }

    /** Returns the code's character for use in text. */
    @Override
    public String toString() {
        return String.valueOf(character);
    }

    /** Returns the escape sequence. */
    String sequence() {
        return sequence;
    }

    /** Returns the code for a character; null if it is an ordinary character. */
    static @Nullable TerminalCode of(char character) {
        for (TerminalCode code : values()) {
            if (code.character == character) {
                return code;
            }
        }
        return null;
    }
}
