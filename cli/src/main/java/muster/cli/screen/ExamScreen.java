package muster.cli.screen;

import java.time.Duration;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import muster.engine.command.Suggestion;
import muster.engine.member.Member;
import muster.sites.registry.SiteEntry;
import muster.study.exam.ExamRecord;
import muster.study.exam.ExamTask;
import muster.study.exam.ExamView;
import muster.study.exam.Grade;

/** Shows the tasks and the result of an exam. */
public final class ExamScreen {

    /** How a person enters the lab during an exam or a practice. */
    static final String LAB_ACCESS = """
            In a second terminal:
              muster status --watch      the roles of all members
              muster lab shell m1        a shell on the node of m1; also m2, m3, p1, p2
              eval "$(muster lab env)"   lets etcdctl and psql here reach the lab
            A node has no systemd. In its shell: sh "$SERVER_SCRIPT" start m1

            """;

    private static final int COLUMN = 6;
    private static final int NAME = 14;
    private static final int SHELL = 38;
    private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm");

    private final Style style;

    /** @param style the style of the text */
    public ExamScreen(Style style) {
        this.style = style;
    }

    /** Returns the tasks, and how to enter the lab. */
    public String labTasks() {
        return tasks() + LAB_ACCESS;
    }

    /** Returns the tasks, the servers of a site, and how to reach them. */
    public String siteTasks(ExamServers servers) {
        String members = servers.etcd().stream().map(Member::name).collect(Collectors.joining(", "));
        String pods = servers.postgres().stream()
                .map(server -> "%s on %s".formatted(server.name(), server.node()))
                .collect(Collectors.joining(", "));
        StringBuilder screen = new StringBuilder(tasks())
                .append(Paragraph.labelled("  etcd", NAME, members + ": part of the process k3s on each node."))
                .append('\n')
                .append(Paragraph.labelled(
                        "",
                        NAME,
                        "systemd starts k3s again 5 s after it ends. Without their leader, the others need up to %d s to elect another one."
                                .formatted(servers.election().toSeconds())))
                .append('\n')
                .append(Paragraph.labelled("  PostgreSQL", NAME, "%s (%s)".formatted(pods, servers.pods())))
                .append("\n\nIn a second terminal:\n");
        addCommands(screen, servers);
        String by = CLOCK.format(servers.recovery().atZone(ZoneId.systemDefault()));
        return screen.append('\n')
                .append(String.join(
                        "\n",
                        Paragraph.wrap(
                                "Afterwards, Muster starts every server that you have stopped. If Muster is killed, the nodes do so at %s. Undo everything else yourself, such as packet filters and changed settings."
                                        .formatted(by),
                                Paragraph.COLUMNS)))
                .append("\n\n")
                .toString();
    }

    private static void addCommands(StringBuilder screen, ExamServers servers) {
        SiteEntry site = servers.site();
        screen.append(Paragraph.command(Suggestion.of("muster status --site %s --watch", site.name())));
        screen.append(shell(site, servers.etcd(), "a shell on the node"))
                .append(shell(site, servers.postgres(), "a shell with psql"));
        String kubeconfig = site.kubeconfig();
        String context = site.context();
        if (kubeconfig != null && context != null) {
            screen.append(Paragraph.command(
                    Suggestion.of("kubectl --kubeconfig %s --context %s get pods -A", kubeconfig, context)));
        }
        Paragraph.wrap(
                        "The result lists the commands that you type in these shells. Muster does not record what you type inside psql, or in ssh and kubectl of your own.",
                        Paragraph.COLUMNS)
                .forEach(line -> screen.append(line).append('\n'));
    }

    /** Formats the command that opens a shell on the first server, and names the others. */
    static String shell(SiteEntry site, List<Member> servers, String what) {
        Suggestion command = Suggestion.of(
                "muster site shell %s %s", site.name(), servers.getFirst().name());
        String others = servers.stream().skip(1).map(Member::name).collect(Collectors.joining(", "));
        return Paragraph.labelled("  " + command.text(), SHELL, others.isEmpty() ? what : what + "; also " + others)
                + "\n";
    }

    private String tasks() {
        StringBuilder screen = new StringBuilder(style.strong("Exam. Muster only observes.") + "\n\n");
        int number = 0;
        for (ExamTask task : ExamTask.values()) {
            number++;
            screen.append("  %d. %s%n".formatted(number, style.strong(task.asks())))
                    .append(Paragraph.labelled("", COLUMN - 1, task.details()))
                    .append('\n');
        }
        return screen.append('\n').toString();
    }

    /** Returns the result, with the lines of its role chart. */
    public String result(ExamRecord exam, List<String> roles) {
        Duration taken = Objects.requireNonNullElse(exam.taken(), Duration.ZERO);
        StringBuilder screen = new StringBuilder("\n")
                .append(style.strong("Exam: %d of %d tasks passed in %s"
                        .formatted(exam.passed(), exam.marks().size(), ExamView.clock(taken))))
                .append("\n\n");
        exam.marks()
                .forEach(grade ->
                        screen.append(grade(grade, grade.task().asks())).append('\n'));
        screen.append('\n');
        roles.forEach(line -> screen.append("  ").append(Paragraph.line(line)).append('\n'));
        return screen.toString();
    }

    /** Returns the grades during the exam, without a final line break. */
    public String soFar(List<Grade> grades) {
        return grades.stream()
                .map(grade -> grade(
                        grade,
                        "%d. %s".formatted(grade.task().number(), grade.task().asks())))
                .collect(Collectors.joining("\n"));
    }

    /** Announces that a task is met, or no longer met, without a final line break. */
    public String change(Grade grade) {
        return grade(
                grade.withoutHint(),
                "Task %d is %smet: %s"
                        .formatted(
                                grade.task().number(),
                                grade.passed() ? "" : "no longer ",
                                grade.task().asks()));
    }

    /** Returns a remark during the exam, without a final line break. */
    public String note(String text) {
        return Paragraph.labelled("  !", 4, text);
    }

    private String grade(Grade grade, String heading) {
        String text = (grade.passed() ? style.good("  ✓ ") : style.bad("  ✗ ")) + heading + "\n"
                + Paragraph.labelled("", COLUMN, grade.why());
        String hint = grade.hint();
        if (hint == null) {
            return text;
        }
        ExamView.Hint parts = ExamView.Hint.of(grade.task(), hint);
        return text + "\n" + Paragraph.labelled("      hint", 2 * COLUMN, parts.text())
                + parts.lines().stream()
                        .map(command -> "\n" + " ".repeat(2 * COLUMN + 2) + Paragraph.line(command))
                        .collect(Collectors.joining());
    }
}
