package muster.lab;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import muster.engine.cluster.Shell;
import muster.engine.command.ShellCommand;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.engine.evidence.TypedCommand;
import muster.engine.json.Json;

/** A running lab. */
public final class Lab {

    private static final Duration START_LIMIT = Duration.ofSeconds(60);

    private final LabFolder folder;
    private final LabFacts facts;

    Lab(LabFolder folder, LabFacts facts) {
        this.folder = folder;
        this.facts = facts;
    }

    /**
     * The result of {@link #up}.
     *
     * @param lab the running lab
     * @param already true if it was already running with the same specification
     */
    public record Started(Lab lab, boolean already) {}

    /**
     * Starts a lab and waits until every member is healthy, unless a lab with that specification is already
     * running. If anything fails, nothing remains.
     *
     * @param path the lab's folder; the files of an earlier lab in it are deleted
     * @param ephemeral true for an ephemeral lab, which ends with the run that started it; a permanent lab does not
     *     become ephemeral
     * @param progress receives a short description of each step
     * @throws UserException if a lab with another specification is running, if a required program is missing, or if
     *     the lab does not become healthy
     * @throws InterruptedException if this thread is interrupted; nothing remains
     */
    public static Started up(Path path, LabSpec spec, boolean ephemeral, Consumer<String> progress)
            throws InterruptedException {
        LabFolder folder = new LabFolder(path);
        try (var _ = LabLock.take(folder, progress)) {
            Optional<Lab> running = find(path);
            if (running.isEmpty()) {
                return new Started(new LabStarter(folder, spec, progress).startLab(ephemeral), false);
            }
            Lab lab = running.get();
            if (!lab.facts.spec().serves(spec)) {
                throw new UserException(
                        LabError.LAB_HAS_ANOTHER_SHAPE.with(lab.facts.spec().describe(), spec.describe()),
                        Suggestion.of("muster lab down && %s", spec.command()));
            }
            return new Started(lab.facts.ephemeral() && !ephemeral ? lab.makePersistent() : lab, true);
        }
    }

    /**
     * Returns the running lab of a folder. A lab counts as running while its first process runs, even if its
     * members have ended.
     */
    public static Optional<Lab> find(Path path) {
        LabFolder folder = new LabFolder(path);
        if (!Files.exists(folder.facts())) {
            return Optional.empty();
        }
        LabFacts facts = read(folder.facts());
        return facts.first().alive() ? Optional.of(new Lab(folder, facts)) : Optional.empty();
    }

    /**
     * Returns the running lab of a folder.
     *
     * @throws UserException if there is none; suggests the command that starts one
     */
    public static Lab require(Path path) {
        return find(path).orElseThrow(() -> new UserException(LabError.NO_LAB.with(), "muster lab up"));
    }

    /**
     * Stops the lab and deletes its folder.
     *
     * @return false if no lab was running
     */
    public static boolean down(Path path, Consumer<String> progress) throws InterruptedException {
        LabFolder folder = new LabFolder(path);
        try (var _ = LabLock.take(folder, progress)) {
            Optional<Lab> lab = find(path);
            if (lab.isPresent()) {
                lab.get().facts.first().end();
            }
            folder.delete();
            return lab.isPresent();
        }
    }

    /**
     * Returns the error for a command that needs a store which this lab does not have. It suggests the command that
     * starts a lab with that store.
     */
    public UserException without(String store) {
        return LabService.of(store)
                .map(this::without)
                .orElseGet(() -> new UserException(LabError.DRILL_NEEDS_K3S.with(store), "give --site NAME"));
    }

    /** Returns the same error for a service. */
    public UserException without(LabService service) {
        LabSpec needed = service == LabService.POSTGRES ? facts.spec().withPostgres() : LabSpec.of(service);
        return new UserException(
                LabError.LAB_WITHOUT_STORE.with(facts.spec().describe(), service.title()),
                Suggestion.of("muster lab down && %s", needed.command()));
    }

    /** Returns the description of this lab. */
    public LabFacts facts() {
        return facts;
    }

    /** Returns the files of this lab. */
    public LabFolder folder() {
        return folder;
    }

