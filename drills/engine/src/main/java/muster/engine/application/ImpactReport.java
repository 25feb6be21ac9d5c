package muster.engine.application;

import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import muster.engine.json.SchemaName;

/**
 * What {@code muster impact} prints.
 *
 * @param drain true if the nodes are drained, and not lost
 * @param notes what applies to all losses
 */
@SchemaName(ImpactReport.SCHEMA)
public record ImpactReport(
        String schema, String site, boolean drain, List<Loss> losses, List<OfferedProbe> probes, List<String> notes) {

    public static final String SCHEMA = "muster.impact/1";

    /**
     * The cost of some nodes going away together.
     *
     * @param applications all of them, by name
     * @param blockers the pods at which a drain would hang
     */
    public record Loss(
            List<String> nodes,
            String sentence,
            List<ApplicationImpact> applications,
            List<Blocker> blockers,
            List<String> notes) {

        /** Returns the applications that are not unaffected, the worst first. Those with the same answer are one group. */
        public Collection<List<ApplicationImpact>> affected() {
            return applications.stream()
                    .filter(each -> each.effect() != ApplicationImpact.Effect.UNAFFECTED)
                    .sorted(Comparator.comparing(ApplicationImpact::effect).reversed())
                    .collect(Collectors.groupingBy(
                            each -> Arrays.asList(each.describe(), each.reason(), each.remedy()),
                            LinkedHashMap::new,
                            Collectors.toList()))
                    .values();
        }
    }

    /** A pod that a drain cannot evict. */
    public record Blocker(String pod, String reason, ApplicationImpact.Remedy remedy) {}

    /** An address of an application that a Service or a route shows. */
    public record OfferedProbe(String name, String url, String application) {}

    /** True if any answer is unknown. */
    public boolean hasUnknown() {
        return losses.stream()
                .flatMap(loss -> loss.applications().stream())
                .anyMatch(each -> each.effect() == ApplicationImpact.Effect.UNKNOWN);
    }
}
