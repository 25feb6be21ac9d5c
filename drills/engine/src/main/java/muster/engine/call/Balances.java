package muster.engine.call;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The balances of all bank accounts at one moment. An account that is missing here has the balance 0.
 *
 * @param accounts the balance by the account's name
 */
public record Balances(SortedMap<String, Long> accounts) {

    private static final int MOST_DIGITS = 18;

    public Balances {
        accounts = new TreeMap<>(accounts);
    }

    /** The sum of all balances. It is 0 unless money was created or destroyed. */
    public long sum() {
        return accounts.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the text used in a history: {@code a0=5 a1=-5}. */
    public String text() {
        return accounts.entrySet().stream()
                .map(account -> "%s=%d".formatted(account.getKey(), account.getValue()))
                .collect(Collectors.joining(" "));
    }

    /** Parses the text of {@link #text}; empty if it is not valid. */
    public static Optional<Balances> parse(String text) {
        TreeMap<String, Long> accounts = new TreeMap<>();
        int from = 0;
        while (from < text.length()) {
            int end = text.indexOf(' ', from);
            int to = end < 0 ? text.length() : end;
            int equals = text.indexOf('=', from);
            if (equals <= from
                    || equals > to
                    || end == text.length() - 1
                    || !name(text, from, equals)
                    || !amount(text, equals + 1, to)
                    || accounts.put(text.substring(from, equals), Long.valueOf(text.substring(equals + 1, to)))
                            != null) {
                return Optional.empty();
            }
            from = to + 1;
        }
        return Optional.of(new Balances(accounts));
    }

    private static boolean name(String text, int from, int to) {
        for (int i = from; i < to; i++) {
            char letter = text.charAt(i);
            if ((letter < 'a' || letter > 'z') && (letter < '0' || letter > '9')) {
                return false;
            }
        }
        return true;
    }

    /** True if the characters are an optional minus and no more digits than a long can hold. */
    private static boolean amount(String text, int from, int to) {
        int first = from < to && text.charAt(from) == '-' ? from + 1 : from;
        for (int i = first; i < to; i++) {
            if (text.charAt(i) < '0' || text.charAt(i) > '9') {
                return false;
            }
        }
        return to > first && to - first <= MOST_DIGITS;
    }
}
