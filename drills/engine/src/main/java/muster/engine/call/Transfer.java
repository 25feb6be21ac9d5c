package muster.engine.call;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An amount of money that moves from one account to another. Accounts start at 0 and may become negative, so the sum of all balances is
 * always 0. Amounts are unique within a run, so that a half-applied transfer can be identified.
 *
 * @param from the account to debit
 * @param to the account to credit; must differ from {@code from}
 * @param amount the amount, greater than 0
 */
public record Transfer(String from, String to, long amount) {

    private static final Pattern TEXT = Pattern.compile("([a-z0-9]+)>([a-z0-9]+):([1-9][0-9]{0,17})");

    /**
     * @throws IllegalArgumentException if the amount is not positive, or both accounts are the same
     */
    public Transfer {
        if (from.equals(to) || amount <= 0) {
            throw new IllegalArgumentException("no transfer: %d from %s to %s".formatted(amount, from, to));
        }
    }

    /** Returns the text used in a history: {@code a3>a5:18}. */
    public String text() {
        return "%s>%s:%d".formatted(from, to, amount);
    }

    /** Parses the text of {@link #text}; empty if it is not valid. */
    public static Optional<Transfer> parse(String text) {
        Matcher matcher = TEXT.matcher(text);
        if (!matcher.matches() || matcher.group(1).equals(matcher.group(2))) {
            return Optional.empty();
        }
        return Optional.of(new Transfer(matcher.group(1), matcher.group(2), Long.parseLong(matcher.group(3))));
    }
}
