package muster.lab;

import java.net.URI;

/**
 * The IP addresses of the lab. They are from 198.18.0.0/16, which RFC 2544 reserves for benchmarks, so that they do
 * not conflict with real networks.
 */
final class LabAddresses {

    /** The common prefix of all addresses. */
    static final String SUBNET = "198.18.1";

    private static final int FIRST_SERVER = 20;

    private LabAddresses() {}

    /** Returns the IP address of an etcd member or a PostgreSQL server. */
    static String of(String name) {
        int number = Integer.parseInt(name.substring(1));
        return SUBNET + "." + (postgres(name) ? FIRST_SERVER + number : number);
    }

    /** Returns the URL for clients of an etcd member or a PostgreSQL server. */
    static URI client(String name) {
        return URI.create((postgres(name) ? "postgresql://%s:5432/muster" : "http://%s:2379").formatted(of(name)));
    }

    /** Returns the URL of the second PostgreSQL server that is started on a copy of a server's data to inspect it. */
    static URI retainedServer(String name) {
        return URI.create("postgresql://%s:5433/muster".formatted(of(name)));
    }

    /** Returns the peer URL of an etcd member. */
    static URI peer(String member) {
        return URI.create("http://%s:2380".formatted(of(member)));
    }

    /** Returns whether a name is that of a PostgreSQL server. */
    static boolean postgres(String name) {
        return name.startsWith("p");
    }
}
