package muster.lab;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import muster.engine.error.UserException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The valid compositions of a lab, and the choice of its PostgreSQL version. */
final class LabSpecTest {

    @TempDir
    Path temp;

    @Test
    void spec_namesItsServersAndItsCommand() {
        LabSpec both = new LabSpec(3, TimerProfile.K3S, 2);
        assertThat(both.names()).containsExactly("m1", "m2", "m3", "p1", "p2");
        assertThat(both.describe()).isEqualTo("3 etcd members, k3s timers, 2 PostgreSQL servers");
        assertThat(both.command().text()).isEqualTo("muster lab up --etcd 3 --timers k3s --postgres 2");
        assertThat(LabSpec.PAIR.describe()).isEqualTo("2 PostgreSQL servers");
        assertThat(LabSpec.PAIR.command().text()).isEqualTo("muster lab up --etcd 0 --postgres 2");
        assertThat(LabSpec.PAIR.has(LabSite.ETCD)).isFalse();
        assertThat(LabSpec.USUAL.has(LabSite.POSTGRES)).isFalse();
    }

    @Test
    void invalidOrEmptySpec_isRefused() {
        assertThatThrownBy(() -> new LabSpec(2, TimerProfile.STOCK, 0))
                .satisfies(error(LabError.INVALID_ETCD_COUNT).with("value", 2));
        assertThatThrownBy(() -> new LabSpec(3, TimerProfile.STOCK, 1))
                .satisfies(error(LabError.INVALID_POSTGRES_COUNT).with("value", 1));
        assertThatThrownBy(() -> new LabSpec(0, TimerProfile.STOCK, 0))
                .isInstanceOf(UserException.class)
                .satisfies(error(LabError.NO_STORE_REQUESTED));
    }

    @Test
    void newestSupportedPostgres_isChosen() throws Exception {
        for (String version : new String[] {"9.6", "14", "15", "17", "common"}) {
            Path folder = Files.createDirectories(temp.resolve(version).resolve("bin"));
            Files.createFile(
                    folder.resolve("postgres"),
                    PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
        }
        assertThat(PostgresFolder.find(temp)).map(PostgresFolder::major).contains(17);
        Files.delete(temp.resolve("17/bin/postgres"));
        Files.delete(temp.resolve("15/bin/postgres"));
        assertThat(PostgresFolder.find(temp)).isEmpty();
        assertThat(PostgresFolder.find(temp.resolve("nowhere"))).isEmpty();
    }
}
