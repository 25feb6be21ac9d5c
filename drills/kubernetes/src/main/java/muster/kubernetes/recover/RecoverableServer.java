package muster.kubernetes.recover;

import java.util.Objects;
import muster.kubernetes.settings.ServerLayout;
import muster.kubernetes.status.NodeSurvey;
import org.jspecify.annotations.Nullable;

/**
 * A server of the cluster to recover.
 *
 * @param node the name of its node
 * @param address the address at which the other servers reach it
 * @param data its K3s data directory
 * @param port the port at which the other servers join it; null for K3s's default
 */
public record RecoverableServer(
        String node, String address, String data, @Nullable Integer port) {

    /** Creates a server with K3s's default port. */
    public RecoverableServer(String node, String address, String data) {
        this(node, address, data, null);
    }

    /** Returns the server that has this survey; with K3s's defaults if there is none. */
    public static RecoverableServer of(String node, String address, @Nullable NodeSurvey survey) {
        if (survey == null) {
            return new RecoverableServer(node, address, NodeSurvey.USUAL_DATA);
        }
        int port = survey.settings().layout().joinPort();
        return new RecoverableServer(
                node, address, survey.data(), port == ServerLayout.USUAL.joinPort() ? null : Integer.valueOf(port));
    }

    /** Returns the URL at which the other servers join it. */
    public String joinUrl() {
        return "https://%s:%d"
                .formatted(
                        address.contains(":") ? "[" + address + "]" : address,
                        Objects.requireNonNullElse(port, ServerLayout.USUAL.joinPort()));
    }
}
