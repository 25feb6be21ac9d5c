package muster.pages.share;

/** The kind of thing that a name identifies. */
public enum IdentifierKind {
    /** A machine of the cluster. */
    NODE("node-"),
    /** A server or a pod. The prefix is short, because pictures have little space for names. */
    MEMBER("m-"),
    /** A site. */
    SITE("site-"),
    /** A Kubernetes namespace. */
    NAMESPACE("namespace-"),
    /** The account of a person or a server. */
    USER("user-"),
    /** A host that is not a known node. */
    HOST("host-"),
    /** A directory or a file. */
    PATH("/path-"),
    /** Anything else with a name. */
    NAME("name-");

    private final String prefix;

    IdentifierKind(String prefix) {
        this.prefix = prefix;
    }

    /** Returns the prefix of the pseudonyms; a number follows it. */
    String prefix() {
        return prefix;
    }
}
