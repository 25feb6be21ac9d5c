package muster.lab;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import muster.engine.cluster.ProgramHosts;
import muster.engine.cluster.Shell;
import muster.engine.cluster.Site;
import muster.engine.command.ShellCommand;
import muster.engine.error.UserException;
import muster.engine.member.Member;

/** The lab's machines for the user's own program. Each has a folder that survives a kill, and that is emptied for each drill. */
final class LabNodeMachines implements ProgramHosts {
    /** An id that Debian and systemd reserve, above those that the lab's PostgreSQL servers may take. */
    private static final String USER = "65530";

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final LabFolder folder;
    private final LabFacts facts;
    private final Site site;

    LabNodeMachines(LabFolder folder, LabFacts facts, Site site) {
        this.folder = folder;
        this.facts = facts;
        this.site = site;
    }

    @Override
    public List<Member> members() {
        return site.members();
    }

    @Override
    public Path socket() throws IOException {
        return folder.relays().toRealPath().resolve("nodes");
    }

    @Override
    public List<Path> logs(Member member) {
        Path log = folder.log(member.name());
        return List.of(log.resolveSibling("log.1"), log);
    }

    @Override
    public void start(String relay, String command, Map<String, String> environment, List<Path> files)
            throws IOException, InterruptedException {
        onEach("reset");
        StringBuilder settings = new StringBuilder("socket\0%s\0command\0%s\0".formatted(socket(), command));
        environment.forEach((name, value) -> settings.append("env:%s\0%s\0".formatted(name, value)));
        if (!facts.userNamespace()) {
            settings.append("user\0%s\0sandbox\0%s\0".formatted(USER, sandbox(files)));
        }
        for (Member member : members()) {
            settings.append("%s\0%s\0".formatted(member.name(), member.client().getAuthority()));
        }
        folder.write(folder.path().resolve("node-settings"), settings.toString());
        folder.write(folder.path().resolve("node-relay.pl"), relay);
        onEach("start");
    }

    private String sandbox(List<Path> files) throws IOException, InterruptedException {
        SandboxView view = new SandboxView();
        for (Path file : files) {
            view.read(file);
        }
        for (Member member : members()) {
            view.reach(folder.disk(member.name()));
        }
        String script = folder.path().resolve("node-sandbox.sh").toString();
        return run(
                members().getFirst(),
                ShellCommand.of("sh", script, folder.path().toString(), USER).with(view.steps()));
    }

    private void onEach(String verb) throws InterruptedException {
        for (Member member : members()) {
            run(member, ShellCommand.of("sh", folder.script(LabService.NODES).toString(), verb, member.name()));
        }
    }

    private String run(Member member, ShellCommand command) throws InterruptedException {
        Shell.Result result = site.shell(member.node()).run(command, LIMIT);
        if (!result.ok()) {
            throw new UserException(LabError.NODES_NOT_PREPARED.with(result.describe()), "muster doctor");
        }
        return result.out().strip();
    }
}
