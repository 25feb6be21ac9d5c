package muster.engine.error;

/** A cluster does not behave as a working cluster does, and an operator should inspect it. */
public final class ClusterException extends CodedException {

    private static final long serialVersionUID = 1L;

    /**
     * @param message what the cluster failed to do, with the member's name
     * @param cause the underlying error
     */
    public ClusterException(ErrorMessage message, Throwable cause) {
        super(message, cause);
    }

    /** @param message what the cluster failed to do, with the member's name */
    public ClusterException(ErrorMessage message) {
        super(message, null);
    }

    @Override
    public int exit() {
        return Exit.COULD_NOT_START;
    }

    @Override
    public String remedy() {
        return "muster status";
    }
}
