package muster.catalog.error;

import muster.engine.error.ErrorTemplate;

/** The errors of loading drills. Where no code is given, it follows from the name. */
public enum CatalogError implements ErrorTemplate {
    DRILL_EXISTS("a drill is called {name} already: {file}"),
    DRILLS_UNREADABLE("{path}: the folder of drills cannot be read"),
    FILE_TOO_LARGE("{file}: the file is larger than the {limit} bytes that a drill may have"),
    FILE_UNREADABLE("{file}: the file cannot be read: {reason}"),
    FIELD_NOT_REPLACED("the workload of {drill} has no field {field} that could be \"{value}\""),
    HOLD_NOT_REPLACED("{file} has no fault whose time can be replaced"),
    TWO_DRILL_FILES("{file} and {other} are both the drill {name}"),
    INVALID_DRILL("{problems}"),
    INVALID_DRILL_FILE_NAME(
            "invalid-file-name",
            "{file}: invalid file name; use lowercase letters, digits and hyphens, and end it with {ending}"),
    INVALID_DRILL_NAME("\"{name}\" is no name for a drill; use lowercase letters, digits and hyphens"),
    INVALID_PATH("invalid-file-name", "invalid file name: {reason}"),
    NO_SUCH_FILE("{file}: there is no such file"),
    NO_FILE_IN_FOLDER("no-such-file", "{file}: there is no such file{suggestion}"),
    NOT_A_FILE("{file}: this is not a file"),
    SECRET_NOT_HIDDEN("{file}: a probe has a secret that cannot be kept out of the report"),
    RATE_NOT_REPLACED("cannot replace the rate in {file}"),
    UNKNOWN_DRILL("no drill is called {name}{suggestion}");

    private final String code;
    private final String text;

    CatalogError(String text) {
        this.code = ErrorTemplate.codeOf(name());
        this.text = text;
    }

    CatalogError(String code, String text) {
        this.code = code;
        this.text = text;
    }

    @Override
    public String code() {
        return code;
    }

    @Override
    public String text() {
        return text;
    }
}
