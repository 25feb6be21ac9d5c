package muster.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every kind of finding has a case on real servers in which its advice is followed, or a reason why it has none. */
final class EtcdAdviceCoverageTest {

    private static final Map<EtcdFinding.Kind, String> WITHOUT_CASE = Map.of(
            EtcdFinding.Kind.ERROR,
            "etcd 3.4 to 3.6 report no error in their status besides a missing leader and the two alarms",
            EtcdFinding.Kind.DISK_LOW,
            "it has the step of DISK_FULL, and its state needs a file system with more than 600 MB in use");

    @Test
    void everyKind_hasACaseOrAReason() {
        List<EtcdFinding.Kind> cured = Stream.of(
                        MemberAdviceTest.class,
                        DataAdviceTest.class,
                        ResourceAdviceTest.class,
                        CertificateAdviceTest.class)
                .flatMap(cases -> Stream.of(cases.getDeclaredMethods()))
                .filter(method -> method.isAnnotationPresent(Test.class))
                .flatMap(method -> Stream.ofNullable(method.getAnnotation(FollowsAdvice.class)))
                .flatMap(cures -> Stream.of(cures.value()))
                .toList();

        assertThat(Stream.of(EtcdFinding.Kind.values()).filter(kind -> !cured.contains(kind)))
                .containsExactlyInAnyOrderElementsOf(WITHOUT_CASE.keySet());
    }
}
