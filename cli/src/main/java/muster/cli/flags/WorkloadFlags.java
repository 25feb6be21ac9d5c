package muster.cli.flags;

import java.util.LinkedHashMap;
import java.util.Map;
import muster.catalog.DrillReader;
import muster.catalog.SourcedDrill;
import muster.checker.txn.ConsistencyLevel;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags that change the workload of a drill for one run. */
public final class WorkloadFlags {
    @Option(
            names = "--set",
            paramLabel = "FIELD=VALUE",
            split = ",",
            hideParamSyntax = true,
            description = "Replace fields of the drill's workload: median=400ms,longest=600ms.")
    private Map<String, String> fields = new LinkedHashMap<>();

    @Option(
            names = "--consistency",
            paramLabel = "LEVEL",
            completionCandidates = HistoryFlags.LevelNames.class,
            description = "Level that node-txn checks, as in muster check.")
    private @Nullable String consistency;

    /**
     * Returns the drill with those changes.
     *
     * @throws muster.engine.error.UserException if its workload lacks a field, or a value does not fit
     */
    public SourcedDrill apply(SourcedDrill sourced) {
        ConsistencyLevel level = HistoryFlags.level(consistency);
        SourcedDrill changed = level == null ? sourced : DrillReader.withField(sourced, "consistency", level.id());
        for (Map.Entry<String, String> field : fields.entrySet()) {
            changed = DrillReader.withField(changed, field.getKey(), field.getValue());
        }
        return changed;
    }
}
