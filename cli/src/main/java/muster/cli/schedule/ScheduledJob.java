package muster.cli.schedule;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import muster.cli.context.CliContext;
import muster.cli.context.CliError;
import muster.cli.context.TypedArguments;
import muster.engine.command.ForeignText;
import muster.engine.error.UserException;
import muster.engine.json.FormatVersion;
import org.jspecify.annotations.Nullable;

/**
 * A command that runs regularly. Its arguments, variables and URL may be secrets, so they are only in a private file and never in a unit.
 *
 * @param at a calendar event of systemd
 * @param directory where relative paths start
 * @param url where results are posted; null for nowhere
 */
@FormatVersion(1)
public record ScheduledJob(
        String name,
        String at,
        List<String> arguments,
        String directory,
        Map<String, String> variables,
        @Nullable String url) {
    private static final Pattern NEEDED = Pattern.compile(
            "PATH|TMPDIR|TZ|XDG_CONFIG_HOME|KUBECONFIG|(PG|AWS_|BARMAN_|ETCDCTL_|MUSTER_(?!STATE_HOME|NOTIFY_URL|INSIDE_LAB)).*");

    /** Creates a job that runs as if it were typed here: in this directory, and with the variables that Muster and the backup tools read. */
    public static ScheduledJob here(
            CliContext context, String name, String at, List<String> arguments, @Nullable String url) {
        Map<String, String> variables = new TreeMap<>(context.environment());
        variables.keySet().removeIf(NEEDED.asMatchPredicate().negate());
        return new ScheduledJob(
                requireName(name), at, arguments, Path.of("").toAbsolutePath().toString(), variables, url);
    }

    static String requireName(String name) {
        if (!name.matches("[A-Za-z0-9][\\w-]{0,63}")) {
            throw UserException.usage(CliError.INVALID_SCHEDULE_NAME.with(name), "choose a name such as weekly");
        }
        return name;
    }

    /** True if it injects faults. */
    public boolean drill() {
        return arguments.getFirst().equals("run");
    }

    /** Returns the command on one line, without passwords. */
    public String command() {
        return ForeignText.line(new TypedArguments(arguments).suggestion().text());
    }
}
