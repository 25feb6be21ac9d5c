package muster.lab;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.command.ShellCommand;
import muster.engine.error.UserException;
import muster.engine.fault.PacketFilters;
import muster.engine.member.Member;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The clock-jump fault on a PostgreSQL server, in a lab started with {@code --clocks}. */
@Tag("servers")
final class ServerClockTest {

    private static final Duration AMPLE = Duration.ofSeconds(60);

    @TempDir
    static Path temp;

    @BeforeAll
    static void up() throws InterruptedException {
        Lab.up(temp.resolve("a lab"), LabSpec.PAIR.withClocks(), true, text -> {});
    }

    @AfterAll
    static void down() throws InterruptedException {
        Lab.down(temp.resolve("a lab"), text -> {});
    }

    private final Lab lab = Lab.require(temp.resolve("a lab"));
    private final Site site = new LabSite(lab, LabSite.POSTGRES);
    private final Member one = site.members().get(0);
    private final Member two = site.members().get(1);

    @ParameterizedTest
    @ValueSource(longs = {3600, -3600})
    void clockJump_affectsOnlyItsServer(long seconds) throws InterruptedException {
        FaultScripts scripts = site.scripts(new ResolvedFault.ClockJump(one, Duration.ofSeconds(seconds)));
        awaitOk(scripts.verifyRecovered());
        assertThat(run(one, scripts.verifyInjected()).ok()).isFalse();

        assertThat(run(one, scripts.inject()).ok()).isTrue();

        awaitOk(scripts.verifyInjected());
        assertThat(run(one, scripts.verifyRecovered()).describe()).contains("s off its node's");
        assertThat(run(
                                two,
                                site.scripts(new ResolvedFault.ClockJump(two, Duration.ZERO))
                                        .verifyRecovered())
                        .ok())
                .isTrue();

        assertThat(run(one, scripts.recover()).ok()).isTrue();
        assertThat(run(one, scripts.recover()).ok()).isTrue();
        awaitOk(scripts.verifyRecovered());
    }

    @Test
    void clockJump_isRefusedInALabWithoutClocks() {
        assertThatThrownBy(() -> new LabServerFaults(
                                lab.folder(),
                                LabSpec.PAIR,
                                new PacketFilters(
                                        new PacketFilters.FilterPlace(
                                                "the lab",
                                                ShellCommand.of("sh", "filter.sh"),
                                                5432,
                                                5432,
                                                Member::name),
                                        () -> site.shell(one.node())),
                                new MemberDisks(lab.folder(), LabSpec.PAIR))
                        .scripts(new ResolvedFault.ClockJump(one, Duration.ofMinutes(5)), List.of(two)))
                .isInstanceOf(UserException.class)
                .satisfies(error(LabError.NO_OWN_CLOCK))
                .extracting(error -> ((UserException) Objects.requireNonNull(error)).remedy())
                .isEqualTo("muster lab down && muster lab up --etcd 0 --postgres 2 --clocks");
    }

    private void awaitOk(ShellCommand command) {
        await().atMost(AMPLE).until(() -> run(one, command).ok());
    }

    private Shell.Result run(Member member, ShellCommand command) throws InterruptedException {
        return site.shell(member.node()).run(command, AMPLE);
    }
}
