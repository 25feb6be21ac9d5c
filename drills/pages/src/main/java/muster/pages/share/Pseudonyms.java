package muster.pages.share;

import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Replaces names, addresses, URLs and paths with pseudonyms. The same original always gets the same pseudonym. A pseudonym never equals an
 * original. Not thread-safe.
 */
public final class Pseudonyms {

    /** Shorter names are replaced only as whole words, because a name such as {@code a} occurs within most words. */
    private static final int LONG_NAME = 5;

    private static final String WORD = "[\\p{L}\\p{N}]";
    private static final String URL =
            "(?<url>\\b[a-z][a-z0-9+.-]*://)(?:[^\\s/@\"'<>]*@)?(?<authority>[^\\s/?#\"'<>;)]+)(?:[/?#][^\\s\"'<>]*)?";
    private static final String PATH =
            "(?<path>(?<![\\w.:/~-])~?/(?!(?:usr|bin|sbin|proc|sys|dev)/)(?:[\\w.@%+~-]+/)+[\\w.@%+~-]*)";
    private static final String MAIL = "(?<user>[\\w.+-]+)@(?<server>[\\w-]+(?:\\.[\\w-]+)*)";
    private static final String IP4 = "(?<ip4>(?<![\\w.])\\d{1,3}(?:\\.\\d{1,3}){3}(?![\\w.]*\\w))";
    private static final String IP6 =
            "(?<ip6>(?<![\\w:])(?=[0-9a-f:]*::|(?:[0-9a-f]+:){7})[0-9a-f:]*:[0-9a-f:]*[0-9a-f](?![\\w:]))";
    private static final String HOST = "(?<host>(?<![\\w.-])(?=[0-9.-]*[a-z])[a-z0-9-]+(?:\\.[a-z0-9-]+)+(?=:\\d))";
    private static final Pattern NEUTRAL = Pattern.compile(
            "127\\..*|::1?|0\\.0\\.0\\.0|localhost|192\\.0\\.2\\..*|198\\.51\\.100\\..*|203\\.0\\.113\\..*");

    /** Stands for a host in the command of a runbook. */
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\w+|\\{\\w+})");

    /** Networks for documentation (RFC 5737). */
    private static final List<String> NETWORKS = List.of("192.0.2.", "198.51.100.", "203.0.113.");

    private static final int HOSTS = 254;

    private final Map<String, IdentifierKind> names = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<String, String> given = new HashMap<>();
    private final Map<IdentifierKind, Integer> counters = new EnumMap<>(IdentifierKind.class);
    private final Pattern pattern;
    private int addresses;

    /** @param names the identifying names with their kinds; pseudonyms are numbered in this order */
    public Pseudonyms(Map<String, IdentifierKind> names) {
        this.names.putAll(names);
        String known = names.keySet().stream()
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(name -> expression(name) + (names.get(name) == IdentifierKind.PATH ? "(?:/[\\w.@%+~-]*)*" : ""))
                .collect(Collectors.joining("|"));
        String name = known.isEmpty() ? "" : "(?<name>" + known + ")|";
        pattern = Pattern.compile(
                URL + "|" + name + String.join("|", PATH, MAIL, IP4, IP6, HOST),
                Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);
        names.forEach((original, identity) -> name(identity, original));
    }

    /** Replaces all originals in a text. */
    public String replace(String text) {
        return pattern.matcher(text).replaceAll(match -> Matcher.quoteReplacement(neutral(match)));
    }

    /** Returns the originals that a text contains, sorted. */
    public List<String> in(String text) {
        String lower = key(text);
        return given.keySet().stream()
                .filter(original -> lower.contains(original)
                        && Pattern.compile(expression(original)).matcher(lower).find())
                .sorted()
                .toList();
    }

    private static String expression(String name) {
        return name.length() < LONG_NAME
                ? "(?<!%s)%s(?!%s)".formatted(WORD, Pattern.quote(name), WORD)
                : "%s*%s%s*".formatted(WORD, Pattern.quote(name), WORD);
    }

    private String neutral(MatchResult match) {
        Map<String, Integer> groups = match.namedGroups();
        if (match.group("url") != null) {
            return match.group("url") + replaceHosts(match.group("authority"));
        }
        if (groups.containsKey("name") && match.group("name") != null) {
            String found = match.group("name");
            return name(
                    names.getOrDefault(found, found.startsWith("/") ? IdentifierKind.PATH : IdentifierKind.NAME),
                    found);
        }
        if (match.group("path") != null) {
            return name(IdentifierKind.PATH, match.group());
        }
        if (match.group("user") != null) {
            return name(IdentifierKind.USER, match.group("user")) + "@" + host(match.group("server"));
        }
        return host(match.group());
    }

    /** Replaces the hosts in a URL. Some clients accept several, such as {@code p1:5432,p2:5432}. */
    private String replaceHosts(String authority) {
        return Pattern.compile("\\[[0-9a-f:]+]|[^,:\\[\\]]+(?=:|,|$)(?<!:\\d{1,5})", Pattern.CASE_INSENSITIVE)
                .matcher(authority)
                .replaceAll(match -> Matcher.quoteReplacement(host(match.group())));
    }

    private String host(String host) {
        if (host.startsWith("[")) {
            return "[" + host(host.substring(1, host.length() - 1)) + "]";
        }
        if (NEUTRAL.matcher(host).matches() || VARIABLE.matcher(host).matches()) {
            return host;
        }
        if (host.contains(":")) {
            return given.computeIfAbsent(key(host), _ -> "2001:db8::" + Integer.toHexString(++addresses));
        }
        return host.matches("[0-9.]+")
                ? given.computeIfAbsent(key(host), _ -> address(addresses++))
                : name(names.getOrDefault(host, IdentifierKind.HOST), host);
    }

    private static String address(int number) {
        return NETWORKS.get(number / HOSTS % NETWORKS.size()) + (number % HOSTS + 1);
    }

    private String name(IdentifierKind identity, String original) {
        return given.computeIfAbsent(key(original), _ -> {
            String neutral;
            do {
                neutral = identity.prefix() + counters.merge(identity, 1, Integer::sum);
            } while (names.containsKey(neutral));
            return neutral;
        });
    }

    private static String key(String original) {
        return original.toLowerCase(Locale.ROOT);
    }
}
