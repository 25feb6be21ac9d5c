package muster.study.rehearsal;

import java.util.List;
import java.util.Map;
import muster.lab.Lab;

/** The servers of the lab for the commands of a page. */
public final class LabPageServers implements PageServers {

    private final Lab lab;
    private final PageCommandRunner runner;
    private final Map<String, String> before;

    /** Finds the roles in a lab that must be healthy now. */
    public LabPageServers(Lab lab, PageCommandRunner runner) throws InterruptedException {
        this.lab = lab;
        this.runner = runner;
        this.before = LabRoles.now(lab, runner);
    }

    @Override
    public PageShell during(List<String> members) {
        Map<String, String> roles = LabRoles.hit(before, members);
        return command -> runner.run(command, roles);
    }

    @Override
    public PageShell healthy() throws InterruptedException {
        Map<String, String> roles = LabRoles.now(lab, runner);
        return command -> runner.run(command, roles);
    }
}
