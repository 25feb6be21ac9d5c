package muster.cli.screen;

import muster.checker.verdict.VerdictKind;

/**
 * The colors and the weight of text. They are optional: without them, the text is the same.
 *
 * @param on false to print plain text
 */
public record Style(boolean on) {

    /** Formats a good result. */
    public String good(String text) {
        return paint(TerminalCode.GOOD, text);
    }

    /** Formats a bad result. */
    public String bad(String text) {
        return paint(TerminalCode.BAD, text);
    }

    /** Formats an undecided result. */
    public String warning(String text) {
        return paint(TerminalCode.WARNING, text);
    }

    /** Formats the most important text. */
    public String strong(String text) {
        return paint(TerminalCode.STRONG, text);
    }

    /** Formats unimportant text. */
    public String faint(String text) {
        return paint(TerminalCode.FAINT, text);
    }

    /** Formats a verdict in its color. */
    public String verdict(VerdictKind verdict) {
        return switch (verdict) {
            case HOLDS -> good(verdict.toString());
            case BROKEN -> bad(verdict.name());
            case UNDECIDED -> warning(verdict.toString());
        };
    }

    private String paint(TerminalCode code, String text) {
        String line = Paragraph.line(text);
        return on ? code + line + TerminalCode.PLAIN : line;
    }
}