    /** Returns the endpoints for etcdctl: the members' sockets, separated by commas; empty without etcd. */
    public String endpoints() {
        return HostTools.endpoints(folder, facts);
    }

    /**
     * Returns the environment variables with which etcdctl, psql and other tools on this machine connect to the
     * lab.
     */
    public ToolEnvironment tools() {
        return HostTools.environment(folder, facts);
    }

    /**
     * Returns the status of the lab. Reads only the process table and files, so that it works even if no member
     * runs.
     */
    public LabStatus status() {
        return new LabStatus(
                facts.spec().describe(),
                facts.etcdVersion(),
                facts.postgresVersion(),
                facts.since(),
                facts.ephemeral(),
                endpoints(),
                facts.members().stream()
                        .filter(LabFacts.LabMember::postgres)
                        .map(member -> "postgresql://muster@%s/muster".formatted(HostTools.address(folder, member)))
                        .toList(),
                facts.members().stream().map(this::state).toList());
    }

    /**
     * Starts the members that have ended, and resumes suspended etcd members. A PostgreSQL server comes back as a
     * standby if another server is the primary by then, and keeps a copy of data that it must rewind.
     *
     * @return what was done, one line for each such member; empty if all members run
     * @throws UserException if a member does not start
     * @throws InterruptedException if this thread is interrupted
     */
    public List<String> startStopped() throws InterruptedException {
        List<String> done = new ArrayList<>();
        LabHealth health = new LabHealth(folder, facts.first());
        for (LabFacts.LabMember member : facts.members()) {
            if (member.postgres() ? state(member).running() : health.healthy(member)) {
                continue;
            }
            boolean ran = state(member).running();
            String said = start(member, member.postgres() ? "rejoin" : "resume");
            done.add(ran ? member.name() + ": ran without serving; continued it in case it was suspended" : said);
        }
        return done;
    }

    /**
     * Returns the members that do not serve: an etcd member without a leader, or a PostgreSQL server that neither is
     * the only primary nor streams from it.
     *
     * @throws InterruptedException if this thread is interrupted
     */
    public List<String> unhealthy() throws InterruptedException {
        LabHealth health = new LabHealth(folder, facts.first());
        List<String> unhealthy = new ArrayList<>();
        for (LabFacts.LabMember member : facts.members()) {
            if (!health.healthy(member)) {
                unhealthy.add(member.name());
            }
        }
        return unhealthy;
    }

    /**
     * Starts or resumes every member, whatever state it is in. Of two PostgreSQL primaries, the one that was promoted
     * last stays; a copy of the other's data is kept.
     *
     * @throws UserException if a member does not start
     * @throws InterruptedException if this thread is interrupted
     */
    public void recover() throws InterruptedException {
        for (LabFacts.LabMember member : facts.members()) {
            start(member, "resume");
        }
    }

    private String start(LabFacts.LabMember member, String verb) throws InterruptedException {
        String script = folder.script(member.service()).toString();
        Shell.Result result = new LabShell(facts.first(), member.node(), member.holderPid())
                .run(ShellCommand.of("sh", script, verb, member.name()), START_LIMIT);
        if (!result.ok()) {
            throw new UserException(
                    LabError.SERVER_NOT_STARTED.with(member.name(), result.errorText()),
                    Suggestion.of("muster lab logs %s", member.name()));
        }
        return result.describe();
    }

    /**
     * Sends a signal to the process of a member and to its children.
     *
     * @throws UserException if there is no such member, or it does not run
     */
    public void signal(String member, ProcessSignal signal) {
        List<Long> pids = ProcessTable.withArgument(
                folder.argument(member(member).name()), facts.first().pid());
        if (pids.isEmpty()) {
            throw new UserException(LabError.SERVER_NOT_RUNNING.with(member), "muster lab up");
        }
        for (long pid : pids) {
            List<Long> children = ProcessHandle.of(pid).stream()
                    .flatMap(ProcessHandle::descendants)
                    .map(ProcessHandle::pid)
                    .toList();
            signal.send(pid);
            children.forEach(signal::send);
        }
    }

    /**
     * Returns the log file of an etcd member or a PostgreSQL server.
     *
     * @throws UserException if there is no such member
     */
    public Path log(String member) {
        return folder.log(member(member).name());
    }

