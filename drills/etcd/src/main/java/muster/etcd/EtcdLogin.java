package muster.etcd;

/**
 * A user of etcd's own authentication.
 *
 * @param user the user's name
 * @param password the password, which is only sent to members
 */
public record EtcdLogin(String user, String password) {

    /** Omits the password. */
    @Override
    public String toString() {
        return "EtcdLogin[user=%s]".formatted(user);
    }
}
