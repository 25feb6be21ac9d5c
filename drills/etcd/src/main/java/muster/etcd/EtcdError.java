package muster.etcd;

import muster.engine.error.ErrorTemplate;

/** The errors of the connection to etcd. Where no code is given, it follows from the name. */
public enum EtcdError implements ErrorTemplate {
    LOGIN_REJECTED("{member} rejects the user {user} or its password"),
    CERTIFICATE_EXPIRED("{file} has expired at {time} ({subject})"),
    CERTIFICATE_NOT_YET_VALID("{file} is not valid before {time} ({subject})"),
    PEM_INVALID("certificate-unreadable", "{file} {reason}"),
    NO_PEM_CERTIFICATE("certificate-unreadable", "{file} contains no PEM certificate"),
    CERTIFICATE_IS_FOLDER("certificate-unreadable", "{file} is a folder"),
    CLUSTER_UNHEALTHY("{reason}; a drill needs a healthy cluster"),
    FILE_UNREADABLE("{file} cannot be read: {reason}"),
    PERMISSION_DENIED("file-unreadable", "{file} may not be read by this user"),
    KEY_DOES_NOT_MATCH("{file} is not the key of {certificate}"),
    KEY_OF_ANOTHER_ALGORITHM(
            "key-does-not-match",
            "{file} is not a key for {certificate}: one is {keyAlgorithm}, the other {certificateAlgorithm}"),
    KEY_UNREADABLE("{folder}/client.key {reason}"),
    MEMBER_MISSING("etcd has {count} members, but only {known} of their servers are known: {missing} is missing"),
    MEMBER_UNREACHABLE("no member {task}: {errors}"),
    NO_SUCH_FILE("{file} does not exist"),
    RUN_DATA_EXISTS("etcd already holds {count} keys under {prefix}");

    private final String code;
    private final String text;

    EtcdError(String text) {
        this.code = ErrorTemplate.codeOf(name());
        this.text = text;
    }

    EtcdError(String code, String text) {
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
