package muster.engine.evidence;

import java.util.regex.Pattern;

/** Removes passwords from text that is saved or sent. */
public final class Passwords {

    private static final Pattern ADDRESS = Pattern.compile("(://[^/@:\\s]*):[^/\\s]*@");
    private static final Pattern FIELD = Pattern.compile("(?i)(password=)[^&\\s']*");

    private Passwords() {}

    /** Replaces the passwords in URLs and connection strings by an ellipsis. */
    public static String hide(String text) {
        if (text.indexOf('@') < 0 && text.indexOf('=') < 0) {
            return text;
        }
        return FIELD.matcher(ADDRESS.matcher(text).replaceAll("$1:…@")).replaceAll("$1…");
    }
}
