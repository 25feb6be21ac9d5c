package muster.cli.check;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.stream.Stream;
import muster.checker.verdict.HistoryVerdict;
import muster.checker.verdict.VerdictKind;
import muster.engine.error.Exit;

/**
 * The result of {@code muster check}.
 *
 * @param verdict the worst of all files: invalid, broken, undecided or holds
 * @param files those that were checked, in the order of the command line
 * @param errors those that could not be checked
 */
public record CheckReport(
        String schema, String verdict, int exit, List<CheckedFile> files, List<UncheckedFile> errors) {
    /** The name and version of this record's format. */
    public static final String SCHEMA = "muster.check/1";

    /** A file with its verdict. */
    public record CheckedFile(String file, @JsonUnwrapped HistoryVerdict result) {}

    /** A file with the fields of an error. */
    public record UncheckedFile(String file, String error, String code, String next, int exit) {}

    /** Sums up the files. */
    public static CheckReport of(List<CheckedFile> files, List<UncheckedFile> errors) {
        if (errors.stream().anyMatch(error -> error.exit() == Exit.USAGE)) {
            return new CheckReport(SCHEMA, "invalid", Exit.USAGE, files, errors);
        }
        VerdictKind worst = VerdictKind.worst(Stream.concat(
                        files.stream().map(file -> file.result().verdict()),
                        errors.stream().map(error -> VerdictKind.UNDECIDED))
                .toList());
        return new CheckReport(SCHEMA, worst.toString(), worst.exit(), files, errors);
    }

    /** The number of files with a verdict. */
    public static long count(List<CheckedFile> files, VerdictKind verdict) {
        return files.stream().filter(file -> file.result().verdict() == verdict).count();
    }
}
