package muster.pages.share;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import muster.engine.command.ForeignText;
import muster.engine.error.UserException;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.RunCopy;
import muster.engine.evidence.RunFolder;
import muster.engine.report.Reporter;
import muster.pages.SharedPage;
import muster.pages.error.PageError;

/**
 * Creates the report of a run with pseudonyms. It replaces the names in a copy of the evidence, and creates the report from that copy. The
 * report's own words therefore remain unchanged, even if a node has the same name as one of them.
 */
public final class SharedReport {

    private static final Pattern COMMAND_NAME = Pattern.compile("\\{[a-z0-9-]+}|\\$[A-Z]+_[A-Z_]+");

    private final SharedRun run;
    private final Path scratch;

    /**
     * @param run the run
     * @param scratch an empty directory that only its owner can read; the caller deletes it
     */
    public SharedReport(SharedRun run, Path scratch) {
        this.run = run;
        this.scratch = scratch;
    }

    /**
     * Returns the page.
     *
     * @param machine the names that identify this machine and its user
     * @throws UserException if the page would still contain an original
     * @throws IOException if the evidence cannot be read or copied
     */
    public String page(Map<String, IdentifierKind> machine) throws IOException {
        IdentifyingNames names = new IdentifyingNames();
        names.addAll(run.folder().evidence());
        machine.forEach((name, identity) -> names.add(identity, name));
        if (Files.exists(run.folder().command())) {
            names.addFrom(Files.readString(run.folder().command()));
        }
        RunCopy.write(run.folder(), Files.createDirectory(scratch.resolve("names")), text -> {
            names.addFrom(text);
            return text;
        });
        Pseudonyms pseudonyms = new Pseudonyms(names.names());
        String page = render("neutral", pseudonyms::replace);
        List<String> left = new ArrayList<>(pseudonyms.in(page));
        if (!left.isEmpty()) {
            left.removeAll(pseudonyms.in(fixedText()));
        }
        if (!left.isEmpty()) {
            throw new UserException(
                    PageError.PAGE_CONTAINS_SECRET.with(String.join(", ", left)),
                    "copy single figures from: muster report");
        }
        return page;
    }

    /** Returns the report with meaningless texts in place of all texts from the evidence. What remains are the report's own words. */
    private String fixedText() throws IOException {
        Map<String, String> blanks = new HashMap<>();
        return render("blank", text -> blanks.computeIfAbsent(text, _ -> "x" + blanks.size() + commandNames(text)))
                + Arrays.stream(IdentifierKind.values())
                        .map(IdentifierKind::prefix)
                        .toList();
    }

    /** A name in braces stands for a command of Muster's own, and a variable brings its default. Their paths identify nobody. */
    private static String commandNames(String text) {
        return COMMAND_NAME
                .matcher(text)
                .results()
                .map(name -> "\n" + name.group())
                .collect(Collectors.joining());
    }

    private String render(String name, UnaryOperator<String> replace) throws IOException {
        UnaryOperator<String> change = text -> run.isPublic(text) ? text : replace.apply(text);
        RunFolder folder = RunCopy.write(run.folder(), Files.createDirectory(scratch.resolve(name)), change);
        SharedRun shared = run.with(change);
        Evidence evidence = folder.evidence();
        return ForeignText.visible(
                SharedPage.of(Reporter.report(shared.drill(), evidence, shared.recovered()), shared.text()));
    }
}
