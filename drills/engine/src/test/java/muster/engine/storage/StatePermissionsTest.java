package muster.engine.storage;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import muster.engine.error.EngineError;
import muster.engine.error.UserException;
import muster.engine.evidence.StateFolder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other users cannot read the state directory, even if an older version created it. Files outside it keep their permissions. */
class StatePermissionsTest {

    private static final int NOBODY = 65534;

    @TempDir
    Path folder;

    private StateFolder state;

    @BeforeEach
    void makeOpenDirectory() throws IOException {
        state = new StateFolder(folder.resolve("state"));
        make(state.runs().resolve("a-drill/a-time"), "journal.jsonl", "rw-r--r--");
        make(state.path(), "ledger.jsonl", "rw-rw-rw-");
        make(state.sites(), "home.json", "rw-r--r--");
        make(state.lab(), "log", "rw-r--r--");
        allow(state.path(), "rwxr-xr-x");
    }

    @Test
    void restrict_removesAccessThatOlderVersionGranted() throws IOException {
        state.restrictToOwner();

        assertThat(permissions(state.path())).isEqualTo("rwx------");
        assertThat(permissions(state.runs())).isEqualTo("rwx------");
        assertThat(permissions(state.runs().resolve("a-drill/a-time"))).isEqualTo("rwx------");
        assertThat(permissions(state.runs().resolve("a-drill/a-time/journal.jsonl")))
                .isEqualTo("rw-------");
        assertThat(permissions(state.ledger())).isEqualTo("rw-------");
        assertThat(permissions(state.sites().resolve("home.json"))).isEqualTo("rw-------");
    }

    @Test
    void restrict_keepsLabFilesReadable() throws IOException {
        state.restrictToOwner();

        assertThat(permissions(state.lab())).isEqualTo("rwxr-xr-x");
        assertThat(permissions(state.lab().resolve("log"))).isEqualTo("rw-r--r--");
    }

    @Test
    void restrict_resumesAfterInterruption() throws IOException {
        allow(state.path(), "rwx------");

        state.restrictToOwner();

        assertThat(permissions(state.runs().resolve("a-drill/a-time/journal.jsonl")))
                .isEqualTo("rw-------");
    }

    @Test
    void restrict_doesNotFollowLinks() throws IOException {
        Path outside = folder.resolve("outside");
        Path file = make(outside, "file", "rw-r--r--");
        Files.createSymbolicLink(state.runs().resolve("latest"), outside);
        Files.createSymbolicLink(state.runs().resolve("a-drill/link"), file);
        Files.createSymbolicLink(state.recoveries(), outside);

        state.restrictToOwner();

        assertThat(permissions(file)).isEqualTo("rw-r--r--");
        assertThat(permissions(outside)).isEqualTo("rwxr-xr-x");
    }

    @Test
    void restrict_refusesDirectoryWithForeignSubdirectory() throws IOException {
        make(state.path().resolve("another program"), "file", "rw-r--r--");

        assertThatThrownBy(state::restrictToOwner)
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.STATE_READABLE_BY_OTHERS).containing("reason", "another program"));
        assertThat(permissions(state.path())).isEqualTo("rwxr-xr-x");

        allow(state.path(), "rwx------");
        state.restrictToOwner();
    }

    @Test
    void restrict_acceptsEveryStateFile() throws Exception {
        for (Method entry : StateFolder.class.getMethods()) {
            if (entry.getReturnType() == Path.class && entry.getParameterCount() == 0) {
                Path made = (Path) entry.invoke(state);
                if (!Files.exists(made)) {
                    Files.writeString(made, "text");
                }
            }
        }

        state.restrictToOwner();

        assertThat(permissions(state.path())).isEqualTo("rwx------");
        assertThat(permissions(state.comparisons())).isEqualTo("rw-------");
    }

    @Test
    void restrict_refusesWorldWritableDirectory() throws IOException {
        Files.setAttribute(state.path(), "unix:mode", 01777);

        assertThatThrownBy(state::restrictToOwner).isInstanceOf(UserException.class);
        assertThat(permissions(state.path())).isEqualTo("rwxrwxrwx");
    }

    @Test
    void restrict_acceptsForeignFileAndKeepsItsPermissions() throws IOException {
        make(state.path(), "output.txt", "rw-r--r--");

        state.restrictToOwner();

        assertThat(permissions(state.path())).isEqualTo("rwx------");
        assertThat(permissions(state.path().resolve("output.txt"))).isEqualTo("rw-r--r--");
    }

    @Test
    void restrict_refusesDirectoryOfAnotherUser() throws IOException {
        assertThatThrownBy(new StateFolder(ofAnotherUser())::restrictToOwner)
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.STATE_OF_ANOTHER_USER));
    }

    @Test
    void restrict_refusesLinkOfAnotherUser() throws IOException {
        Path link = folder.resolve("link");
        Files.createSymbolicLink(link, state.path());
        if (root()) {
            Files.setAttribute(link, "unix:uid", NOBODY, LinkOption.NOFOLLOW_LINKS);
        } else {
            link = Path.of("/proc/self");
        }
        Path foreign = link;

        assertThatThrownBy(new StateFolder(foreign)::restrictToOwner)
                .isInstanceOf(UserException.class)
                .satisfies(error(EngineError.STATE_OF_ANOTHER_USER));
    }

    @Test
    void restrict_doesNotCreateMissingDirectory() throws IOException {
        StateFolder absent = new StateFolder(folder.resolve("absent"));

        absent.restrictToOwner();

        assertThat(absent.path()).doesNotExist();
    }

    /** Only root can change a directory's owner. Other users get a directory that belongs to root. */
    private Path ofAnotherUser() throws IOException {
        if (!root()) {
            return Path.of("/usr");
        }
        Files.setAttribute(state.path(), "unix:uid", NOBODY);
        return state.path();
    }

    private static boolean root() throws IOException {
        return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
    }

    private static Path make(Path directory, String name, String permissions) throws IOException {
        Files.createDirectories(directory);
        allow(directory, "rwxr-xr-x");
        Path file = Files.writeString(directory.resolve(name), "text");
        allow(file, permissions);
        return file;
    }

    private static void allow(Path file, String permissions) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(permissions));
    }

    private static String permissions(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
