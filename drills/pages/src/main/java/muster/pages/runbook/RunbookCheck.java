package muster.pages.runbook;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.pages.runbook.RunbookFile.Stamp;

/** Finds pages that are stale, expired, or broken by hand. */
public final class RunbookCheck {

    private static final List<String> PARTS = List.of("Decide", "What the pager shows", "First five minutes", "Verify");

    private static final Pattern EXPIRES = Pattern.compile("Expires: (\\d{4}-\\d{2}-\\d{2})");

    private static final Pattern PLACEHOLDER = Pattern.compile("(?<!\\$)\\{[a-z0-9]+(?:-[a-z0-9]+)+}");

    private final Function<Stamp, Optional<String>> current;

    private final LocalDate today;

    /**
     * @param current returns the page that the drill gives now; empty if there is no such drill
     * @param today the date from which expired pages are reported
     */
    public RunbookCheck(Function<Stamp, Optional<String>> current, LocalDate today) {
        this.current = current;
        this.today = today;
    }

    /**
     * A problem of a page.
     *
     * @param line the number of the line, from 1
     * @param kind {@code foreign}, {@code stale}, {@code expired}, {@code missing-part}, {@code unknown-command} or {@code open-notes}
     * @param text what is wrong
     * @param drill the drill of the page; empty if the page does not name one
     * @param site the kind of site; empty if the page does not name one
     */
    public record Problem(int line, String kind, String text, String drill, String site) {}

    /** Returns the problems of a page, in the order of its lines. */
    public List<Problem> problems(String page) {
        Optional<Stamp> stamp = Stamp.of(page);
        if (stamp.isEmpty()) {
            return List.of(
                    new Problem(1, "foreign", "the first line does not say which drill this page belongs to", "", ""));
        }
        List<Problem> problems = new ArrayList<>();
        Finder finder = new Finder(stamp.get(), problems);
        finder.source();
        finder.expiry(page);
        if (!RunbookFile.isPointer(page)) {
            finder.parts(page);
        }
        finder.notes(page);
        finder.commands(page);
        problems.sort((left, right) -> Integer.compare(left.line(), right.line()));
        return problems;
    }

    /** Adds the problems of one page to a list. */
    private final class Finder {

        private final Stamp stamp;
        private final List<Problem> problems;

        Finder(Stamp stamp, List<Problem> problems) {
            this.stamp = stamp;
            this.problems = problems;
        }

        private void add(int line, String kind, String text) {
            problems.add(new Problem(line, kind, text, stamp.drill(), stamp.site()));
        }

        void source() {
            Optional<Stamp> now = current.apply(stamp).flatMap(Stamp::of);
            if (now.isEmpty()) {
                add(1, "stale", "there is no drill %s any more".formatted(stamp.drill()));
            } else if (!now.get().source().equals(stamp.source())) {
                add(1, "stale", "%s has changed since this page was written".formatted(stamp.drill()));
            }
        }

        void expiry(String page) {
            Matcher date = EXPIRES.matcher(page);
            if (date.find() && !today.isBefore(LocalDate.parse(date.group(1)))) {
                add(lineAt(page, date.start()), "expired", "the page expired on " + date.group(1));
            }
        }

        void parts(String page) {
            List<String> lines = page.lines().toList();
            int last = 1;
            for (String part : PARTS) {
                int at = lines.indexOf("## " + part);
                if (at < 0) {
                    add(last, "missing-part", "the part \"%s\" is missing after this line".formatted(part));
                } else {
                    last = at + 1;
                }
            }
        }

        void notes(String page) {
            int line = 0;
            int open = 0;
            for (String text : page.lines().toList()) {
                line++;
                boolean begins = text.startsWith("<!-- notes: ");
                boolean ends = text.equals("<!-- end of notes -->");
                if ((begins && open > 0) || (ends && open == 0)) {
                    add(line, "open-notes", "this notes marker has no matching marker");
                }
                open = begins ? line : ends ? 0 : open;
            }
            if (open > 0) {
                add(open, "open-notes", "this notes marker has no matching marker");
            }
        }

        void commands(String page) {
            KnownPrograms programs = new KnownPrograms(page);
            for (PageCommand command : PageCommand.of(page)) {
                programs.unknownIn(command.text())
                        .forEach((offset, unknown) -> add(
                                command.line() + offset,
                                "unknown-command",
                                "unknown command \"%s\"".formatted(unknown)));
                int line = command.line();
                for (String text : command.text().lines().toList()) {
                    int at = line++;
                    Matcher name = PLACEHOLDER.matcher(text);
                    if (name.find()) {
                        add(at, "unknown-command", "%s has no value for this kind of site".formatted(name.group()));
                    }
                }
            }
        }

        private static int lineAt(String page, int offset) {
            return 1
                    + (int) page.substring(0, offset)
                            .chars()
                            .filter(each -> each == '\n')
                            .count();
        }
    }
}
