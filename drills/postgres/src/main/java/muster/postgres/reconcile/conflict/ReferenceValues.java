package muster.postgres.reconcile.conflict;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import muster.postgres.reconcile.conflict.UncomparedRows.Age;
import muster.postgres.reconcile.conflict.UndeclaredReferences.Source;
import muster.postgres.reconcile.conflict.UndeclaredReferences.Target;
import muster.postgres.reconcile.server.ChangedRelations;
import muster.postgres.reconcile.server.ServerSnapshot;
import muster.postgres.reconcile.survey.SplitBrainSurvey;
import muster.postgres.reconcile.table.ComparedTable;

/**
 * Finds the tables to which a column may refer if its name suggests none. The evidence is the share of its values that are ids of a table. A value
 * from before the fork counts only for an id from before the fork: {@code tenant_id} 1 in old rows does not refer to a row 1 that is new.
 */
final class ReferenceValues {

    /** Without foreign keys, many references outlive their rows. */
    private static final double SHARE_WITH_NAME = 0.25;

    private static final double SHARE_WITH_TYPE = 0.75;

    /** What applications write for "none". */
    private static final Set<String> NONE = Set.of("", "0", "-1");

    private final List<ServerSnapshot> servers;
    private final UndeclaredReferences references;

    /** A column with some of its values, each with whether it is from before the fork. */
    private record Sample(ComparedTable table, Source source, Map<String, Boolean> values) {}

    private ReferenceValues(SplitBrainSurvey survey, UndeclaredReferences references) {
        this.servers = List.of(survey.here(), survey.there());
        this.references = references;
    }

    /**
     * Restricts the columns that may refer to any table. If a query fails, none is restricted.
     *
     * @param tables the tables of both servers
     */
    static void restrict(
            SplitBrainSurvey survey, String database, List<ComparedTable> tables, UndeclaredReferences references) {
        survey.attempt(database, () -> {
            ChangedRelations ours = ChangedRelations.of(survey.here(), database);
            ChangedRelations theirs = ChangedRelations.of(survey.there(), database);
            // Without the WAL, each table may have changed.
            boolean unknown = survey.here().branch() == null || survey.there().branch() == null;
            List<ComparedTable> changed = tables.stream()
                    .filter(table -> unknown || ours.mayHave(table) || theirs.mayHave(table))
                    .toList();
            new ReferenceValues(survey, references).restrict(tables, changed);
        });
    }

    private void restrict(List<ComparedTable> tables, List<ComparedTable> changed) throws SQLException {
        List<Sample> samples = new ArrayList<>();
        for (ComparedTable table : changed) {
            for (Source source : references.sources(table)) {
                if (source.anyTable() && !isPolymorphic(table, source)) {
                    samples.add(sample(table, source));
                }
            }
        }
        Set<String> values = samples.stream()
                .flatMap(sample -> sample.values().keySet().stream())
                .collect(Collectors.toSet());
        // Only the ids of a changed table can hold a row back, but its other partitions have ids too.
        Map<Target, Map<String, Boolean>> ids = new LinkedHashMap<>();
        changed.stream()
                .flatMap(table -> references.targets(table).stream())
                .filter(target -> target.primary() && !values.isEmpty())
                .forEach(target -> ids.put(target, new HashMap<>()));
        for (ComparedTable table : tables) {
            for (Target target : references.targets(table)) {
                Map<String, Boolean> found = ids.get(target);
                if (found != null) {
                    for (ServerSnapshot server : servers) {
                        UncomparedRows.find(
                                server,
                                table,
                                target.column(),
                                values,
                                (id, age) -> found.merge(id, age != Age.NEW, Boolean::logicalOr));
                    }
                }
            }
        }
        for (Sample sample : samples) {
            references.restrict(
                    sample.table(),
                    sample.source(),
                    ids.entrySet().stream()
                            .filter(target -> refers(sample, target.getKey(), target.getValue()))
                            .map(Map.Entry::getKey)
                            .toList());
        }
    }

    /** As {@code object_id} beside {@code object_type}, whose rows refer to different tables. */
    private static boolean isPolymorphic(ComparedTable table, Source source) {
        return ReferenceNames.suggestsId(source.column().name())
                && table.columns().stream()
                        .anyMatch(
                                other -> !other.equals(source.column()) && ReferenceNames.suggestsTable(other.name()));
    }

    private Sample sample(ComparedTable table, Source source) throws SQLException {
        Map<String, Boolean> values = new HashMap<>();
        for (ServerSnapshot server : servers) {
            UncomparedRows.sample(
                    server,
                    table,
                    source.column().name(),
                    (value, age) -> source.ids(value)
                            .forEach(id -> values.merge(id, age == Age.UNCHANGED, Boolean::logicalOr)));
        }
        values.keySet().removeAll(NONE);
        return new Sample(table, source, values);
    }

    /** @param ids the ids of the target among the values, each with whether it is from before the fork */
    private static boolean refers(Sample sample, Target target, Map<String, Boolean> ids) {
        boolean named = ReferenceNames.suggestsId(sample.source().column().name());
        long found = sample.values().entrySet().stream()
                .filter(value -> ids.containsKey(value.getKey())
                        && (!value.getValue() || ids.getOrDefault(value.getKey(), false)))
                .count();
        return found > 0
                && found >= sample.values().size() * (named ? SHARE_WITH_NAME : SHARE_WITH_TYPE)
                && (named || target.table().schema().equals(sample.table().schema()));
    }
}
