package muster.pages.markup;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import muster.engine.error.UserException;
import muster.pages.error.PageError;
import muster.pages.runbook.RunbookFolder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pages as people and their editors save them. */
class EditedPageTest {

    /** The emoji has a zero-width joiner, which Muster would escape in a text of its own. */
    private static final String PAGE = """
            ---
            status: accepted
            ---
            Mine: größe 👩\u200D🔧
            <!-- muster: begin -->
            old
            <!-- muster: end -->
            Mine too.
            """;

    private static final String RUNBOOK = """
            <!-- runbook: drill=a-b site=k3s source=0 -->
            # Title
            <!-- notes: pager -->
            <!-- end of notes -->
            """;

    @TempDir
    private Path folder;

    private EditedPage page(String text) throws IOException {
        return EditedPage.read(Files.writeString(folder.resolve("a-b.md"), text));
    }

    @Test
    void everySavedForm_isReadAlikeAndKept() throws IOException {
        List<Function<String, byte[]>> forms = List.of(
                text -> text.getBytes(StandardCharsets.UTF_8),
                text -> text.replace("\n", "\r\n").getBytes(StandardCharsets.UTF_8),
                text -> ("\uFEFF" + text).getBytes(StandardCharsets.UTF_8),
                text -> ("\uFEFF" + text.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_16LE),
                text -> text.getBytes(StandardCharsets.UTF_16));
        for (Function<String, byte[]> form : forms) {
            EditedPage page = EditedPage.read(Files.write(folder.resolve("page.md"), form.apply(PAGE)));

            assertThat(page.text()).isEqualTo(PAGE);
            assertThat(page.rewrite(MarkedText.GENERATED, "new\u001b\n"))
                    .hasBinaryContent(form.apply(PAGE.replace("old", "new\\u001B")));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "---\nstatus: accepted\n---\n",
                "\n--- \ndate: 1\ntags:\n  - status: no\nStatus:   \"accepted\"  # by us\n...\n",
                "---\ntitle: not: yaml\n'status' : 'accepted'\n---",
                "---\nstatus: accepted # at last\n---\n",
                "---\nstatus:\n  - accepted\ndate: 1\n---\n",
                "---\nstatus: [accepted]\n---\n"
            })
    void field_isFoundAndChangedInAnyOrderAndQuoting(String text) {
        FrontMatter front = FrontMatter.of(text);

        assertThat(front.get("status")).contains("accepted");
        assertThat(front.with("status", "challenged").text()).doesNotContain("accepted");
        assertThat(front.with("status", "challenged").get("status")).contains("challenged");
        assertThat(front.with("status", "challenged").get("date")).isEqualTo(front.get("date"));
    }

    @Test
    void pageThatIsNotUnderstood_isNotWritten() throws IOException {
        String unclosed = PAGE.replace("Mine:", "<!-- muster: begin -->\nMine:");
        assertThatThrownBy(() -> page(unclosed).rewrite(MarkedText.GENERATED, "new\n"))
                .satisfies(error(PageError.STRAY_MARKER).with("line", "4"));
        assertThatThrownBy(() -> page(PAGE + PAGE).rewrite(MarkedText.GENERATED, "new\n"))
                .satisfies(error(PageError.STRAY_MARKER));
        Path latin = Files.write(folder.resolve("latin.md"), PAGE.getBytes(StandardCharsets.ISO_8859_1));
        assertThat(EditedPage.read(latin).frontMatter().get("status")).contains("accepted");
        assertThatThrownBy(() -> EditedPage.read(latin).rewrite(MarkedText.GENERATED, "new\n"))
                .satisfies(error(PageError.PAGE_NOT_UTF8).with("line", "4"));
        assertThat(latin).hasBinaryContent(PAGE.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void write_keepsLinkAndPermissionsAndLeavesNoOtherFile() throws IOException {
        Path file = page(PAGE).path();
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-r--"));
        Path link = Files.createSymbolicLink(folder.resolve("link.md"), file);

        EditedPage.read(link).rewrite(MarkedText.GENERATED, "new\n");

        assertThat(link).isSymbolicLink();
        assertThat(file).content().contains("new");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-rw-r--"));
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("a-b.md", "link.md");
    }

    @Test
    void runbook_keepsNotesAndFrontMatter() throws IOException {
        String front = "---\ntags: [ops]\n---\n";
        Path file = page((front + RUNBOOK.replace("<!-- notes: pager -->\n", "<!--Notes: pager-->  \nUPS first\n"))
                        .replace("\n", "\r\n"))
                .path();

        new RunbookFolder(folder).write("a-b", RUNBOOK);

        assertThat(Files.readString(file))
                .isEqualTo((front + RUNBOOK.replace("pager -->\n", "pager -->\nUPS first\n")).replace("\n", "\r\n"));
    }

    @Test
    void runbook_ofAPersonOrWithOpenNotes_isNotOverwritten() throws IOException {
        RunbookFolder runbooks = new RunbookFolder(folder);
        Path file = page("# My own page\n").path();
        assertThatThrownBy(() -> runbooks.write("a-b", RUNBOOK)).satisfies(error(PageError.FOREIGN_PAGE));
        assertThat(file).hasContent("# My own page\n");

        page(RUNBOOK.replace("<!-- end of notes -->", "UPS first"));
        assertThatThrownBy(() -> runbooks.write("a-b", RUNBOOK)).satisfies(error(PageError.STRAY_MARKER));
        assertThat(file).content().contains("UPS first");
    }

    @Test
    void runbook_editedOutsideItsNotes_isCopiedFirst() throws IOException {
        RunbookFolder runbooks = new RunbookFolder(folder);
        page(RUNBOOK);
        assertThat(runbooks.copyIfEdited("a-b", RUNBOOK)).isEmpty();

        page(RUNBOOK + "My step.\n");
        assertThat(runbooks.copyIfEdited("a-b", RUNBOOK).orElseThrow()).hasContent(RUNBOOK + "My step.\n");
    }

    @Test
    void mutatedPages_keepEveryLineOutsideMustersPart() throws IOException {
        Random random = new Random(1);
        List<String> pieces = List.of(
                "<!-- muster: begin -->\n", "<!-- muster: end -->\n", "---\n", "\r\n", "<!--", "status: '\n", " ");
        for (int round = 0; round < 300; round++) {
            StringBuilder text = new StringBuilder(PAGE);
            for (int i = random.nextInt(4); i > 0; i--) {
                text.insert(
                        text.indexOf("\n", random.nextInt(text.lastIndexOf("\n"))) + 1,
                        pieces.get(random.nextInt(pieces.size())));
            }
            EditedPage page = page(text.toString());
            assertThat(page.frontMatter().with("status", "new").get("status"))
                    .as("%s", text)
                    .contains("new");
            try {
                assertThat(page.rewrite(MarkedText.GENERATED, "new\n"))
                        .content()
                        .contains("Mine: größe", "Mine too.", "new");
            } catch (UserException _) {
                assertThat(Files.readString(page.path())).isEqualTo(text.toString());
            }
        }
    }
}
