package muster.engine.workload;

import java.util.List;

/**
 * One way to write a client program.
 *
 * @param name lowercase letters, digits and hyphens, at most 20; stored in histories and reports
 * @param title what it uses, to follow "with": {@code a fencing token}
 * @param wrong true if it makes the mistake
 * @param anomalies the names of those that it must show, in the plural; it may show no other. Empty for a variant with the cure
 * @param code the few lines of SQL or client code in which it differs from the others
 */
public record Variant(String name, String title, boolean wrong, List<String> anomalies, String code) {

    /** The variant of a program that has only one. */
    public static final Variant ONLY = right("main", "the program", "");

    public Variant {
        anomalies = List.copyOf(anomalies);
        code = code.strip();
    }

    /** Creates a variant that makes the mistake, and so must show exactly these anomalies. */
    public static Variant wrong(String name, String title, List<String> anomalies, String code) {
        if (anomalies.isEmpty()) {
            throw new IllegalArgumentException("a wrong variant names an anomaly: " + name);
        }
        return new Variant(name, title, true, anomalies, code);
    }

    /** Creates a variant with the cure. */
    public static Variant right(String name, String title, String code) {
        return new Variant(name, title, false, List.of(), code);
    }

    /** Returns statements of a binding as code, without the braces that mark the run's own tables. */
    public static String sql(String... statements) {
        return String.join("\n", statements).replaceAll("\\{(\\w+)}", "$1");
    }
}
