package muster.postgres.reconcile.table;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import muster.postgres.reconcile.table.WinnerConstraints.Unique;
import org.jspecify.annotations.Nullable;

/** A differing row with the values of both versions. */
public record DifferingRow(ComparedTable table, RowDifference difference) {

    private static final Pattern NUMBER = Pattern.compile("^(numeric|double precision|real)");
    private static final Pattern AMOUNT =
            Pattern.compile("^(smallint|integer|bigint|numeric|double precision|real|money)");
    private static final Pattern AMBIGUOUS =
            Pattern.compile("numeric|double precision|real|numrange|interval|citext|with time zone\\[|^character\\(");

    /** Returns the values of some columns in the first server's version; empty if there is none, or one is NULL or generated. */
    public Optional<List<String>> here(List<String> columns) {
        return values(difference.here(), columns);
    }

    /** Like {@link #here}, for the second server's version. */
    public Optional<List<String>> there(List<String> columns) {
        return values(difference.there(), columns);
    }

    /** True if the versions differ in one of the columns, or if that is unknown. */
    public boolean changes(List<String> columns) {
        RowVersion here = difference.here();
        RowVersion there = difference.there();
        return here == null
                || there == null
                || columns.isEmpty()
                || columns.stream().anyMatch(column -> {
                    int index = index(table.columns(), column);
                    return index < 0
                            ? index(table.key(), column) < 0
                            : !Objects.equals(
                                    here.values().get(index), there.values().get(index));
                });
    }

    /** True if the versions differ in a column that holds a number. */
    public boolean changesNumber() {
        return table.columns().stream()
                .anyMatch(column -> AMOUNT.matcher(column.type()).find() && changes(List.of(column.name())));
    }

    /** True if the constraint forbids exactly the rows with the same values as texts. */
    public static boolean isExact(ComparedTable table, Unique unique) {
        return unique.exact()
                && unique.columns().stream().allMatch(column -> {
                    int index = index(table.columns(), column);
                    return index < 0
                            ? index(table.key(), column) >= 0
                            : isPlain(table.columns().get(index));
                });
    }

    /** Returns the values of columns; empty if one is NULL, which violates no constraint, or is generated and thus unknown. */
    private Optional<List<String>> values(@Nullable RowVersion version, List<String> columns) {
        if (version == null || columns.isEmpty()) {
            return Optional.empty();
        }
        List<String> values = new ArrayList<>();
        for (String column : columns) {
            int index = index(table.columns(), column);
            int key = index(table.key(), column);
            if (index < 0 && key < 0) {
                return Optional.empty();
            }
            String value =
                    index < 0 ? difference.key().get(key) : version.values().get(index);
            if (value == null) {
                return Optional.empty();
            }
            values.add(index < 0 ? value : plain(table.columns().get(index), value));
        }
        return Optional.of(values);
    }

    private static int index(List<ComparedTable.Column> columns, String name) {
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).name().equals(name)) {
                return i;
            }
        }
        return -1;
    }

    /** False if equal values of the column's type can have different texts. */
    public static boolean hasOneText(ComparedTable.Column column) {
        return !AMBIGUOUS.matcher(column.type()).find();
    }

    /** True if {@link #plain} returns the same text for equal values of the column's type. */
    public static boolean isPlain(ComparedTable.Column column) {
        return hasOneText(column) || NUMBER.matcher(column.type()).find();
    }

    /** Returns the same text for equal numbers. */
    public static String plain(ComparedTable.Column column, String value) {
        return NUMBER.matcher(column.type()).find() && Character.isDigit(value.charAt(value.length() - 1))
                ? new BigDecimal(value).stripTrailingZeros().toPlainString()
                : value;
    }
}
