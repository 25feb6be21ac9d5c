package muster.kubernetes.status;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import muster.engine.error.UserException;
import muster.kubernetes.FakeApi;
import muster.kubernetes.Kubeconfig;
import muster.kubernetes.MachineIdentity;
import muster.kubernetes.error.KubernetesError;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which machine is accepted as a node, against an API server that reports its identity. */
final class ClusterMachineCheckTest {

    private static final Duration DAYS = Duration.ofDays(3);
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final MachineIdentity NODE = new MachineIdentity("m-1", "b-1");

    @TempDir
    Path folder;

    private final FakeApi api = new FakeApi();

    @BeforeEach
    void report() {
        report("m-1", "b-1");
    }

    @AfterEach
    void close() {
        api.close();
    }

    private void report(String machineId, String bootId) {
        api.nodes(node("n1", machineId, bootId), node("n2", "m-1", "b-9"));
    }

    private static String node(String name, String machineId, String bootId) {
        return """
                {"metadata":{"name":"%s"},"status":{"nodeInfo":{"machineID":"%s","bootID":"%s"}}}""".formatted(name, machineId, bootId);
    }

    private ClusterMachineCheck check(KnownNode... known) {
        return new ClusterMachineCheck(
                Kubeconfig.read(api.kubeconfig(folder), "test"), Path.of("/home/me/ssh config"), () -> List.of(known));
    }

    private static KnownNode remembered(MachineIdentity machine) {
        return new KnownNode("n1", null, true, "n1-aa", null, machine);
    }

    @Test
    void reportedMachine_isAccepted() {
        assertThatCode(() -> check().require("n1", NODE, DAYS)).doesNotThrowAnyException();
    }

    @Test
    void otherMachine_isRefusedWithBothIds() {
        assertThatThrownBy(() -> check().require("n1", new MachineIdentity("m-2", "b-2"), DAYS))
                .isInstanceOf(UserException.class)
                .satisfies(
                        error(KubernetesError.ANOTHER_MACHINE).containing("difference", "machine id m-2, expected m-1"))
                .satisfies(error ->
                        assertThat(((UserException) error).remedy()).contains("Host n1", "/home/me/ssh config"));
    }

    @Test
    void cloneWithSameMachineId_isRefused() {
        assertThatThrownBy(() -> check().require("n1", new MachineIdentity("m-1", "b-2"), DAYS))
                .isInstanceOf(UserException.class)
                .satisfies(
                        error(KubernetesError.ANOTHER_MACHINE).containing("difference", "boot id b-2, expected b-1"));
    }

    @Test
    void containerOnSameKernel_isRefused() {
        assertThatThrownBy(() -> check().require("n1", new MachineIdentity("m-2", "b-1"), DAYS))
                .isInstanceOf(UserException.class);
    }

    @Test
    void rebootedMachine_isAcceptedByItsMachineId() {
        assertThatCode(() -> check().require("n1", new MachineIdentity("m-1", "b-2"), MINUTE))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> check().require("n1", new MachineIdentity("m-2", "b-2"), MINUTE))
                .isInstanceOf(UserException.class);
    }

    @Test
    void rebootedCloneOfAnotherNode_isRefused() {
        assertThatThrownBy(() -> check().require("n1", new MachineIdentity("m-1", "b-9"), MINUTE))
                .isInstanceOf(UserException.class);
    }

    @Test
    void unreachableApiServer_fallsBackToStoredMachineId() {
        ClusterMachineCheck check = check(remembered(NODE));
        api.close();
        assertThatCode(() -> check.require("n1", new MachineIdentity("m-1", "b-7"), DAYS))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> check.require("n1", new MachineIdentity("m-2", "b-7"), DAYS))
                .isInstanceOf(UserException.class);
    }

    @Test
    void unreportedMachine_isRefused() {
        ClusterMachineCheck check = check(new KnownNode("n1", null, true, "n1-aa", null, null));
        api.close();
        assertThatThrownBy(() -> check.require("n1", NODE, DAYS))
                .isInstanceOf(UserException.class)
                .satisfies(error(KubernetesError.MACHINE_UNKNOWN));
    }

    @Test
    void reinstalledNode_isAccepted() {
        assertThatCode(() ->
                        check(remembered(new MachineIdentity("m-0", "b-0"))).require("n1", NODE, DAYS))
                .doesNotThrowAnyException();
    }

    @Test
    void machineWithoutId_isAcceptedByItsBootId() {
        report("", "b-1");
        assertThatCode(() -> check().require("n1", new MachineIdentity("", "b-1"), DAYS))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> check().require("n1", new MachineIdentity("", "b-2"), MINUTE))
                .isInstanceOf(UserException.class);
    }
}
