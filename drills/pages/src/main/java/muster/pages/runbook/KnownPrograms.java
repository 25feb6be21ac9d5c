package muster.pages.runbook;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The programs that the pages use, and the subcommands of those that have some. It finds mistyped commands. */
final class KnownPrograms {

    private static final Set<String> PROGRAMS = words("""
            apt awk cat cp curl cut date df du export grep head ip journalctl ls lsof mkdir mv nft openssl patronictl pg_basebackup pg_controldata
            pg_ctl pg_ctlcluster pg_dump pg_isready pg_lsclusters pg_rewind pg_waldump ping ps psql rm sed sh sleep sort ss ssh tail tcpdump
            timedatectl timeout uniq uptime wc bash cd chmod cksum echo env eval exit find getent gzip hostname kill nsenter paste pg_dumpall pgrep printf
            chown return set shift sync tar test touch tr trap umask unset . : [""");

    /** The words of the shell after which a command follows. */
    private static final Set<String> KEYWORDS = words("! ( { do elif else if then until while");

    /** The words of the shell that begin no command. */
    private static final Set<String> NO_COMMAND = words(") } done fi for");

    private static final Pattern FUNCTION = Pattern.compile("(?m)^(\\w+)\\(\\) \\{");

    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\((?:[^()]|\\([^()]*\\))*\\)|\\$\\{[^{}]*}");

    private static final Pattern HERE_DOCUMENT = Pattern.compile("<<'?(\\w+)'?$");

    private static final Map<String, Set<String>> SUBCOMMANDS = Map.of(
            "etcdctl",
            words("""
                    alarm check compaction defrag del endpoint get lease member move-leader put snapshot version watch"""),
            "kubectl",
            words("""
                    annotate apply cnpg config cordon create delete describe drain edit exec get label logs patch rollout run scale top taint uncordon
                    version wait"""),
            "systemctl",
            words("""
                    cat daemon-reload disable enable is-active is-enabled kill reload restart show start status stop"""),
            "k3s",
            words("certificate check-config crictl ctr etcd-snapshot kubectl secrets-encrypt server token"));

    private static final Map<String, Set<String>> ENDPOINT_VERBS = Map.of(
            "endpoint", Set.of("health", "status", "hashkv"),
            "member", Set.of("add", "list", "promote", "remove", "update"),
            "alarm", Set.of("disarm", "list"),
            "snapshot", Set.of("save", "restore", "status"));

    /** Options that are followed by their value. */
    private static final Set<String> VALUED =
            words("-n --namespace --server --context --kubeconfig -c --request-timeout --tls-server-name");

    private static final Pattern QUOTED = Pattern.compile("(?s)'[^']*'|\"(?:\\\\.|[^\"\\\\])*\"");

    private static final Pattern SEPARATOR = Pattern.compile("\\|\\||&&|[|;\\n]");

    private final Set<String> functions;

    /** @param page the page, whose own functions are known too */
    KnownPrograms(String page) {
        functions = FUNCTION.matcher(page).results().map(name -> name.group(1)).collect(Collectors.toSet());
    }

    /** Returns the first unknown program or subcommand of each command of a block, by its line from 0. */
    Map<Integer, String> unknownIn(String block) {
        Map<Integer, String> unknown = new TreeMap<>();
        List<String> lines = block.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            int first = i;
            StringBuilder command = new StringBuilder(lines.get(i));
            while (i + 1 < lines.size()
                    && (lines.get(i).endsWith("\\") || plain(command).contains("$("))) {
                command.append(' ').append(lines.get(++i));
            }
            unknownInCommand(plain(command)).ifPresent(name -> unknown.put(first, name));
            Matcher document = HERE_DOCUMENT.matcher(command);
            if (document.find()) {
                i += Math.max(0, lines.subList(i, lines.size()).indexOf(document.group(1)));
            }
        }
        return unknown;
    }

    /** Makes one word of each quoted text and substitution, so that its spaces and separators do not count. */
    private static String plain(CharSequence command) {
        String text = FUNCTION.matcher(command).replaceAll("{").replace("\\ ", " ");
        text = text.replaceAll("^\\s*#.*|  # .*", "");
        for (int depth = 0; depth < 3; depth++) {
            text = SUBSTITUTION.matcher(text).replaceAll("QUOTED");
        }
        return QUOTED.matcher(text).replaceAll("QUOTED").replaceAll("(^|\\s)#.*", "");
    }

    private Optional<String> unknownInCommand(String plain) {
        return SEPARATOR
                .splitAsStream(plain)
                .map(command -> List.of(command.strip().split("\\s+")))
                .map(KnownPrograms::withoutPrefix)
                .filter(command -> !command.isEmpty() && !command.getFirst().isEmpty())
                .flatMap(command -> unknown(command).stream())
                .findFirst();
    }

    private Optional<String> unknown(List<String> command) {
        String program = command.getFirst().replaceAll(".*/", "");
        Set<String> verbs = SUBCOMMANDS.get(program);
        if (verbs == null) {
            boolean known = PROGRAMS.contains(program)
                    || functions.contains(program)
                    || NO_COMMAND.contains(program)
                    || program.equals("QUOTED")
                    || program.startsWith("$");
            return known ? Optional.empty() : Optional.of(program);
        }
        List<String> words = new ArrayList<>();
        for (int i = 1; i < command.size(); i++) {
            if (!command.get(i).startsWith("-") && !VALUED.contains(command.get(i - 1))) {
                words.add(command.get(i));
            }
        }
        if (words.isEmpty() || !verbs.contains(words.getFirst())) {
            return Optional.of(String.join(" ", program, words.isEmpty() ? "" : words.getFirst())
                    .strip());
        }
        Set<String> second = program.equals("etcdctl") ? ENDPOINT_VERBS.get(words.getFirst()) : null;
        return second != null && (words.size() < 2 || !second.contains(words.get(1)))
                ? Optional.of("etcdctl %s %s"
                        .formatted(words.getFirst(), words.size() < 2 ? "" : words.get(1))
                        .strip())
                : Optional.empty();
    }

    /** Removes keywords, variables and {@code runuser -u USER --} from the start of a command. */
    private static List<String> withoutPrefix(List<String> command) {
        List<String> rest = command;
        while (!rest.isEmpty()
                && (KEYWORDS.contains(rest.getFirst()) || rest.getFirst().matches("\\w+=.*"))) {
            rest = rest.subList(1, rest.size());
        }
        boolean other = rest.size() > 4
                && rest.getFirst().equals("runuser")
                && rest.get(3).equals("--");
        return other ? rest.subList(4, rest.size()) : rest;
    }

    private static Set<String> words(String text) {
        return Set.copyOf(Arrays.asList(text.strip().split("\\s+")));
    }
}
