package muster.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.cluster.FaultScripts;
import muster.engine.cluster.ResolvedAction;
import muster.engine.cluster.ResolvedFault;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.command.TestCommand;
import muster.engine.member.Member;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replacing an etcd member that has lost its data with an empty one. */
@Tag("servers")
final class MemberReplaceTest {

    private static final Duration AMPLE = Duration.ofSeconds(60);
    private static final Pattern IDENTITY = Pattern.compile("runs as ([0-9a-f]+), a voter");

    @TempDir
    static Path temp;

    @BeforeAll
    static void up() throws InterruptedException {
        Lab.up(temp.resolve("a lab"), LabSpec.USUAL, true, text -> {});
    }

    @AfterAll
    static void down() throws InterruptedException {
        Lab.down(temp.resolve("a lab"), text -> {});
    }

    @AfterEach
    void recoverMembers() throws InterruptedException {
        for (Member member : site().members()) {
            does(member, scripts(member).recover());
            does(member, scripts(member).verifyRecovered());
        }
    }

    @Test
    void replace_addsAnEmptyMemberThatFetchesTheData() throws InterruptedException {
        Member member = site().members().get(1);
        String before = identity(member);
        does(member, etcdctl(member, "put kept yes"));
        lose(member);

        String output = does(member, site().script(new ResolvedAction.Replace(member)));

        assertThat(output.lines())
                .satisfiesExactly(
                        removed -> assertThat(removed)
                                .startsWith("m2: %s was removed from the cluster; 2 of 2 voters, quorum 2"
                                        .formatted(before)),
                        added -> assertThat(added).contains("is a learner, without a vote; 2 of 2 voters, quorum 2"),
                        begun -> assertThat(begun).contains("fetching the cluster's data"),
                        promoted -> assertThat(promoted).contains("is a voter; 3 of 3 voters, quorum 2, tolerates 1"));
        assertThat(does(member, etcdctl(member, "get --consistency=s --print-value-only kept")))
                .isEqualTo("yes");
        assertThat(run(member, scripts(member).verifyInjected()).describe())
                .contains(before + " stays lost, it runs as");
        assertThat(run(member, scripts(member).verifyRecovered()).describe())
                .isEqualTo("m2: its lost data is still there");
        does(member, scripts(member).recover());
        assertThat(identity(member)).isNotEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"remove", "remove add", "remove add begin"})
    void interruptedReplacement_isCompletedByRecovery(String done) throws InterruptedException {
        Member member = site().members().getLast();
        String before = identity(member);
        lose(member);
        for (String step : done.split(" ", -1)) {
            does(member, step(step, member));
        }

        does(member, scripts(member).recover());

        assertThat(identity(member)).isNotEqualTo(before);
        assertThat(memberships(member)).isEqualTo(3);
    }

    @Test
    void concurrentReplaceAndRecovery_replaceTheMemberOnce() throws InterruptedException {
        Member member = site().members().getFirst();
        lose(member);

        String both = "%s & %s; one=$?; wait $! && exit $one"
                .formatted(
                        site().script(new ResolvedAction.Replace(member)),
                        scripts(member).recover());
        Shell.Result result = run(member, both);

        // The second of the two finds nothing to do: after the recovery nothing needs replacement, and after the action
        // the member is a voter.
        assertThat(result.describe()).contains("is a voter; 3 of 3 voters");
        does(member, scripts(member).recover());
        assertThat(memberships(member)).isEqualTo(3);
    }

    @Test
    void memberWithData_isNotReplaced() throws InterruptedException {
        Member member = site().members().getFirst();
        String before = identity(member);

        Shell.Result act = run(member, site().script(new ResolvedAction.Replace(member)));

        assertThat(act.exit()).isEqualTo(1);
        assertThat(act.describe()).isEqualTo("m1: its data was not lost: there is nothing to replace");
        assertThat(identity(member)).isEqualTo(before);
    }

    @Test
    void secondDataLoss_isRefused() throws InterruptedException {
        Member member = site().members().getFirst();
        lose(member);
        assertThat(run(member, scripts(member).inject()).describe()).contains("nothing was done to it");
    }

    private static void lose(Member member) throws InterruptedException {
        assertThat(does(member, scripts(member).inject())).contains("SIGKILL sent, the data of");
        await().atMost(AMPLE)
                .until(() -> run(member, scripts(member).verifyInjected()).ok());
        assertThat(run(member, scripts(member).verifyRecovered()).ok()).isFalse();
    }

    private static String identity(Member member) throws InterruptedException {
        String output = does(member, scripts(member).verifyRecovered());
        Matcher matcher = IDENTITY.matcher(output);
        assertThat(matcher.find()).as(output).isTrue();
        return matcher.group(1);
    }

    private static long memberships(Member member) throws InterruptedException {
        return does(member, etcdctl(member, "member list")).lines().count();
    }

    private static ShellCommand step(String verb, Member member) {
        Path script = Lab.require(temp.resolve("a lab")).folder().replaceScript();
        return ShellCommand.of("sh", script.toString(), verb, member.name());
    }

    private static ShellCommand etcdctl(Member member, String arguments) {
        return TestCommand.of("ETCDCTL_API=3 etcdctl --endpoints=%s %s".formatted(member.client(), arguments));
    }

    private static FaultScripts scripts(Member member) {
        return site().scripts(new ResolvedFault.LoseData(member));
    }

    private static String does(Member member, ShellCommand command) throws InterruptedException {
        Shell.Result result = run(member, command);
        assertThat(result.ok()).as(command + ": " + result).isTrue();
        return result.out().strip();
    }

    private static Shell.Result run(Member member, String script) throws InterruptedException {
        return run(member, TestCommand.of(script));
    }

    private static Shell.Result run(Member member, ShellCommand command) throws InterruptedException {
        return site().shell(member.node()).run(command, AMPLE);
    }

    private static LabSite site() {
        return new LabSite(Lab.require(temp.resolve("a lab")), LabSite.ETCD);
    }
}
