package muster.engine.history;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Objects;
import muster.engine.call.RefusalCode;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.storage.ChecksummedLines;

/** Reads a history line by line into columns. */
public final class HistoryReader {

    /** The content of a history. */
    public record History(OperationList ops, RecoveredWrites found, boolean torn) {}

    private final HistoryFields fields;
    private final TextDictionary texts;
    private final OperationTable table;
    private final RecoveredWrites found;
    private int rows;
    private int sent;

    private HistoryReader(MemorySegment file) {
        texts = new TextDictionary(file);
        fields = new HistoryFields(texts);
        table = new OperationTable(texts);
        found = new RecoveredWrites(texts);
    }

    /** Returns the history of a run that sent no calls. */
    public static History none() {
        TextDictionary texts = new TextDictionary(null);
        return new History(new OperationList(new OperationTable(texts), null, 0), new RecoveredWrites(texts), false);
    }

    /**
     * Reads a history.
     *
     * @throws UserException if a line is invalid, or was written by another version; names file and line
     * @throws IOException if the file cannot be read
     */
    public static History read(Path file) throws IOException {
        HistoryReader reader = new HistoryReader(map(file));
        try (ChecksummedLines lines = ChecksummedLines.open(file)) {
            while (lines.next()) {
                try {
                    reader.fields.read(lines);
                    reader.take();
                } catch (IllegalArgumentException | ArithmeticException | NullPointerException e) {
                    throw new UserException(
                            EngineError.LINE_UNREADABLE.with(file, lines.number(), e.getMessage()),
                            "this history was written by another version of Muster; read it with that one",
                            e);
                }
            }
            return new History(reader.ops(), reader.found, lines.torn());
        }
    }

    /**
     * Maps the file into memory. Texts that are too numerous to keep are read from there again; the kernel can reclaim that memory at any
     * time.
     */
    private static MemorySegment map(Path file) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            while (true) {
                try (FileChannel channel = FileChannel.open(file)) {
                    return channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), Arena.ofAuto());
                } catch (ClosedByInterruptException e) {
                    interrupted |= Thread.interrupted();
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void take() {
        if (fields.has(HistoryFields.FieldName.SEND)) {
            sent();
        } else if (fields.has(HistoryFields.FieldName.DONE)) {
            int row = Math.toIntExact(fields.number(HistoryFields.FieldName.DONE));
            if (table.present(row)) {
                ended(table.done(row, fields.number(HistoryFields.FieldName.AT)), row);
            }
        } else if (fields.has(HistoryFields.FieldName.LATE)) {
            int row = Math.toIntExact(fields.number(HistoryFields.FieldName.LATE));
            if (table.present(row)) {
                OutcomeColumn late = table.late(row, fields.number(HistoryFields.FieldName.AT));
                ended(late, table.lateResponses() - 1);
            }
        } else {
            found.add(
                    fields.number(HistoryFields.FieldName.FOUND),
                    fields.text(HistoryFields.FieldName.VALUE),
                    fields.number(HistoryFields.FieldName.COPIES),
                    fields.name(HistoryFields.FieldName.MEMBER),
                    fields.number(HistoryFields.FieldName.EPOCH),
                    fields.number(HistoryFields.FieldName.POSITION));
        }
    }

    private void sent() {
        long id = fields.number(HistoryFields.FieldName.SEND);
        int row = Math.toIntExact(id);
        int common = table.common(
                Math.toIntExact(fields.number(HistoryFields.FieldName.CLIENT)),
                fields.kind(),
                fields.name(HistoryFields.FieldName.ENDPOINT),
                fields.has(HistoryFields.FieldName.FUNCTION) ? fields.name(HistoryFields.FieldName.FUNCTION) : null);
        sent += table.present(row) ? 0 : 1;
        rows = Math.max(rows, row + 1);
        table.sent(
                row,
                id,
                common,
                fields.number(HistoryFields.FieldName.PROCESS),
                fields.number(HistoryFields.FieldName.DUE),
                fields.number(HistoryFields.FieldName.AT));
        table.texts(
                row,
                fields.text(HistoryFields.FieldName.KEY),
                fields.optional(HistoryFields.FieldName.ARGUMENT),
                fields.optional(HistoryFields.FieldName.EXPECTED));
        if (fields.has(HistoryFields.FieldName.PARENT)) {
            table.parent(row, fields.number(HistoryFields.FieldName.PARENT));
        }
        table.done(row, Long.MAX_VALUE).unknown(row, texts.code("its end was never recorded"));
    }

    private void ended(OutcomeColumn outcomes, int row) {
        String outcome = fields.name(HistoryFields.FieldName.OUTCOME);
        switch (outcome) {
            case "acked" -> acknowledged(outcomes, row, OutcomeColumn.OutcomeKind.ACKNOWLEDGED);
            case "acked-locally" -> {
                acknowledged(outcomes, row, OutcomeColumn.OutcomeKind.ACKNOWLEDGED_LOCALLY);
                outcomes.warned(row, fields.text(HistoryFields.FieldName.WHY));
            }
            case "refused" -> {
                int why = fields.text(HistoryFields.FieldName.WHY);
                outcomes.refused(
                        row,
                        fields.has(HistoryFields.FieldName.CODE)
                                ? RefusalCode.of(fields.name(HistoryFields.FieldName.CODE))
                                : RefusalCode.ofEarlierText(Objects.requireNonNull(texts.text(why))),
                        why);
            }
            case "unknown" -> outcomes.unknown(row, fields.text(HistoryFields.FieldName.WHY));
            default -> throw new IllegalArgumentException("unknown outcome: " + outcome);
        }
    }

    private void acknowledged(OutcomeColumn outcomes, int row, OutcomeColumn.OutcomeKind outcomeKind) {
        outcomes.acknowledged(
                row,
                outcomeKind,
                fields.optional(HistoryFields.FieldName.VALUE),
                fields.name(HistoryFields.FieldName.MEMBER),
                fields.number(HistoryFields.FieldName.EPOCH),
                fields.number(HistoryFields.FieldName.POSITION));
    }

    /** The row of a call is its number. A call whose line was cut off before it was sent leaves its row empty. */
    private OperationList ops() {
        OperationList all = new OperationList(table, null, rows);
        return sent == rows ? all : all.where(table::present);
    }
}
