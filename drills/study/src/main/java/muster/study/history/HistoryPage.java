package muster.study.history;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import muster.engine.evidence.StateFolder;
import muster.pages.markup.PageFile;
import muster.pages.markup.Template;

/** Writes {@code history.html}, a page about all runs. It needs no network and no script. */
public final class HistoryPage {

    private static final Template TEMPLATE = Template.xml("/muster/study/history.html.mustache");

    private HistoryPage() {}

    /**
     * Writes the page into the state directory.
     *
     * @return the file
     * @throws IOException if the file cannot be written
     */
    public static Path write(RunHistory history, StateFolder state) throws IOException {
        return PageFile.put(state.historyPage(), of(history));
    }

    static String of(RunHistory history) {
        return TEMPLATE.fill(HistoryView.of(history), Map.of());
    }
}
