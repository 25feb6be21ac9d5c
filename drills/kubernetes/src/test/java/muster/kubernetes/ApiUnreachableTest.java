package muster.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import org.junit.jupiter.api.Test;

final class ApiUnreachableTest {

    private static final URI SERVER = URI.create("https://10.0.0.1:6443");

    /** The JDK's HTTP client gives its time-out a ConnectException as the cause. */
    @Test
    void timeOut_isNoRefusal() {
        Throwable silent = new HttpConnectTimeoutException("timed out").initCause(new ConnectException("timed out"));

        assertThat(ApiUnreachable.describe(SERVER, silent)).endsWith("does not answer in time");
        assertThat(ApiUnreachable.describe(SERVER, new ConnectException())).endsWith("refuses the connection");
    }
}
