package muster.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** The environment variables with which etcdctl and psql connect to a member from its own node. */
final class MemberTools {

    private MemberTools() {}

    /** Returns the variables, as arguments for {@code env}. */
    static List<String> variables(LabFolder folder, LabFacts.LabMember member) {
        return switch (member.service()) {
            case ETCD -> etcdctl(member.name());
            case POSTGRES -> psql(folder, member.name());
            case NODES -> List.of("PATH=" + Program.searchPath());
        };
    }

    private static List<String> etcdctl(String member) {
        return List.of(
                "ETCDCTL_API=3", "ETCDCTL_ENDPOINTS=" + LabAddresses.client(member), "PATH=" + Program.searchPath());
    }

    /**
     * Puts the folder of the server's PostgreSQL version first in the search path, because Debian has
     * pg_controldata, pg_waldump and others only there.
     */
    private static List<String> psql(LabFolder folder, String server) {
        return List.of(
                "PGHOST=" + LabAddresses.of(server),
                "PGPORT=5432",
                "PGUSER=muster",
                "PGDATABASE=muster",
                "PGDATA=" + folder.disk(server).resolve("data"),
                "PATH=" + PostgresFolder.require().path() + ":" + Program.searchPath());
    }

    /** Returns the further variables of a person's shell. etcdctl refuses a flag whose variable is set, so a script in front of it drops that. */
    static List<String> interactive(LabFolder folder, LabFacts.LabMember member) {
        if (member.service() != LabService.ETCD) {
            return List.of();
        }
        Path bin = folder.member(member.name()).resolve("bin");
        try {
            Path script = Files.createDirectories(bin).resolve("etcdctl");
            Files.writeString(script, """
                    #!/bin/sh
                    for word; do case $word in --endpoints | --endpoints=*) unset ETCDCTL_ENDPOINTS ;; esac; done
                    PATH=${PATH#*"${0%/*}":}
                    exec etcdctl "$@"
                    """);
            Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return List.of("PATH=" + bin + ":" + Program.searchPath());
    }
}
