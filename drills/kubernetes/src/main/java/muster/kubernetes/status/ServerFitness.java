package muster.kubernetes.status;

import java.util.List;
import muster.engine.command.Suggestion;
import muster.engine.error.UserException;
import muster.kubernetes.error.KubernetesError;
import muster.kubernetes.settings.ServerSettings;

/**
 * Decides from its survey what Muster can do on a K3s server. {@code doctor}, the plans of drills and the recovery of
 * etcd all ask it before they change anything. Each method throws a {@link UserException} that names the obstacle.
 *
 * @param node the server's name
 */
public record ServerFitness(String node, NodeSurvey survey) {

    /** Requires a system on which the scripts of Muster work. */
    public void requireSupported() {
        if (!settings().systemd()) {
            throw new UserException(
                    KubernetesError.SYSTEMD_MISSING.with(node), "run the drills in the lab: muster lab up");
        }
        if (settings().ipv6First()) {
            throw new UserException(
                    KubernetesError.IPV6_NOT_SUPPORTED.with(node),
                    "run the drills in the lab: muster lab up; to recover by hand: muster runbook k3s-quorum-loss-permanent");
        }
    }

    /** Requires that the server can get a recovery timer, which every fault needs. */
    public void requireRecoveryTimer() {
        if (survey.obstacles().readOnlyUnits()) {
            throw new UserException(
                    KubernetesError.UNITS_READ_ONLY.with(node), "run the drills in the lab: muster lab up");
        }
    }

    /** Requires that the unit's main process is the server, so that a signal reaches it. */
    public void requireMainProcess() {
        if (settings().logsToFile()) {
            throw new UserException(
                    KubernetesError.LOGS_TO_FILE.with(node),
                    Suggestion.of(
                            "on %s: remove log from the flags and the configuration of K3s, then: systemctl restart k3s",
                            node));
        }
    }

    /** Requires that all settings are known, and that they name the data directory that is in use. */
    public void requireKnownSettings() {
        if (!settings().problems().isEmpty()) {
            throw new UserException(
                    KubernetesError.SETTINGS_UNREADABLE.with(
                            node, String.join("; ", settings().problems())),
                    Suggestion.of("correct that on %s; to see its unit: ssh %s systemctl cat k3s", node, node));
        }
        String open = survey.obstacles().elsewhere();
        if (open != null) {
            throw differs(survey.data().equals(settings().layout().data()) ? open : survey.data());
        }
    }

    /** Requires that the server's next start uses this data directory. */
    public void requireData(String data) {
        requireKnownSettings();
        if (!settings().hasDataIn(data)) {
            throw differs(data);
        }
    }

    private UserException differs(String found) {
        return new UserException(
                KubernetesError.DATA_DIRECTORY_DIFFERS.with(
                        node, found, settings().layout().data()),
                Suggestion.of("on %s: set data-dir to the directory that has the data", node));
    }

    /**
     * Requires that the server can be reset.
     *
     * @param restores true if a snapshot replaces its data; only the token decrypts the certificates in it
     */
    public void requireReset(boolean restores) {
        requireSupported();
        requireKnownSettings();
        // ip is needed only for network faults.
        List<String> lacks = survey.obstacles().lacks().stream()
                .filter(program -> !program.equals("ip"))
                .toList();
        if (!lacks.isEmpty()) {
            throw new UserException(
                    KubernetesError.RECOVERY_PROGRAMS_MISSING.with(node, String.join(", ", lacks)),
                    Suggestion.of("install on %s: %s", node, Suggestion.list(lacks)));
        }
        if (restores) {
            requireToken("restore a snapshot");
            requireMovable();
        }
    }

    /** Requires that the server can move its data aside and join the cluster again. */
    public void requireJoin() {
        requireReset(false);
        requireToken("join again");
        requireMovable();
    }

    private void requireToken(String task) {
        if (settings().needsTokenFile() && survey.obstacles().noTokenFile()) {
            throw new UserException(
                    KubernetesError.NO_TOKEN.with(node, task, settings().tokenFile()),
                    Suggestion.of(
                            "copy server/token from the data directory of another server to %s on %s",
                            settings().tokenFile(), node));
        }
    }

    private void requireMovable() {
        if (survey.obstacles().mounted()) {
            throw new UserException(
                    KubernetesError.DATABASE_IS_MOUNT_POINT.with(node, survey.data() + "/server/db/etcd"),
                    Suggestion.of("on %s: mount that file system at %s instead", node, survey.data() + "/server/db"));
        }
    }

    private ServerSettings settings() {
        return survey.settings();
    }
}
