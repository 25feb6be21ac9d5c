package muster.cli.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.cli.context.InteractiveProgram;
import muster.cli.context.Terminal;
import muster.cli.flags.K3sFlags;
import muster.cli.flags.LabFlags;
import muster.cli.flags.OutputFlags;
import muster.cli.run.LabUpProgress;
import muster.cli.screen.K3sLabScreen;
import muster.cli.screen.LabScreen;
import muster.engine.error.Exit;
import muster.engine.error.UserException;
import muster.engine.fault.Ledger;
import muster.engine.run.StateLock;
import muster.lab.Distribution;
import muster.lab.Lab;
import muster.lab.LabService;
import muster.lab.LabSpec;
import muster.lab.LabStatus;
import muster.lab.ToolEnvironment;
import muster.lab.k3s.K3sLab;
import muster.lab.k3s.K3sLabSpec;
import muster.lab.k3s.K3sStatus;
import muster.sites.SiteContext;
import muster.sites.lab.EphemeralLab;
import muster.sites.lab.LabRemoval;
import muster.study.site.LabExercise;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code muster lab}. */
@Command(
        name = "lab",
        description = "Manage a local test cluster of real servers.",
        subcommands = {
            LabCommand.Up.class,
            LabCommand.Status.class,
            LabCommand.Env.class,
            LabCommand.Logs.class,
            LabCommand.OpenShell.class,
            LabCommand.Down.class
        },
        footer = {
            "",
            "Each etcd or PostgreSQL server runs in its own network namespace; no root",
            "needed. A K3s cluster needs root.",
            "",
            "  muster lab up --timers k3s",
            "  muster lab up --postgres 2",
            "  muster lab up --k3s 3 --k3s-program ~/k3s",
            "  muster lab status",
            "  eval \"$(muster lab env)\"; etcdctl endpoint status",
            "  muster lab down"
        })
public final class LabCommand extends MusterCommand {

    @Mixin
    private OutputFlags format = new OutputFlags();

    @Override
    public Integer call() {
        return status(context(), format);
    }

    /** Says how to install a program for which the lab is prepared, if this machine lacks it. */
    private static void suggestTool(CliContext context, String program, String debianPackage) {
        if (!context.sites().installed(program)) {
            context.terminal()
                    .err()
                    .println("%s is not installed: %s"
                            .formatted(program, Distribution.current().install(debianPackage)));
        }
    }

    /** {@code muster lab up}. */
    @Command(name = "up", description = "Start the lab.")
    public static final class Up extends MusterCommand {

        @Mixin
        private LabFlags flags = new LabFlags();

        @Mixin
        private K3sFlags k3s = new K3sFlags();

        @Mixin
        private OutputFlags format = new OutputFlags();

        @Override
        public Integer call() throws InterruptedException {
            if (k3s.given()) {
                flags.refuseWith("--k3s", context().typed());
            }
            Optional<K3sLabSpec> spec = k3s.spec();
            if (spec.isPresent()) {
                if (new LabUpProgress(context()).upK3s(spec.get()).already()) {
                    notice("The lab is already up.");
                }
                return status(context(), format);
            }
            LabSpec labSpec = sites().lab()
                    .map(running -> flags.spec(running.facts().spec()))
                    .orElseGet(flags::spec);
            Lab.Started started = new LabUpProgress(context()).up(labSpec);
            if (started.already()) {
                notice("The lab is already up.");
                startStopped(started.lab());
            }
            return status(context(), format);
        }

        /** Starts members that ended by themselves. Leaves those alone into which a drill has injected a fault. */
        private void startStopped(Lab lab) throws InterruptedException {
            if (LabExercise.goesOn(state())) {
                notice("In an exam or a practice, the repair is yours. Next: muster lab shell MEMBER");
                return;
            }
            if (StateLock.heldBy(state()).isPresent()) {
                return;
            }
            if (!Ledger.openIn(state().ledger()).isEmpty()) {
                throw UserException.unrecovered(CliError.OPEN_FAULTS.with(), "muster heal", null);
            }
            for (String line : lab.startStopped()) {
                notice(line);
            }
        }
    }

    /** {@code muster lab status}. */
    @Command(name = "status", description = "Show the processes and versions of the lab.")
    public static final class Status extends MusterCommand {

        @Mixin
        private OutputFlags format = new OutputFlags();

        @Override
        public Integer call() {
            return status(context(), format);
        }
    }

