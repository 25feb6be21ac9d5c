package muster.sites;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import muster.engine.fault.Fault;
import muster.engine.fault.FaultSupport;
import muster.engine.fault.SampleFaults;
import muster.kubernetes.site.ServerSupport;
import muster.lab.LabService;
import org.junit.jupiter.api.Test;

class FaultSupportTest {

    @Test
    void kindsOfServer_nameEveryFaultAndNoOther() throws ReflectiveOperationException {
        Stream<FaultSupport> servers = Stream.of(
                ServerSupport.K3S_SERVER,
                ServerSupport.POD,
                ServerSupport.MANAGED_POD,
                ServerSupport.HOST_ETCD,
                ServerSupport.HOST_POSTGRES);

        assertThat(Stream.concat(servers, Stream.of(LabService.values()).map(LabService::faults))
                        .flatMap(kind -> kind.faults().stream()))
                .hasSameElementsAs(SampleFaults.all().stream().map(Fault::id).toList());
    }
}
