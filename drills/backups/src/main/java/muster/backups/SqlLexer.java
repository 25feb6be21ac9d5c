package muster.backups;

/** Finds the ends of SQL statements in text that arrives in pieces. Knows quotes, dollar quotes with tags of up to 64 characters, and comments. */
final class SqlLexer {
    private static final int LONGEST_TAG = 66;

    private enum Within {
        CODE,
        STRING,
        ESCAPE_STRING,
        NAME,
        TAG,
        DOLLARS,
        LINE_COMMENT,
        COMMENT
    }

    private final StringBuilder tag = new StringBuilder();
    private Within within = Within.CODE;
    private char previous = ' ';
    private char beforePrevious = ' ';
    private int matched;
    private int depth;
    private long code;

    /** True if no statement or comment has begun since the last one ended. */
    boolean between() {
        return code == 0 && within == Within.CODE;
    }

    /** True if a statement has begun. */
    boolean begun() {
        return code > 0;
    }

    /** Takes one character; true if it ends a statement. */
    boolean accept(char next) {
        char last = previous;
        char beforeLast = beforePrevious;
        beforePrevious = last;
        previous = next;
        switch (within) {
            case CODE -> {
                return inCode(beforeLast, last, next);
            }
            case STRING -> leaveIf(next == '\'');
            case NAME -> leaveIf(next == '"');
            case LINE_COMMENT -> leaveIf(next == '\n');
            case ESCAPE_STRING -> {
                if (last == '\\') {
                    previous = ' ';
                } else if (next == '\'') {
                    // A second quote continues the same kind of string.
                    within = Within.CODE;
                    beforePrevious = ' ';
                    previous = 'E';
                }
            }
            case COMMENT -> {
                if ((last == '/' && next == '*') || (last == '*' && next == '/')) {
                    depth += next == '*' ? 1 : -1;
                    previous = ' ';
                    leaveIf(depth == 0);
                }
            }
            case TAG -> {
                tag.append(next);
                if (next == '$') {
                    within = Within.DOLLARS;
                    matched = 0;
                } else if (!inWord(next) || tag.length() > LONGEST_TAG) {
                    within = Within.CODE;
                    return inCode(beforeLast, last, next);
                }
            }
            case DOLLARS -> {
                if (next != tag.charAt(matched)) {
                    matched = 0;
                }
                matched += next == tag.charAt(matched) ? 1 : 0;
                leaveIf(matched == tag.length());
            }
        }
        return false;
    }

    private boolean inCode(char beforeLast, char last, char next) {
        if ((last == '-' && next == '-') || (last == '/' && next == '*')) {
            within = next == '-' ? Within.LINE_COMMENT : Within.COMMENT;
            depth = 1;
            previous = ' ';
            code--;
            return false;
        }
        if (next == ';') {
            code = 0;
            return true;
        }
        code += next > ' ' ? 1 : 0;
        if (next == '\'') {
            within = (last == 'E' || last == 'e') && !inWord(beforeLast) ? Within.ESCAPE_STRING : Within.STRING;
        } else if (next == '"') {
            within = Within.NAME;
        } else if (next == '$' && !inWord(last)) {
            within = Within.TAG;
            tag.replace(0, tag.length(), "$");
        }
        return false;
    }

    private void leaveIf(boolean ended) {
        if (ended) {
            within = Within.CODE;
        }
    }

    private static boolean inWord(char each) {
        return each == '_' || each == '$' || each > '~' || Character.isLetterOrDigit(each);
    }
}
