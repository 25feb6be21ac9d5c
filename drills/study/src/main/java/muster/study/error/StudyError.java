package muster.study.error;

import muster.engine.error.ErrorTemplate;

/** The errors of exams, practice, the comparison and the log. Where no code is given, it follows from the name. */
public enum StudyError implements ErrorTemplate {
    TICKS_UNREADABLE("{file} cannot be read: {reason}"),
    COMMAND_FAILED("{member}: {reason}"),
    EXAM_EXCEEDS_TOLERANCE("{site} cannot lose an etcd member without an outage, because it has only {count}"),
    EXAM_NEEDS_STANDBY("no-standby", "{site} has one PostgreSQL server; a split brain needs a second one"),
    FAULT_FAILED("{server}: {reason}"),
    FOREIGN_FILE("{file} no longer has a generated section; it was not changed"),
    NO_INCIDENT_POSSIBLE("no incident of level {level} can happen on {site}: {reason}"),
    NO_STANDBY("PostgreSQL has no standby"),
    NO_TARGET("no server of {store} has the role {role}"),
    PACKET_FILTER_FAILED("{member}: nft failed: {reason}"),
    PAGE_COMMAND_FAILS("{node}: a command of the page fails before any fault: {command}: {reason}"),
    PAGE_NEEDS_VALUES("a command of the page has a placeholder that you must replace: {command}"),
    PRACTICE_EXCEEDS_TOLERANCE("{site} cannot lose an etcd member without an outage, because it has only {count}"),
    PROGRAM_NOT_STARTED("{member}: nft cannot be run: {reason}"),
    SERVERS_NOT_RECOVERED("cluster-unhealthy", "the servers have not recovered: {reason}"),

    SOLUTION_COMMAND_FAILED("command-failed", "{member}: {command}: {reason}"),
    UNHEALTHY_BEFORE_EXAM("cluster-unhealthy", "{reason}; the exam needs healthy clusters");

    private final String code;
    private final String text;

    StudyError(String text) {
        this.code = ErrorTemplate.codeOf(name());
        this.text = text;
    }

    StudyError(String code, String text) {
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
