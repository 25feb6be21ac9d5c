package muster.pages;

import java.util.List;
import java.util.Map;
import muster.engine.backup.BackupReport;
import muster.pages.markup.Template;
import muster.pages.view.Fact;

/** The page of {@code muster backup verify}. It needs no network and no script. */
public final class BackupPage {
    private static final Template TEMPLATE = Template.xml("backup.html.mustache");

    private record BackupValues(BackupReport report, List<Fact> facts, List<String> steps) {}

    private BackupPage() {}

    /** Returns the page. */
    public static String of(BackupReport report) {
        return TEMPLATE.fill(
                new BackupValues(
                        report,
                        List.of(
                                new Fact("Run", report.run()),
                                new Fact("Kind", report.kind()),
                                new Fact("Restore (RTO)", report.figures().restoreText()),
                                new Fact("Age (RPO)", report.figures().ageText()),
                                new Fact("Newest data", report.figures().newestText())),
                        report.nextSteps()),
                Map.of());
    }
}
