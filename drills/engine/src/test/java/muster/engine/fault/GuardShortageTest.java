package muster.engine.fault;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Shortage;
import muster.engine.cluster.ShortageMachine;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The guard of a node whose file system accepts no new data. The fault is a running process. Its recovery kills the process and prints more
 * than one block of output.
 */
final class GuardShortageTest {

    private static final String ARMED = """
            export guard="sh /run/kit/guard.sh /run/guard"
            cat >alarm <<'END'
            case $1 in
                set) setsid $guard watch "$2" </dev/null >/dev/null 2>&1 & ;;
                shows) ! flock -n /run/guard/harms/"$2"/watch true ;;
                ring | clear) ;;
            esac
            END
            sleep 600 >/dev/null 2>&1 &
            fault=$!
            recover="kill $fault; seq 5000; true"
            clean="! kill -0 $fault 2>/dev/null && echo nothing runs"
            # Returns when the file that the watcher locks is open: a file that is opened for writing later keeps its disk from becoming read-only.
            arm() {
                $guard arm "$1" token "$2" 'kill of m1' "$recover" "$clean" "$(cat alarm)" || return
                for _ in $(seq 500); do flock -n "/run/guard/harms/$1/watch" true || return 0; sleep 0.01; done
            }
            $guard acquire token 60000 'a drill'
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void copyTheScript() throws IOException {
        Files.writeString(folder.resolve("guard.sh"), NodeGuard.script());
    }

    private Shell.Result run(String before, Shortage shortage, String after) throws IOException, InterruptedException {
        return new ShortageMachine(folder).run(ARMED + before, shortage, after);
    }

    @ParameterizedTest
    @EnumSource
    void node_recoversAtDeadline(Shortage shortage) throws IOException, InterruptedException {
        Shell.Result result =
                run("arm x 100", shortage, "wait $fault 2>/dev/null; $guard heal x 'echo ran'; $guard open");
        assertThat(result.out()).doesNotContain("Read-only");
        if (shortage != Shortage.READ_ONLY) {
            assertThat(result.out())
                    .isEqualTo("the node healed by itself: nothing runs\nx: the node healed by itself: nothing runs\n");
        }
        assertThat(result.exit()).as(result.describe()).isEqualTo(shortage == Shortage.READ_ONLY ? 1 : 0);
    }

    @ParameterizedTest
    @EnumSource
    void node_recoversOnRequest(Shortage shortage) throws IOException, InterruptedException {
        Shell.Result result = run(
                "arm x 60000",
                shortage,
                "$guard heal x \"$recover\" >/dev/null || exit 9; $guard disarm x; wait $fault 2>/dev/null; $guard open");
        if (shortage == Shortage.READ_ONLY) {
            assertThat(result.err()).contains("its recovery has not run, or could not be recorded");
            assertThat(result.out()).startsWith("x: open, recovers by itself in");
        } else {
            assertThat(result.err()).isEmpty();
            assertThat(result.out()).isEqualTo("disarmed\n");
            assertThat(result.ok()).isTrue();
        }
    }

    @ParameterizedTest
    @EnumSource
    void halt_recoversOpenFaultsAndRefusesNewDrills(Shortage shortage) throws IOException, InterruptedException {
        Shell.Result result = run("arm x 60000", shortage, """
                $guard halt 'an emergency' || echo "halt: $?"
                wait $fault 2>/dev/null
                $guard renew token 60000 || echo "renew: $?"
                """);
        if (shortage == Shortage.READ_ONLY) {
            assertThat(result.err()).contains("cannot be written, so that new drills are not refused here");
            assertThat(result.out()).startsWith("halt: 75\n");
        } else {
            assertThat(result.err()).isEqualTo("drills are halted here: an emergency\n");
            assertThat(result.out()).isEqualTo("renew: 77\n");
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "READ_ONLY")
    void recoveredFault_cannotBeInjected(Shortage shortage) throws IOException, InterruptedException {
        Shell.Result result = run("arm x 60000", shortage, """
                $guard heal x true
                $guard inject x token 'echo injected' || echo "inject: $?"
                $guard disarm x
                arm x 60000 || echo "arm: $?"
                $guard inject x token 'echo injected' || echo "inject: $?"
                $guard release token && ! ls /run/guard/lock
                """);
        assertThat(result.out()).isEqualTo("inject: 75\ndisarmed\narm: 75\ninject: 75\n");
    }

    @ParameterizedTest
    @EnumSource
    void arm_isRefusedAndLeavesNothingToRecover(Shortage shortage) throws IOException, InterruptedException {
        Shell.Result result = run("", shortage, """
                arm x 60000 && echo armed
                $guard inject x token 'echo injected' || echo "inject: $?"
                $guard heal x 'echo ran'
                $guard disarm x
                $guard open
                """);
        assertThat(result.ok()).as(result.describe()).isTrue();
        assertThat(result.out()).isEqualTo("inject: 75\nnothing is open: it is not armed here\ndisarmed\n");
    }

    @Test
    void nodeWithoutDrills_hasNothingToRecover() throws IOException, InterruptedException {
        Shell.Result result = run("rm -r /run/guard", Shortage.NO_INODE, """
                $guard heal x 'echo ran'; echo $?
                $guard disarm x && $guard open && $guard release token && $guard resume && echo done
                """);
        assertThat(result.out()).isEqualTo("nothing is open: it is not armed here\n76\ndone\n");
    }

    @Test
    void recordOfARecoveredFault_isDeletedAfterTheNextBoot() throws IOException, InterruptedException {
        Shell.Result result = run("arm x 100", Shortage.NO_INODE, """
                until $guard open | grep 'healed by itself'; do sleep 0.1; done
                forget() { $guard release token; $guard acquire token 60000 'the next drill'; }
                forget
                $guard open
                echo "another-boot 1" >/run/guard/harms/x/deadline
                forget
                $guard open && ls /run/guard/harms
                $guard heal x 'echo ran'
                """);
        String healed = "x: the node healed by itself: nothing runs\n";
        assertThat(result.out())
                .isEqualTo(healed + "locked for 600 s\n" + healed
                        + "locked for 600 s\nnothing is open: it is not armed here\n");
    }
}
