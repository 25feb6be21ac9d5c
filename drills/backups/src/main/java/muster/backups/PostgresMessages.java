package muster.backups;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.command.Suggestion;
import muster.lab.Distribution;

/** Reads the messages of PostgreSQL's programs, and passes on only those that cannot contain a row's value. */
final class PostgresMessages {
    private static final Pattern ERROR =
            Pattern.compile("(?:psql:.*?:(\\d{1,18}): )?(?:ERROR|FATAL|PANIC):  (\\w{5}): (.*)");

    /** These name objects and files. The values of a violated constraint are in the detail, which is never read. */
    private static final Pattern WITHOUT_VALUES =
            Pattern.compile("(23|25|2B|3D|3F|53|57|58)...|42(?!601|602)...|XX00[12]");

    /** The error at which psql stopped. The state is empty if it is psql's own. */
    record SqlError(long line, String state, String text) {}

    private PostgresMessages() {}

    /** Returns the first group of the first match. */
    static Optional<String> find(String pattern, String text) {
        return Pattern.compile(pattern).matcher(text).results().findFirst().map(found -> found.group(1));
    }

    static SqlError error(List<String> messages) {
        String all = String.join("\n", messages);
        for (String message : messages) {
            Matcher error = ERROR.matcher(message);
            if (error.matches()) {
                String state = error.group(2);
                return new SqlError(
                        Long.parseLong(Objects.requireNonNullElse(error.group(1), "0")),
                        state,
                        (WITHOUT_VALUES.matcher(state).matches()
                                        ? error.group(3)
                                        : "%s (SQLSTATE %s)".formatted(describe(state), state))
                                + find("(?m)^CONTEXT:  (COPY [^,]+, line \\d+)", all)
                                        .map(place -> ", in " + place)
                                        .orElse(""));
            }
        }
        return new SqlError(
                find("(?m)^psql:.*?:(\\d{1,18}): error", all)
                        .map(Long::parseLong)
                        .orElse(0L),
                "",
                find("connection to server on socket .* failed: (.*)", all)
                        .or(() -> find("(connection to server was lost)", all))
                        .orElse("psql refuses a backslash command"));
    }

    private static String describe(String state) {
        return switch (state.substring(0, 2)) {
            case "22" -> "invalid data";
            case "42" -> "a syntax error";
            case "P0" -> "an exception in PL/pgSQL";
            default -> "an error";
        };
    }

    /** Throws if the messages blame this machine, and not the backup. */
    static void requireMachineFit(List<String> messages, PostgresPrograms programs) {
        String all = String.join("\n", messages);
        Optional<RestoreProblem> lack = find(
                        "(?:/extension/(?=[\\w-]+\\.control\")|extension \"(?=[\\w-]+\" is not available)|could not access file \"\\$libdir/)([\\w-]+)",
                        all)
                .map(programs::missingExtension)
                .or(() -> find(
                                "(?:invalid (?:LC_\\w+ )?locale name: |could not create locale |initialized with LC_\\w+ )\"([\\w.@ -]+)\"",
                                all)
                        .map(PostgresMessages::missingLocale))
                .or(() -> find("collation \"(?:pg_catalog\\.)?([a-z]{2,3}_[A-Z]{2}[\\w.-]*)\" for encoding", all)
                        .map(PostgresMessages::missingLocale))
                .or(() -> find(
                                "could not open (?:dictionary|affix|stop-word|synonym|thesaurus) file \"(/usr/[^\"]+)\"",
                                all)
                        .map(file -> RestoreProblem.lacks(file, Suggestion.of("copy it from the server"))))
                .or(() -> find("(invalid command \\\\restrict)", all)
                        .map(_ -> RestoreProblem.lacks(
                                "a psql as new as the dump",
                                Distribution.current().install("postgresql-client-" + programs.major()))))
                .or(() -> find("(shared_preload_libraries|must be preloaded|parameter \"cron\\.)", all)
                        .map(_ -> RestoreProblem.lacks(
                                "the preloaded library of an extension", Suggestion.of("name it with --preload"))))
                .or(() -> find("(files are incompatible with server|byte ordering mismatch)", all)
                        .map(_ -> RestoreProblem.lacks(
                                "the processor type or the build that wrote the files",
                                Suggestion.of("verify on a machine like the server"))))
                .or(() -> find(
                                "(out of (?:shared )?memory|Cannot allocate memory|signal 9: Killed|No space left on device|Disk quota exceeded)",
                                all)
                        .map(sign -> RestoreProblem.lacks(
                                "memory or space (%s)".formatted(sign), Suggestion.of("verify on a larger machine"))))
                .or(() -> find("(ERROR:  08001)", all)
                        .map(_ -> RestoreProblem.lacks(
                                "the foreign server that it reads, since the copy has no network",
                                Suggestion.of("leave out what reads foreign tables"))));
        if (lack.isPresent()) {
            throw lack.get();
        }
    }

    private static RestoreProblem missingLocale(String name) {
        String charset = find("\\.((?i)(?!utf)[\\w-]+)", name).orElse("UTF-8");
        return RestoreProblem.lacks(
                "the locale " + name,
                Suggestion.of(
                        "%s && localedef -i %s -f %s %s",
                        Distribution.current().install("locales"), name.replaceFirst("\\.[\\w-]+", ""), charset, name));
    }
}