    /** {@code muster lab env}. */
    @Command(
            name = "env",
            description = "Print environment variables for etcdctl, psql and kubectl.",
            footer = {
                "",
                "PGPORT is the port of p1, PGPORT_p2 the port of p2. A K3s lab sets KUBECONFIG.",
                "",
                "  eval \"$(muster lab env)\"",
                "  etcdctl endpoint status -w table",
                "  psql -p \"$PGPORT_p2\""
            })
    public static final class Env extends MusterCommand {

        @Mixin
        private OutputFlags format = new OutputFlags();

        @Override
        public Integer call() {
            ToolEnvironment tools = sites().k3sLab()
                    .map(K3sLab::tools)
                    .orElseGet(() -> Lab.require(state().lab()).tools());
            format.print(terminal(), tools.variables(), _ -> tools.exports());
            if (tools.variables().containsKey("ETCDCTL_ENDPOINTS")) {
                suggestTool(context(), "etcdctl", "etcd-client");
            }
            if (tools.variables().containsKey("PGHOST")) {
                suggestTool(context(), "psql", "postgresql-client");
            }
            return Exit.OK;
        }
    }

    /** {@code muster lab logs MEMBER}. */
    @Command(name = "logs", description = "Print the log of a member.")
    public static final class Logs extends MusterCommand {

        @Parameters(paramLabel = "MEMBER", description = "Member, such as m1, p1 or n1 (see: muster lab status).")
        private String member = "";

        @Option(
                names = {"-n", "--lines"},
                paramLabel = "N",
                description = "Number of lines from the end (default: 50).")
        private int lines = 50;

        @Override
        public Integer call() throws IOException, InterruptedException {
            Optional<K3sLab> k3s = sites().k3sLab();
            if (k3s.isPresent()) {
                List<String> command = k3s.get().enterCommand(member);
                command.add("journalctl --no-pager --unit=k3s --lines=" + Math.max(0, lines));
                return InteractiveProgram.run(command);
            }
            Path log = Lab.require(state().lab()).log(member);
            // Unlike readAllLines, this accepts bytes that are not UTF-8.
            List<String> all = new String(Files.readAllBytes(log), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            all.subList(Math.max(0, all.size() - Math.max(0, lines)), all.size())
                    .forEach(stdout()::println);
            notice("The whole log: " + context().shorten(log));
            return Exit.OK;
        }
    }

    /** {@code muster lab shell MEMBER}. */
    @Command(name = "shell", description = "Open a shell on a member's node, with etcdctl or psql configured.")
    public static final class OpenShell extends MusterCommand {

        @Parameters(paramLabel = "MEMBER", description = "Member, such as m1, p1 or n1 (see: muster lab status).")
        private String member = "";

        @Override
        public Integer call() throws InterruptedException {
            Optional<K3sLab> k3s = sites().k3sLab();
            if (k3s.isPresent()) {
                context().launcher().restoreUmask();
                return InteractiveProgram.run(k3s.get().enterCommand(member));
            }
            List<String> shell = Lab.require(state().lab()).interactiveShell(member);
            switch (LabService.ofMember(member)) {
                case ETCD -> suggestTool(context(), "etcdctl", "etcd-client");
                case POSTGRES -> suggestTool(context(), "psql", "postgresql-client");
                case NODES -> {}
            }
            context().launcher().restoreUmask();
            return InteractiveProgram.run(shell);
        }
    }

    /** {@code muster lab down}. */
    @Command(name = "down", description = "Stop the lab and delete its data.")
    public static final class Down extends MusterCommand {

        @Option(
                names = "--unless-used",
                hidden = true,
                description = "Stop the lab only if a run started it and no command uses it.")
        private boolean unlessUsed;

        @Override
        public Integer call() throws InterruptedException {
            if (unlessUsed) {
                new EphemeralLab(sites(), context().command(), this::notice, false).close();
                return Exit.OK;
            }
            boolean was = new LabRemoval(sites(), this::notice).end(context().command());
            notice(was ? "The lab is down." : "No lab was up.");
            return Exit.OK;
        }
    }

    private static int status(CliContext context, OutputFlags format) {
        Optional<K3sLab> k3s = context.sites().k3sLab();
        if (k3s.isPresent()) {
            K3sStatus status = k3s.get().status();
            Terminal terminal = context.terminal();
            format.print(terminal, status, style -> new K3sLabScreen(style).show(status, SiteContext.K3S_LAB));
            return status.complete() ? Exit.OK : 1;
        }
        LabStatus status = Lab.require(context.state().lab()).status();
        Terminal terminal = context.terminal();
        format.print(terminal, status, style -> new LabScreen(style).show(status));
        return status.complete() ? Exit.OK : 1;
    }
}
