package muster.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URL;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import muster.engine.error.Exit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleCommandTest {
    private static final String URL = "http://127.0.0.1:1/s3cret";

    @TempDir
    private Path state;

    private Typed add(String at, String words) throws Exception {
        Typed typed = Typed.muster(
                state,
                Map.of("PGPASSWORD", "s3cret", "HOME", "/home/100% mine"),
                Stream.concat(
                                Stream.of("schedule", "add", "--print", "cron", "--at", at),
                                Stream.of(words.replace("URL", URL).split(" ", -1)))
                        .toArray(String[]::new));
        assertThat(typed.out() + typed.err()).doesNotContain("s3cret");
        return typed;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Sun 03:00|0 3 * * 7",
                "Mon..Friday *-*-* 6,18:05:00|5 6,18 * * 1-5",
                "monthly|0 0 1 * *",
                "hourly|0 * * * *"
            })
    void cronLine_hasTheTime_andNoSecret(String at, String fields) throws Exception {
        assertThat(add(at, "tested --notify URL -- status --servers postgresql://app:s3cret@127.0.0.1:1/shop")
                        .out())
                .startsWith(fields + " env ")
                .contains("'HOME=/home/100\\% mine'")
                .endsWith("schedule run tested\n");
        assertThat(Typed.muster(state, Map.of(), "schedule", "list", "-o", "json")
                        .out())
                .contains("PGPASSWORD")
                .doesNotContain("s3cret");
        assertThat(Typed.muster(state, Map.of(), "schedule", "remove", "tested").exit())
                .isZero();
        assertThat(state.resolve("schedules")).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "../up -- doctor",
                "a -- heal",
                "a -- status --watch",
                "a -- backup verify",
                "a -- backup verify /backup --keep",
                "a -- backup verify /backup --rpo soon",
                "a --notify URL -- status --sight x",
                "a --notfy=URL -- doctor",
                "a --notify s3cret -- doctor",
                "a -- run absent",
                "a -- run etcd-leader-kill --site absent",
                "a -- run k3s-node-loss"
            })
    void jobThatCouldNotRun_isNotStored(String words) throws Exception {
        assertThat(add("daily", words).exit()).isIn(Exit.USAGE, Exit.COULD_NOT_START);
        assertThat(state.resolve("schedules")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Sun *-*-01..07 03:00", "25:00", "03:00\n* * * * * true"})
    void timeThatCronCannotExpress_isRefused(String at) throws Exception {
        assertThat(add(at, "a -- doctor").exit()).isEqualTo(Exit.USAGE);
    }
}
