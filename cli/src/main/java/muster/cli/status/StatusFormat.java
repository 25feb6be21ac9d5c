package muster.cli.status;

/** The output formats of {@code muster status}. */
public enum StatusFormat {
    text,
    /** Text with the members' ids and addresses. */
    wide,
    json;

    boolean wide() {
        return this == wide;
    }
}
