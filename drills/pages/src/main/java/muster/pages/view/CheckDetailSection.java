package muster.pages.view;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import muster.engine.check.CheckFigures;
import muster.engine.report.Findings.CheckResult;
import muster.engine.report.Report;

/** The section with the detailed counts of checks, with one table for each check that has them. */
final class CheckDetailSection {

    private final List<CheckResult> verdicts;

    CheckDetailSection(Report report) {
        this.verdicts = report.findings().verdicts();
    }

    List<Section> sections() {
        List<PageBlock> tables = verdicts.stream()
                .filter(judged -> judged.counts() != null)
                .<PageBlock>map(judged ->
                        new PageBlock.TableBlock(table(judged.check(), Objects.requireNonNull(judged.counts()))))
                .toList();
        return tables.isEmpty() ? List.of() : List.of(new Section("counts", "Details of the checks", tables));
    }

    private static PageTable table(String check, CheckFigures counts) {
        Column[] columns = Stream.concat(
                        counts.columns().stream().limit(1).map(Column::text),
                        counts.columns().stream().skip(1).map(Column::figures))
                .toArray(Column[]::new);
        PageTable.Builder table = new PageTable.Builder(check, columns);
        counts.rows().forEach(row -> table.row(row.cells().toArray(String[]::new)));
        return table.build();
    }
}
