package muster.pages.decision;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import muster.engine.check.Quantities;
import muster.engine.drill.DecisionOption;
import muster.engine.report.Figure;
import muster.pages.markup.Markdown;

/**
 * A record without {@link DecisionTerms}, as earlier versions wrote it. Its title names the choice. Its wording cannot be written again, so
 * its figures and limits are checked one by one.
 *
 * @param file the record
 * @param basis the runs that it cites
 */
record EarlierRecord(AdrFile file, DecisionBasis basis) {

    private static final Pattern FIGURE = Pattern.compile("\\[([^\\]]*)\\](\\[\\d+\\])");
    private static final Pattern LIMIT = Pattern.compile("- [a-z ]+: at most .*");

    /** Returns the option that the title names; empty if it names none. */
    Optional<DecisionOption> chosen() {
        return basis.options().stream()
                .filter(option -> file.title().equals(Markdown.escape(DecisionPage.title(option, basis.site()))))
                .findFirst();
    }

    /** Returns what a line of the generated part says that the runs do not; empty if there is nothing. */
    Optional<String> difference(String line, List<DecisionLimit> limits) {
        if (LIMIT.matcher(line).matches()
                && limits.stream()
                        .noneMatch(limit -> line.equals(
                                "- %s: at most %s".formatted(limit.kind().title(), limit.text())))) {
            return Optional.of("this limit differs from the results of the runs");
        }
        return FIGURE.matcher(line)
                .results()
                .filter(cited -> !isMeasured(cited.group(1).replace("\\", ""), cited.group(2)))
                .findFirst()
                .map(cited -> "says %s, which the run did not measure".formatted(cited.group(1)));
    }

    private boolean isMeasured(String text, String link) {
        return text.equals("not measured")
                || basis.measured().stream()
                        .filter(measured -> basis.link(measured.run()).equals(link))
                        .anyMatch(measured -> measured.run().equals(text)
                                || measured.figures().stream()
                                        .anyMatch(figure -> earlierText(figure).equals(text)));
    }

    private static String earlierText(OptionFigure cited) {
        Figure figure = cited.figure();
        return figure.least() == figure.upper()
                ? cited.kind().text(figure.least())
                : figure.least() >= figure.upper() / 2
                        ? Quantities.aroundMiddle(figure.least(), figure.upper())
                        : Quantities.between(figure.least(), figure.upper());
    }
}
