package muster.engine.application;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Replaces by an ellipsis what may be a secret in the URL or a header of a probe, also in a malformed one. The name of a variable stays. */
public final class ProbeSecrets {

    /** A reference to an environment variable, whose name is the first group. */
    public static final Pattern VARIABLE = Pattern.compile("\\$\\{([A-Za-z_]\\w*)}");

    private static final String HIDDEN = "…";
    private static final Pattern LOGIN = Pattern.compile("(?s)(^[^:]*://|^)([^?]*|[^/]*)@");
    private static final Pattern PUBLIC_LOGIN = Pattern.compile("([\\w.-]*:|%1$s:)?%1$s".formatted(VARIABLE));
    private static final Pattern PARAMETER = Pattern.compile("([?&#;](?:[\\w.-]{1,24}=)?)([^&]+)");
    private static final Pattern SECRET_KEY = Pattern.compile("(?i)token|key|pass|pw|pin|secret|auth|sig|code");
    private static final Pattern SHORT_WORD = Pattern.compile("[a-z]{1,5}|\\d{1,3}");
    private static final Pattern TOKEN_IN_PATH = Pattern.compile("(?<=[^/]/)(?=[\\w:-]*\\d)[\\w:-]{20,}(?=[/?]|$)");
    private static final Pattern PUBLIC_HEADER =
            Pattern.compile("(?i)(host|accept|user-agent):.*|[\\w-]+: *(bearer |basic |token )?" + VARIABLE);

    private ProbeSecrets() {}

    /** Hides the login, a part of the path that looks like a token, and each value of the query but a short word such as {@code json}. */
    public static String hideInUrl(String url) {
        String shown = LOGIN.matcher(url)
                .replaceFirst(login -> PUBLIC_LOGIN.matcher(login.group(2)).matches() ? "$0" : "$1" + HIDDEN + "@");
        return PARAMETER
                .matcher(TOKEN_IN_PATH.matcher(shown).replaceAll(HIDDEN))
                .replaceAll(parameter -> isPublic(parameter.group(1), parameter.group(2)) ? "$0" : "$1" + HIDDEN);
    }

    /** Hides the value of any header but Host, Accept and User-Agent. */
    public static String hideInHeader(String header) {
        return PUBLIC_HEADER.matcher(header).matches()
                ? header
                : header.replaceFirst("(?s)^([\\w-]+: ?)?.*", "$1" + HIDDEN);
    }

    /** Hides the secrets of the probes among the words of a command line. */
    public static List<String> hideInArguments(List<String> words) {
        List<String> shown = new ArrayList<>();
        String before = "";
        for (String word : words) {
            if (word.startsWith("--header=")) {
                shown.add("--header=" + hideInHeader(word.substring("--header=".length())));
            } else if (before.equals("--header")) {
                shown.add(hideInHeader(word));
            } else {
                boolean probe = before.equals("--probe")
                        || word.startsWith("--probe=")
                        || word.matches("(?is)\\w[\\w-]*=https?://.*");
                shown.add(probe ? hideInUrl(word) : word);
            }
            before = word;
        }
        return shown;
    }

    private static boolean isPublic(String key, String value) {
        return VARIABLE.matcher(value).matches()
                || (SHORT_WORD.matcher(value).matches()
                        && !SECRET_KEY.matcher(key).find());
    }
}
