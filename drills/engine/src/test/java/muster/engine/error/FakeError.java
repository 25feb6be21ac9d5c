package muster.engine.error;

/** The error of a fake server or site. */
public enum FakeError implements ErrorTemplate {
    FAILED;

    @Override
    public String code() {
        return "test";
    }

    @Override
    public String text() {
        return "{reason}";
    }
}
