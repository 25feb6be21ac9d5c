package muster.postgres.reconcile.survey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.EOFException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import muster.postgres.reconcile.table.ComparedTable;
import muster.postgres.reconcile.table.RowChange;
import muster.postgres.reconcile.table.RowDifference;
import muster.postgres.reconcile.table.RowVersion;
import muster.postgres.wal.Commit;
import muster.postgres.wal.RowWriters;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DifferenceFileTest {

    private static final ComparedTable TABLE = new ComparedTable("shop", "public", "t", List.of(), List.of());
    private static final Instant AT = Instant.parse("2026-12-20T10:00:00.123456789Z");

    @TempDir
    private Path folder;

    private static RowDifference difference(
            RowChange change, @Nullable RowVersion here, @Nullable RowVersion there, @Nullable Commit deletion) {
        return new RowDifference(
                "shop", "public.t", List.of("1", "é"), change, here, there, true, deletion, new RowWriters(7, 3));
    }

    @Test
    void rows_areReadAsTheyWereWritten() throws Exception {
        // A byte that is not UTF-8, as RawText decodes it.
        RowVersion odd = new RowVersion(Arrays.asList("\udc80\n", null, ""), 7, null, null);
        RowVersion dated = new RowVersion(List.of("x"), 1L << 40, AT, false);
        List<RowDifference> written = List.of(
                difference(RowChange.CHANGED_ON_BOTH, odd, dated, null),
                difference(RowChange.DELETED_HERE, null, dated, new Commit(9, 1L << 50, AT)));
        Path file = folder.resolve("file");
        try (DifferenceFile differences = new DifferenceFile(file)) {
            for (RowDifference each : written) {
                differences.add(each);
            }
            differences.finish();
        }

        List<RowDifference> read = new ArrayList<>();
        DifferenceFile.read(file, TABLE, read::add, (_, _) -> {});
        assertThat(read).isEqualTo(written);
    }

    @Test
    void unfinishedFile_isRefused() throws Exception {
        Path file = folder.resolve("file");
        try (DifferenceFile differences = new DifferenceFile(file)) {
            differences.add(difference(RowChange.ONLY_HERE, new RowVersion(List.of("x"), 1, AT, true), null, null));
        }
        assertThatThrownBy(() -> DifferenceFile.read(file, TABLE, _ -> {}, (_, _) -> {}))
                .isInstanceOf(EOFException.class);
    }
}
