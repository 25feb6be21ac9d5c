package muster.study.rehearsal;

import muster.engine.cluster.Shell;
import muster.pages.runbook.PageCommand;

/** Runs the commands of a page, each on the servers that the page names. Thread-safe. */
public interface PageShell {

    /**
     * Runs a command and waits for its end.
     *
     * @return its exit code and output; exit code 124 if it was killed after its time limit
     */
    Shell.Result run(PageCommand command) throws InterruptedException;
}
