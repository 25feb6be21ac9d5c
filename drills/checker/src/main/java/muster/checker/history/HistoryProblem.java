package muster.checker.history;

import org.jspecify.annotations.Nullable;

/** Why a history cannot be checked: a sentence with {@code %s} for each argument, and what to do about it. */
public enum HistoryProblem {
    NO_OPERATIONS("there is no operation of a client", "give the history of a test that ran, such as its history.edn"),
    UNKNOWN_FORMAT(
            "this is no history in a format that Muster knows",
            "give Jepsen's history.edn, history.json or history.txt"),
    SYNTAX("expected %s, but found %s", "correct that line; if the file is in another format, name it with --format"),
    NOT_CLOSED("the %s that starts here never ends", "if the file was cut off, end it after its last whole operation"),
    TOO_DEEP(
            "values are nested more than %s deep", "remove the value; only :process, :type, :f, :key and :value count"),
    TOO_LONG("a string, word or line is longer than %s bytes", "shorten it, or name the right format with --format"),
    TOO_MANY("the history has more than %s operations", "split it by key, and check the parts"),
    STRAY_TEXT("this is no operation: %s", "remove that text, or make it a comment with ; at its start"),
    FIELD_MISSING("the operation has no %s", "give each event a process, type, f and value, even if the value is nil"),
    FIELD_MISNAMED(
            "the operation has no %s, but has %s", "rename the field; Muster reads process, type, f, key and value"),
    KEY_MISSING("the operation has no key, but that in %s has one", "give each operation its key"),
    FIELD_REPEATED("the map has the key %s twice", "remove one; a closing brace may be missing"),
    UNKNOWN_TYPE("the type %s is none of invoke, ok, fail and info", "correct the type"),
    STILL_OPEN(
            "process %s invokes an operation while that of %s has not completed",
            "add the completion (:info if it is unknown), or use another process"),
    NOT_INVOKED(
            "process %s completes an operation that it did not invoke",
            "add the invocation; a history must not be cut off at its start"),
    NOT_SENT("call %s ends here, but no earlier line sends it", "give the whole history.jsonl, as the run wrote it"),
    OTHER_FUNCTION("process %s completes %s, but invoked %s in %s", "correct one of the two lines"),
    OTHER_ARGUMENT("the completion has %s, but its invocation in %s has %s", "correct one of the two lines"),
    ELEMENT_REPEATED(
            "%s gets the element %s again, after %s", "make each element unique, so that a result shows whose it is"),
    VALUE_REPEATED(
            "%s gets the value %s again, which it has from %s",
            "make each value unique on its key, or search for a linearization: --model kv"),
    OPTION_NOT_IN_MODEL("%s does not apply to the model %s", "leave it out, or name another model with --model"),
    UNKNOWN_FUNCTION("no model has the function %s", "see the models and their functions: muster check --help"),
    SET_OR_COUNTER(
            "every read returned nil, so the adds may be those of a set or of a counter",
            "name the model: --model set, or --model counter"),
    FUNCTION_NOT_IN_MODEL("the model %s has no function %s", "see the models and their functions: muster check --help"),
    FUNCTIONS_EXCLUDE(
            "%s cannot be checked in one history with %s", "write each of its operations as a txn of reads and writes"),
    WRONG_VALUE("%s needs %s, but has %s", "correct the value, or name another model with --model"),
    WRONG_INITIAL("the model %s starts with %s, not with %s", "correct --initial, or leave it out");

    private final String sentence;
    private final String remedy;

    HistoryProblem(String sentence, String remedy) {
        this.sentence = sentence;
        this.remedy = remedy;
    }

    /**
     * Creates the error.
     *
     * @param line from 1; 0 if the problem has no place in the file
     */
    public HistoryException at(int line, @Nullable Object... arguments) {
        return new HistoryException(this, line, sentence.formatted(arguments));
    }

    /** What to do about it. */
    public String remedy() {
        return remedy;
    }
}
