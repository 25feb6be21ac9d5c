package muster.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.Site;
import muster.engine.cluster.SiteContract;
import muster.engine.command.ShellCommand;
import muster.engine.fault.SampleFaults;
import muster.engine.member.Member;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lab as a PostgreSQL site: the site contract, on a primary and two standbys. */
@Tag("contract")
final class ServerSiteTest extends SiteContract {

    private static final Duration AMPLE = Duration.ofSeconds(10);

    /** The lab's folder: a name that would run a program if a shell evaluated it. */
    private static final String FOLDER = "it's a \"lab\" $(muster-bait);`muster-bait`&";

    @TempDir
    static Path temp;

    @BeforeAll
    static void up() throws InterruptedException {
        Lab.up(temp.resolve(FOLDER), new LabSpec(0, TimerProfile.STOCK, 3), true, text -> {});
    }

    @AfterAll
    static void down() throws InterruptedException {
        Lab.down(temp.resolve(FOLDER), text -> {});
    }

    private static Lab lab() {
        return Lab.require(temp.resolve(FOLDER));
    }

    @Override
    protected Site site() {
        return new LabSite(lab(), LabSite.POSTGRES);
    }

    /** Connects from the network of the lab's client: peers and clients use the same port of a server and differ by address. */
    @Override
    protected void knock(Member member) throws InterruptedException {
        LabFacts facts = lab().facts();
        new LabShell(facts.first(), "client", facts.clientPid())
                .run(
                        ShellCommand.of(
                                "socat",
                                "-u",
                                "OPEN:/dev/null",
                                "TCP:%s:5432,connect-timeout=0.3"
                                        .formatted(member.client().getHost())),
                        AMPLE);
    }

    @Test
    void site_listsServersAndNodes() {
        assertThat(site().members()).extracting(Member::name).containsExactly("p1", "p2", "p3");
        assertThat(site().members()).extracting(Member::node).containsExactly("p1", "p2", "p3");
        assertThat(site().members().get(1).client()).hasToString("postgresql://198.18.1.22:5432/muster");
        assertThat(site().nodes()).containsExactly("p1", "p2", "p3");
        assertThat(site().timers()).isNull();
    }

    @Test
    void secondPrimary_lastsUntilItIsAStandbyAgain() throws InterruptedException {
        fault_lastsUntilRecovery((member, _) -> new ResolvedFault.SecondPrimary(member));
    }

    @Test
    void refusals_matchTheSupportTable() throws ReflectiveOperationException {
        SampleFaults.assertSupport(site(), LabService.POSTGRES.faults());
    }
}
