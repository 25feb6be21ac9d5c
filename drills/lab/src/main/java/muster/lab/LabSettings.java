package muster.lab;

import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import muster.engine.command.ShellCommand;
import muster.engine.member.Timers;

/** Writes the settings for the lab's scripts: shell variables, one per line. */
final class LabSettings {

    /**
     * The space quota of etcd. It can be filled within seconds, but suffices for a long run: the lab's etcd
     * compacts its history every five minutes, as the Kubernetes API server does.
     */
    private static final long QUOTA_BYTES = 40L << 20;

    private final StringBuilder text = new StringBuilder();

    private LabSettings() {}

    /**
     * Returns the content of the settings file.
     *
     * @param ports the loopback port of each PostgreSQL server, by name
     * @param password the password of the PostgreSQL role muster
     * @param templates the folder with the templates of data directories
     */
    static String text(LabSpec spec, Map<String, Integer> ports, String password, Path templates) {
        LabSettings settings = new LabSettings();
        settings.put("subnet", LabAddresses.SUBNET);
        settings.put("members", String.join(" ", spec.members()));
        settings.put("servers", String.join(" ", spec.servers()));
        settings.put("nodes", String.join(" ", spec.names(LabService.NODES)));
        settings.put("relay_port", String.valueOf(LabAddresses.RELAY_PORT));
        spec.names().forEach(name -> settings.put("address_" + name, LabAddresses.of(name)));
        ports.forEach((name, port) -> settings.put("port_" + name, port.toString()));
        DiskLimit disk = spec.disk();
        settings.put("disk_mib", String.valueOf(disk == null ? 0 : disk.mebibytes()));
        if (spec.etcd() > 0) {
            settings.etcd(spec);
        }
        if (spec.postgres() > 0) {
            settings.put("postgres_folder", PostgresFolder.require().path().toString());
            settings.put("templates", templates.toString());
            settings.put("password", password);
            settings.put("separate_user", Namespaces.ordinaryUser() ? "" : "yes");
            settings.put("faketime", spec.clocks() ? FakeTime.require().toString() : "");
        }
        return settings.text.toString();
    }

    private void etcd(LabSpec spec) {
        put("etcd", Program.ETCD.require().toString());
        put(
                "cluster",
                String.join(
                        ",",
                        spec.members().stream()
                                .map(name -> name + "=" + LabAddresses.peer(name))
                                .toList()));
        // The token is unique to each lab, because etcd derives the ids of the members and the cluster from it.
        put(
                "token",
                "muster-"
                        + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong()));
        Timers timers = spec.profile().timers();
        put("heartbeat_millis", String.valueOf(timers.heartbeat().toMillis()));
        put("election_millis", String.valueOf(timers.election().toMillis()));
        put("quota_bytes", String.valueOf(QUOTA_BYTES));
    }

    private void put(String name, String value) {
        text.append(name).append('=').append(ShellCommand.quote(value)).append('\n');
    }
}