    /**
     * Returns the command that opens an interactive shell on a member's node. In this shell, etcdctl or psql
     * connects to that member.
     *
     * @throws UserException if there is no such member
     */
    public List<String> interactiveShell(String member) {
        List<String> command = enterWithTools(member);
        command.addAll(history(member(member)).variables());
        command.addAll(MemberTools.interactive(folder, member(member)));
        command.add("PS1=%s# ".formatted(member));
        command.addAll(
                Files.isExecutable(Path.of("/bin/bash")) ? List.of("bash", "--norc", "-i") : List.of("sh", "-i"));
        return Collections.unmodifiableList(command);
    }

    /** Returns the commands that were typed in interactive shells of this lab since a time, in their order. */
    public List<TypedCommand> typedSince(Instant start) {
        return facts.members().stream()
                .flatMap(member -> history(member).since(start).stream())
                .sorted(Comparator.comparing(TypedCommand::at))
                .toList();
    }

    private ShellHistory history(LabFacts.LabMember member) {
        return new ShellHistory(folder.member(member.name()).resolve("shell-history"), member.name());
    }

    /**
     * Returns the command that runs another one on a member's node, with the standard streams of the caller.
     *
     * @throws UserException if there is no such member
     */
    public List<String> enter(String member, ShellCommand command) {
        LabFacts.LabMember found = member(member);
        List<String> words = new LabShell(facts.first(), found.node(), found.holderPid()).enterCommand();
        words.addAll(List.of("sh", "-c", command.text()));
        return words;
    }

    /**
     * Returns the command that runs another one on a member's node, with the variables of the interactive shell.
     *
     * @throws UserException if there is no such member
     */
    public List<String> shell(String member, ShellCommand command) {
        List<String> words = enterWithTools(member);
        words.addAll(List.of("sh", "-c", command.text()));
        return words;
    }

    private List<String> enterWithTools(String member) {
        LabFacts.LabMember found = member(member);
        List<String> words = new LabShell(facts.first(), found.node(), found.holderPid()).enterCommand();
        words.add("env");
        words.addAll(MemberTools.variables(folder, found));
        words.add("SERVER_SCRIPT=" + folder.script(found.service()));
        return words;
    }

    private Lab makePersistent() {
        LabFacts staying = facts.asPersistent();
        folder.write(folder.facts(), Json.writeIndented(staying));
        return new Lab(folder, staying);
    }

    private LabFacts.LabMember member(String name) {
        return facts.members().stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow(() -> UserException.usage(
                        LabError.UNKNOWN_MEMBER.with(
                                name, String.join(", ", facts.spec().names())),
                        "muster lab status"));
    }

    private LabStatus.MemberState state(LabFacts.LabMember member) {
        List<Long> pids = ProcessTable.withArgument(
                folder.argument(member.name()), facts.first().pid());
        if (pids.isEmpty() && member.service() == LabService.NODES) {
            // Between two drills, the machine is all that runs.
            pids = List.of(member.holderPid());
        }
        boolean running = !pids.isEmpty();
        return new LabStatus.MemberState(
                member.name(),
                LabAddresses.client(member.name()).toString(),
                HostTools.address(folder, member),
                running,
                running ? pids.getFirst() : null,
                running ? null : lastLine(folder.log(member.name())));
    }

    /** Returns the last line of a log that is not blank; empty if there is none. */
    public static String lastLine(Path file) {
        try {
            List<String> lines = new ArrayList<>(Files.readAllLines(file, StandardCharsets.ISO_8859_1));
            lines.removeIf(String::isBlank);
            return lines.isEmpty() ? "" : lines.getLast();
        } catch (IOException e) {
            return "(its log %s cannot be read)".formatted(file);
        }
    }

    private static LabFacts read(Path file) {
        try {
            return LabFacts.parse(Files.readString(file));
        } catch (IOException | IllegalArgumentException e) {
            throw new UserException(
                    LabError.DESCRIPTION_UNREADABLE.with(file, e),
                    Suggestion.of("if no lab is up, delete it: rm %s", file),
                    e);
        }
    }
}
