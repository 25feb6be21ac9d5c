package muster.pages.markup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import muster.engine.command.ForeignText;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.pages.error.PageError;

/**
 * A Markdown page that people edit: a runbook, a decision record, a log, an essay or an index. Its {@link #text} is the same however an editor saved
 * it, and it is written back in the form that it had. What a person wrote stays as it is, and a page that cannot be understood is not written.
 * Immutable.
 */
public final class EditedPage {

    /** The largest page, a thousand times as large as a runbook. */
    public static final int MOST_BYTES = 16 << 20;

    private static final String BYTE_ORDER_MARK = "\uFEFF";

    private final Path path;
    private final String text;
    private final Charset charset;
    private final String byteOrderMark;
    private final String lineEnd;

    private EditedPage(Path path, String saved, Charset charset) {
        this.path = path;
        this.charset = charset;
        this.byteOrderMark = saved.startsWith(BYTE_ORDER_MARK) ? BYTE_ORDER_MARK : "";
        this.lineEnd = saved.contains("\r\n") ? "\r\n" : "\n";
        this.text = saved.substring(byteOrderMark.length()).replaceAll("\r\n?", "\n");
    }

    /**
     * Reads a page in UTF-8, or in UTF-16 with a byte order mark. Any other is read as Latin-1, which shows its markers and fields, and cannot be
     * written.
     *
     * @throws UserException if it is larger than {@link #MOST_BYTES}
     */
    public static EditedPage read(Path path) throws IOException {
        if (Files.size(path) > MOST_BYTES) {
            throw new UserException(
                    PageError.PAGE_TOO_LARGE.with(path, MOST_BYTES >> 20),
                    Suggestion.of("move it away, or split it: ls -l %s", path));
        }
        byte[] bytes = Files.readAllBytes(path);
        Charset charset = List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE).stream()
                .filter(each -> Arrays.equals(Arrays.copyOf(bytes, 2), BYTE_ORDER_MARK.getBytes(each)))
                .findFirst()
                .orElse(StandardCharsets.UTF_8);
        try {
            return new EditedPage(
                    path, charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString(), charset);
        } catch (CharacterCodingException _) {
            return new EditedPage(path, new String(bytes, StandardCharsets.ISO_8859_1), StandardCharsets.ISO_8859_1);
        }
    }

    /** Like {@link #read}; empty if there is no such file, or if it is blank, so that nothing can be lost. */
    public static Optional<EditedPage> find(Path path) throws IOException {
        return Files.exists(path) ? Optional.of(read(path)).filter(page -> !page.text.isBlank()) : Optional.empty();
    }

    /** Returns the file. */
    public Path path() {
        return path;
    }

    /** Returns the whole text, without a byte order mark and with a line feed at the end of each line. */
    public String text() {
        return text;
    }

    /** Returns the fields at the top of the page. */
    public FrontMatter frontMatter() {
        return FrontMatter.of(text);
    }

    /** Returns the text below the front matter. */
    public String body() {
        return text.substring(frontMatter().text().length());
    }

    /**
     * Requires that the page can be written without a loss.
     *
     * @param parts the kinds of parts whose markers must be in pairs
     * @throws UserException with the line that prevents it
     */
    public void requireWritable(MarkedText... parts) {
        if (charset.equals(StandardCharsets.ISO_8859_1)) {
            long line = text.lines()
                    .takeWhile(each -> StandardCharsets.US_ASCII.newEncoder().canEncode(each))
                    .count();
            throw new UserException(
                    PageError.PAGE_NOT_UTF8.with(path, line + 1), "save it as UTF-8, then repeat the command");
        }
        for (MarkedText part : parts) {
            part.strayMarker(text).ifPresent(line -> {
                throw new UserException(
                        PageError.STRAY_MARKER.with(path, line),
                        Suggestion.of(
                                "restore the pair %s and %s, then repeat the command", part.example(), part.end()));
            });
        }
    }

    /**
     * Replaces the part that Muster writes, and keeps the rest. Without such a part, nothing changes.
     *
     * @throws UserException if that could lose text of a person
     */
    public Path rewrite(MarkedText part, String generated) throws IOException {
        requireWritable(part);
        return write(part.replace(text, _ -> ForeignText.visible(generated)));
    }

    /**
     * Replaces the file atomically, in its encoding and with its line ends. An unchanged text is not written.
     *
     * @param changed the whole text, in which Muster's own parts have passed {@link ForeignText#visible}
     * @throws UserException if the page is in an unknown encoding
     */
    public Path write(String changed) throws IOException {
        if (changed.equals(text)) {
            return path;
        }
        requireWritable();
        return PageFile.replace(path, (byteOrderMark + changed.replace("\n", lineEnd)).getBytes(charset));
    }
}
