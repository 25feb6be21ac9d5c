package muster.engine.history;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import muster.engine.command.ErrorMessage;

/** Reads a history line by line into columns. */
final class HistoryReader {

    /** The content of a history. */
    record History(OperationList ops, RecoveredWrites found, boolean torn) {}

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
    static History none() {
        TextDictionary texts = new TextDictionary(null);
        return new History(new OperationList(new OperationTable(texts), null, 0), new RecoveredWrites(texts), false);
    }

    /**
     * Reads a history.
     *
     * @throws UserException if a line is invalid, or was written by another version; names file and line
     * @throws IOException if the file cannot be read
     */
    static History read(Path file) throws IOException {
        HistoryReader reader = new HistoryReader(map(file));
        try (ChecksummedLines lines = ChecksummedLines.open(file)) {
            while (lines.next()) {
                try {
                    reader.fields.read(lines);
                    reader.take();
                } catch (IllegalArgumentException | ArithmeticException | NullPointerException e) {
                    throw new UserException(
                            ErrorMessage.of("line-unreadable", "%s:%d: %s", file, lines.number(), e.getMessage()),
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
        if (fields.has(HistoryFields.Word.SEND)) {
            sent();
        } else if (fields.has(HistoryFields.Word.DONE)) {
            int row = Math.toIntExact(fields.number(HistoryFields.Word.DONE));
            if (table.present(row)) {
                ended(table.done(row, fields.number(HistoryFields.Word.AT)), row);
            }
        } else if (fields.has(HistoryFields.Word.LATE)) {
            int row = Math.toIntExact(fields.number(HistoryFields.Word.LATE));
            if (table.present(row)) {
                OutcomeColumn late = table.late(row, fields.number(HistoryFields.Word.AT));
                ended(late, table.lateResponses() - 1);
            }
        } else {
            found.add(
                    fields.number(HistoryFields.Word.FOUND),
                    fields.text(HistoryFields.Word.VALUE),
                    fields.number(HistoryFields.Word.COPIES),
                    fields.name(HistoryFields.Word.MEMBER),
                    fields.number(HistoryFields.Word.EPOCH),
                    fields.number(HistoryFields.Word.POSITION));
        }
    }

    private void sent() {
        long id = fields.number(HistoryFields.Word.SEND);
        int row = Math.toIntExact(id);
        int common = table.common(
                Math.toIntExact(fields.number(HistoryFields.Word.CLIENT)),
                fields.kind(),
                fields.name(HistoryFields.Word.ENDPOINT));
        sent += table.present(row) ? 0 : 1;
        rows = Math.max(rows, row + 1);
        table.sent(
                row,
                id,
                common,
                fields.number(HistoryFields.Word.PROCESS),
                fields.number(HistoryFields.Word.DUE),
                fields.number(HistoryFields.Word.AT));
        table.texts(
                row,
                fields.text(HistoryFields.Word.KEY),
                fields.optional(HistoryFields.Word.ARGUMENT),
                fields.optional(HistoryFields.Word.EXPECTED));
        table.done(row, Long.MAX_VALUE)
                .failed(row, OutcomeColumn.Ending.UNKNOWN, texts.code("its end was never recorded"));
    }

    private void ended(OutcomeColumn outcomes, int row) {
        String outcome = fields.name(HistoryFields.Word.OUTCOME);
        switch (outcome) {
            case "acked" -> acknowledged(outcomes, row, OutcomeColumn.Ending.ACKNOWLEDGED);
            case "acked-locally" -> {
                acknowledged(outcomes, row, OutcomeColumn.Ending.ACKNOWLEDGED_LOCALLY);
                outcomes.warned(row, fields.text(HistoryFields.Word.WHY));
            }
            case "refused" -> outcomes.failed(row, OutcomeColumn.Ending.REFUSED, fields.text(HistoryFields.Word.WHY));
            case "unknown" -> outcomes.failed(row, OutcomeColumn.Ending.UNKNOWN, fields.text(HistoryFields.Word.WHY));
            default -> throw new IllegalArgumentException("no outcome is called " + outcome);
        }
    }

    private void acknowledged(OutcomeColumn outcomes, int row, OutcomeColumn.Ending ending) {
        outcomes.acknowledged(
                row,
                ending,
                fields.optional(HistoryFields.Word.VALUE),
                fields.name(HistoryFields.Word.MEMBER),
                fields.number(HistoryFields.Word.EPOCH),
                fields.number(HistoryFields.Word.POSITION));
    }

    /** The row of a call is its number. A call whose line was cut off before it was sent leaves its row empty. */
    private OperationList ops() {
        OperationList all = new OperationList(table, null, rows);
        return sent == rows ? all : all.where(table::present);
    }
}
