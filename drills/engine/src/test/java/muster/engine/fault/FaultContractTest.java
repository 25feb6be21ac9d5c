package muster.engine.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.Direction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.member.Member;
import org.junit.jupiter.api.Test;

/** The contract of every fault: a unique id, and a distinct {@link ResolvedFault} for the given member. */
class FaultContractTest {

    private static final Member MEMBER = new Member("m1", "n1", URI.create("http://198.18.1.1:2379"));
    private static final List<Member> REST = List.of(
            new Member("m2", "n2", URI.create("http://198.18.1.2:2379")),
            new Member("m3", "n3", URI.create("http://198.18.1.3:2379")));

    @Test
    void everyFault_hasUniqueIdAndDescriptions() throws ReflectiveOperationException {
        Set<String> words = new HashSet<>();
        for (Fault fault : SampleFaults.all()) {
            assertThat(fault.id()).matches("[a-z]+(-[a-z]+)*");
            assertThat(fault.effectText()).isNotBlank().doesNotEndWith(".");
            assertThat(fault.recoveryText()).isNotBlank().doesNotEndWith(".");
            assertThat(words.add(fault.id()))
                    .as("%s is the word of one fault only", fault.id())
                    .isTrue();
        }
    }

    @Test
    void everyFault_resolvesToDistinctFaultOfMember() throws ReflectiveOperationException {
        Set<ResolvedFault> faultsToTry = new HashSet<>();
        for (Fault fault : SampleFaults.all()) {
            ResolvedFault resolvedFault = fault.resolve(MEMBER, REST);
            assertThat(resolvedFault.member()).isEqualTo(MEMBER);
            assertThat(faultsToTry.add(resolvedFault)).as(fault.id()).isTrue();
        }
    }

    /** Except for what a person does by hand, which no drill injects. */
    @Test
    void faults_coverEveryResolvedFault() throws ReflectiveOperationException {
        List<String> pulled = SampleFaults.all().stream()
                .map(fault -> fault.resolve(MEMBER, REST).getClass().getSimpleName())
                .distinct()
                .toList();

        assertThat(pulled)
                .containsExactlyInAnyOrderElementsOf(
                        Arrays.stream(Objects.requireNonNull(ResolvedFault.class.getPermittedSubclasses()))
                                .filter(type -> type != ResolvedFault.ByHand.class)
                                .map(Class::getSimpleName)
                                .toList());
    }

    @Test
    void linkCut_affectsOneOrAllOtherMembers() {
        assertThat(new LinkCut(PeerScope.ONE, Direction.IN).resolve(MEMBER, REST))
                .isEqualTo(new ResolvedFault.Cut(MEMBER, List.of(REST.getFirst()), Direction.IN));
        assertThat(new LinkCut(PeerScope.REST, Direction.BOTH).resolve(MEMBER, REST))
                .isEqualTo(new ResolvedFault.Cut(MEMBER, REST, Direction.BOTH));
    }

    @Test
    void isolationFromClients_takesNoVoter() {
        assertThat(new NetworkIsolation(CutScope.CLIENTS, Direction.BOTH).takesVoter())
                .isFalse();
        assertThat(new NetworkIsolation(CutScope.PEERS, Direction.OUT).takesVoter())
                .isTrue();
    }
}
