package muster.engine.history;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import muster.engine.call.LogPosition;
import muster.engine.call.Outcome;
import muster.engine.call.RefusalCode;

/** A column of outcomes, one per row. The value of a row that was never set is undefined. Not thread-safe. */
final class OutcomeColumn {

    /** The fields that many outcomes have in common: their kind, the member that answered, and its term or timeline. */
    private record OutcomeHeader(OutcomeKind ending, String member, long epoch, RefusalCode code) {}

    /** The kinds of {@link Outcome}. */
    enum OutcomeKind {
        ACKNOWLEDGED,
        ACKNOWLEDGED_LOCALLY,
        REFUSED,
        UNKNOWN;

        static OutcomeKind of(Outcome outcome) {
            return switch (outcome) {
                case Outcome.Acked _ -> ACKNOWLEDGED;
                case Outcome.AckedLocally _ -> ACKNOWLEDGED_LOCALLY;
                case Outcome.Refused _ -> REFUSED;
                case Outcome.Unknown _ -> UNKNOWN;
            };
        }

        boolean acknowledged() {
            return this == ACKNOWLEDGED || this == ACKNOWLEDGED_LOCALLY;
        }
    }

    private final TextDictionary texts;
    private final List<OutcomeHeader> heads = new ArrayList<>();
    private final Map<OutcomeHeader, Integer> codes = new HashMap<>();
    private final IntColumn head = new IntColumn();
    private final IntColumn text = new IntColumn();
    private final IntColumn warning = new IntColumn();
    private final LongColumn position = new LongColumn();
    private OutcomeHeader latest = new OutcomeHeader(OutcomeKind.UNKNOWN, "", 0, RefusalCode.OTHER);
    private int latestCode = -1;

    OutcomeColumn(TextDictionary texts) {
        this.texts = texts;
    }

    void set(int row, Outcome outcome) {
        switch (outcome) {
            case Outcome.Acked(String value, LogPosition stamp) ->
                acknowledged(
                        row,
                        OutcomeKind.ACKNOWLEDGED,
                        texts.code(value),
                        stamp.member(),
                        stamp.epoch(),
                        stamp.position());
            case Outcome.AckedLocally(String value, LogPosition stamp, String why) -> {
                acknowledged(
                        row,
                        OutcomeKind.ACKNOWLEDGED_LOCALLY,
                        texts.code(value),
                        stamp.member(),
                        stamp.epoch(),
                        stamp.position());
                warning.set(row, texts.code(why));
            }
            case Outcome.Refused(RefusalCode code, String why) -> refused(row, code, texts.code(why));
            case Outcome.Unknown(String why) -> unknown(row, texts.code(why));
        }
    }

    /**
     * @param value the code of the value's text
     */
    void acknowledged(int row, OutcomeKind ending, int value, String member, long epoch, long at) {
        head.set(row, head(ending, member, epoch, RefusalCode.OTHER));
        text.set(row, value);
        position.set(row, at);
    }

    /**
     * @param why the code of the error's text
     */
    void unknown(int row, int why) {
        head.set(row, head(OutcomeKind.UNKNOWN, "", 0, RefusalCode.OTHER));
        text.set(row, why);
    }

    void refused(int row, RefusalCode code, int why) {
        head.set(row, head(OutcomeKind.REFUSED, "", 0, code));
        text.set(row, why);
    }

    /**
     * @param why the code of the warning's text
     */
    void warned(int row, int why) {
        warning.set(row, why);
    }

    private int head(OutcomeKind ending, String member, long epoch, RefusalCode code) {
        if (latestCode >= 0
                && latest.ending == ending
                && latest.epoch == epoch
                && latest.code == code
                && latest.member.equals(member)) {
            return latestCode;
        }
        latest = new OutcomeHeader(ending, member, epoch, code);
        latestCode = codes.computeIfAbsent(latest, fresh -> {
            heads.add(fresh);
            return heads.size() - 1;
        });
        return latestCode;
    }

    OutcomeKind ending(int row) {
        return heads.get(head.get(row)).ending();
    }

    /** The code of the value that the call read or wrote; {@link TextDictionary#NONE} if there is no value or no acknowledgement. */
    int value(int row) {
        return ending(row).acknowledged() ? text.get(row) : TextDictionary.NONE;
    }

    String member(int row) {
        OutcomeHeader common = heads.get(head.get(row));
        if (!common.ending().acknowledged()) {
            throw new IllegalStateException("the call was not acknowledged");
        }
        return common.member();
    }

    /** The term or timeline of an acknowledgement without a warning; -1 for any other outcome. */
    long epoch(int row) {
        OutcomeHeader common = heads.get(head.get(row));
        return common.ending() == OutcomeKind.ACKNOWLEDGED ? common.epoch() : -1;
    }

    Outcome get(int row) {
        OutcomeHeader common = heads.get(head.get(row));
        int code = text.get(row);
        return switch (common.ending()) {
            case ACKNOWLEDGED -> new Outcome.Acked(texts.text(code), stamp(common, row));
            case ACKNOWLEDGED_LOCALLY ->
                new Outcome.AckedLocally(
                        texts.text(code), stamp(common, row), Objects.requireNonNull(texts.text(warning.get(row))));
            case REFUSED -> new Outcome.Refused(common.code(), Objects.requireNonNull(texts.text(code)));
            case UNKNOWN -> new Outcome.Unknown(Objects.requireNonNull(texts.text(code)));
        };
    }

    private LogPosition stamp(OutcomeHeader common, int row) {
        return new LogPosition(common.member(), common.epoch(), position.get(row));
    }
}
