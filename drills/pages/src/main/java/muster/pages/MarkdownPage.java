package muster.pages;

import java.util.Map;
import java.util.function.Function;
import muster.pages.markup.Markdown;
import muster.pages.markup.Template;
import muster.pages.view.PageBlock.Code;
import muster.pages.view.PageTable;
import muster.pages.view.ReportView;

/** Writes {@code report.md}, the report for terminals and for Git hosting sites, in the same order as the web page. */
public final class MarkdownPage {

    private static final Template TEMPLATE = Template.markdown("report.md.mustache");

    /** The parts that Markdown pages insert without escaping: aligned tables and fenced code. */
    public static final Map<String, Function<Object, String>> HELPERS = Map.of(
            "aligned", context -> MarkdownTable.of((PageTable) context), "fenced", context -> fenced((Code) context));

    private MarkdownPage() {}

    static String of(ReportView view) {
        return TEMPLATE.fill(view, HELPERS);
    }

    private static String fenced(Code code) {
        return Markdown.fence(code.language(), code.text());
    }
}
