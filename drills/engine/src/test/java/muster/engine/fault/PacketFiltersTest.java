package muster.engine.fault;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import muster.engine.cluster.CutScope;
import muster.engine.cluster.Direction;
import muster.engine.cluster.Impairment;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.member.Member;
import org.junit.jupiter.api.Test;

/** Faults that a node without netem refuses before it changes anything. */
class PacketFiltersTest {

    private static final Member MEMBER = new Member("m1", "n1", URI.create("http://10.0.0.1:2379"));
    private static final ResolvedFault.Impair DELAY = new ResolvedFault.Impair(
            MEMBER, CutScope.PEERS, new Impairment.Delay(Duration.ofMillis(50), Duration.ZERO));

    private final List<String> asked = new ArrayList<>();

    private Shell.Result withoutNetem(ShellCommand command, Duration deadline) {
        asked.add(command.text());
        return command.text().contains("netem")
                ? new Shell.Result(2, "", "Error: Specified qdisc kind is unknown.")
                : new Shell.Result(0, "", "");
    }

    private PacketFilters filters(boolean delaysWithoutNetem) {
        return new PacketFilters(
                new PacketFilters.FilterPlace(
                        "prod", ShellCommand.of("sh", "filter.sh"), 2380, 2379, Member::name, delaysWithoutNetem),
                () -> this::withoutNetem);
    }

    @Test
    void delayWithoutNetem_isRefusedWithMissingModules() {
        assertThatThrownBy(() -> filters(false).impair(DELAY, List.of()))
                .isInstanceOfSatisfying(UserException.class, error -> {
                    assertThat(error)
                            .satisfies(error(EngineError.PACKET_FILTER_FAILED)
                                    .with("place", "prod")
                                    .containing("ability", "sch_netem"));
                    assertThat(error.remedy()).contains("modprobe -a sch_netem sch_htb", "linux-modules-extra");
                });
        assertThat(asked).allMatch(command -> command.contains("--check") || command.contains("unshare --net"));
    }

    @Test
    void otherFaults_workWithoutNetem() {
        ResolvedFault.Impair isolate = new ResolvedFault.Impair(MEMBER, CutScope.PEERS, Direction.BOTH);

        assertThat(filters(false).impair(isolate, List.of()).inject().text()).contains("muster_isolate_peers_both");
        assertThat(filters(true).impair(DELAY, List.of()).inject().text()).contains("muster_delay_peers_out");
    }
}
