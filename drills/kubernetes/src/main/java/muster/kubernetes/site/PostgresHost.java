package muster.kubernetes.site;

import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * A plain host with a PostgreSQL server.
 *
 * @param server the server
 * @param retainedServer the address, with the role, at which Muster reaches a server that runs on a retained copy of the data; null if no fault is injected
 */
public record PostgresHost(SiteServer server, @Nullable URI retainedServer) {}
