package muster.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import muster.engine.cluster.DataDisk;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the limits from which a member's disk is reported. */
final class ResourceDiagnosisTest {

    private static List<EtcdFinding> findings(MemberMetrics metrics, Map<String, DataDisk> disks) {
        MemberView member =
                new MemberView("m1", new ListedEtcdMember("a1", "m1", false, List.of(), List.of()), null, false);
        Membership membership = new Membership(true, List.of(member), List.of());
        ProbedMembers probed =
                new ProbedMembers(Map.of("m1", new ProbedMembers.Probe(metrics, List.of(), List.of(), true)), Map.of());
        return new ResourceDiagnosis(
                        membership, probed, new EtcdHosts(disks, false), new EtcdSteps(membership, new TestCommands()))
                .findings();
    }

    private static Map<String, Double> sample(double count, double slow) {
        return Map.of(
                MemberMetrics.COMMIT + "_count", count, MemberMetrics.COMMIT + "_bucket{le=\"0.256\"}", count - slow);
    }

    @ParameterizedTest
    @CsvSource({"63, 20000, [DISK_FULL]", "1999, 20000, [DISK_LOW]", "2000, 20000, []", "9000, 1000000, []"})
    void freeSpace(long freeMegabytes, long sizeMegabytes, String kinds) {
        DataDisk disk = new DataDisk("/data", freeMegabytes * 1_000_000, sizeMegabytes * 1_000_000);
        assertThat(findings(new MemberMetrics(Map.of(), Map.of()), Map.of("m1", disk)).stream()
                        .map(EtcdFinding::kind)
                        .toList())
                .hasToString(kinds);
    }

    @ParameterizedTest
    @CsvSource({
        "100, 4, 0, 0, ''",
        "100, 5, 0, 0, 5 of 100 commits of its database since its start",
        "500, 5, 0, 0, ''",
        "100, 50, 8, 0, ''",
        "1000000, 0, 3, 3, 3 of 3 commits of its database just now"
    })
    void recentOperations_outweighOlderOnes(int count, int slow, int moreCount, int moreSlow, String text) {
        MemberMetrics metrics = new MemberMetrics(sample(count + moreCount, slow + moreSlow), sample(count, slow));
        assertThat(findings(metrics, Map.of()))
                .hasSize(text.isEmpty() ? 0 : 1)
                .allMatch(finding -> finding.message().contains(text));
    }
}
