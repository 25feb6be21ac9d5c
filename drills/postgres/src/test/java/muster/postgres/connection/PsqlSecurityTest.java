package muster.postgres.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import muster.postgres.PostgresServers;
import muster.postgres.connection.TypedAddresses.RefusedAddress;
import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same settings of TLS and authentication, for the real psql and for Muster. */
@Tag("servers")
class PsqlSecurityTest {

    private static final String PASSWORD = "open sesame";
    private static final String CONNECTS = "connects";

    /** A root, an intermediate, and the server's certificate; a stranger; and a home folder for each default file. */
    private static final String CERTIFICATES = """
            new() { openssl req -newkey rsa:2048 -nodes -keyout $1.key -subj /CN=$1 $2 $3; }
            sign() { new $1 | openssl x509 -req -CA $2.crt -CAkey $2.key -CAcreateserial -days 2 -extfile <(echo $3) -out $1.crt; }
            list() {
                printf '[ca]\\ndefault_ca=a\\n[a]\\ndatabase=index\\ndefault_md=sha256\\ndefault_crl_days=2\\n' >ca.cnf; : >index
                [ -z "$2" ] || openssl ca -config ca.cnf -cert $1.crt -keyfile $1.key -revoke $2.crt
                openssl ca -config ca.cnf -cert $1.crt -keyfile $1.key -gencrl
            }
            new ca -x509 >ca.crt; new other -x509 >other.crt
            sign middle ca basicConstraints=critical,CA:true; sign server middle subjectAltName=IP:127.0.0.1; sign client ca basicConstraints=CA:false
            { list ca; list middle; } >good.crl; { list ca; list middle server; } >revoked.crl
            { list ca middle; list middle; } >middle.crl; list ca >partial.crl
            cat middle.crt >>server.crt; cat ca.crt middle.crt >both.crt
            mkdir -p good revoked {trusting,stranger,revoking,client}/.postgresql
            list ca | tee good/a.crl >revoked/a.crl; list middle >good/b.crl; list middle server >revoked/b.crl
            openssl rehash good revoked
            cp ca.crt trusting/.postgresql/root.crt; cp other.crt stranger/.postgresql/root.crt
            cp ca.crt revoking/.postgresql/root.crt; cp revoked.crl revoking/.postgresql/root.crl
            cp client.crt client/.postgresql/postgresql.crt; install -m 600 client.key client/.postgresql/postgresql.key
            """;

    /** Variables and parameters, with @ for the folder; and "connects", or a part of Muster's reason. Only the role "either" may omit TLS. */
    private static final String LIKE_PSQL = """
            sslmode=require                                                   | connects
            sslmode=require sslrootcert=@/ca.crt                              | connects
            sslmode=require sslrootcert=@/ca.crt host=localhost               | connects
            sslmode=require sslrootcert=@/other.crt                           | not issued by
            PGSSLMODE=require PGSSLROOTCERT=@/other.crt                       | not issued by
            PGREQUIRESSL=1 PGSSLROOTCERT=@/other.crt user=either              | not issued by
            sslmode=require HOME=@/trusting                                   | connects
            sslmode=require HOME=@/stranger                                   | not issued by
            PGSERVICE=stranger user=either                                    | not issued by
            PGSERVICE=stranger service=plain user=either                      | connects
            HOME=@/stranger                                                   | not issued by
            HOME=@/stranger user=either                                       | connects
            HOME=@/stranger sslmode=allow                                     | not issued by
            HOME=@/trusting sslmode=allow                                     | connects
            sslmode=verify-ca                                                 | root.crt
            sslmode=verify-full HOME=@/trusting                               | connects
            sslmode=verify-full HOME=@/trusting host=localhost                | hostname
            sslmode=require HOME=@/revoking                                   | revoked
            sslmode=verify-full HOME=@/revoking sslcrl=@/good.crl             | connects
            sslmode=verify-full HOME=@/trusting PGSSLCRL=@/revoked.crl        | revoked
            sslmode=verify-ca sslrootcert=@/both.crt sslcrl=@/middle.crl      | revoked
            sslmode=verify-ca HOME=@/trusting sslcrl=@/partial.crl            | revocation status
            sslmode=require HOME=@/trusting sslcrldir=@/good                  | connects
            sslmode=require HOME=@/trusting PGSSLCRLDIR=@/revoked             | revoked
            sslmode=require PGSSLMINPROTOCOLVERSION=TLSv1.2                   | connects
            sslmode=require PGSSLMINPROTOCOLVERSION=TLSv1.3                   | protocol
            channel_binding=require                                           | connects
            PGCHANNELBINDING=require user=muster                              | Channel binding
            PGCHANNELBINDING=require user=either sslmode=disable              | Channel Binding
            user=client HOME=@/client                                         | connects
            user=client                                                       | certificate
            user=plain sslmode=require HOME=@/trusting                        | connects
            PGGSSENCMODE=require                                              | PGGSSENCMODE=require
            """;

    /** Debian 12's psql lacks these settings, or goes on without a file that is missing. */
    private static final String BEYOND_PSQL = """
            PGREQUIREAUTH=scram-sha-256                                       | connects
            PGREQUIREAUTH=scram-sha-256 user=muster                           | require_auth
            require_auth=!none user=muster                                    | require_auth
            require_auth=!password user=plain sslmode=require HOME=@/trusting | require_auth
            sslrootcert=system                                                | not issued by
            sslrootcert=system SSL_CERT_FILE=@/ca.crt                         | connects
            PGSSLCERTMODE=disable                                             | PGSSLCERTMODE=disable
            sslmode=require PGSSLROOTCERT=@/typo.crt                          | PGSSLROOTCERT=
            sslmode=require HOME=@/trusting PGSSLCRL=@/typo.crl               | PGSSLCRL=
            sslmode=require sslcrl=@/revoked.crl                              | verifies nothing
            """;

    @TempDir
    private Path folder;

    private int port;

    /** One line of settings. */
    private record Settings(String address, Map<String, String> environment) {}

    @Test
    void saferSettings_areHonouredOrRefusedByName() throws Exception {
        assertThat(run(Map.of(), "bash", "-ec", CERTIFICATES)).isZero();
        Files.writeString(
                folder.resolve("services"),
                "[stranger]\nsslmode=require\nsslrootcert=%s/other.crt\n[plain]\nconnect_timeout=60\n"
                        .formatted(folder));
        try (PostgresServers servers = PostgresServers.start(1)) {
            configure(servers);
            SoftAssertions all = new SoftAssertions();
            for (String line : (LIKE_PSQL + BEYOND_PSQL).lines().toList()) {
                Settings settings = settings(line.substring(0, line.indexOf('|')));
                String expected = line.substring(line.indexOf('|') + 1).strip();
                all.assertThat(muster(settings)).as(line).contains(expected);
                if (LIKE_PSQL.contains(line)) {
                    all.assertThat(psql(settings)).as("psql: %s", line).isEqualTo(expected.equals(CONNECTS));
                }
            }
            // A site has its addresses from before the variables were set.
            for (String variables :
                    new String[] {"PGSSLMODE=require PGSSLROOTCERT=@/other.crt", "PGSERVICE=stranger"}) {
                all.assertThat(open(servers.member("p1").client(), settings(variables)))
                        .as(variables)
                        .contains("not issued by");
            }
            all.assertAll();
        }
    }

    private void configure(PostgresServers servers) throws Exception {
        port = servers.member("p1").client().getPort();
        for (String file : new String[] {"server.key", "server.crt", "ca.crt"}) {
            servers.send("p1", folder.resolve(file));
        }
        for (String role : new String[] {"ann", "either", "plain", "client"}) {
            servers.sql("p1", "CREATE ROLE %s LOGIN REPLICATION PASSWORD '%s'".formatted(role, PASSWORD));
        }
        Files.writeString(servers.data("p1").resolve("pg_hba.conf"), """
                hostssl all ann    all scram-sha-256
                host    all either all scram-sha-256
                hostssl all plain  all password
                hostssl all client all cert
                host    all muster all trust
                """);
        servers.sql("p1", "ALTER SYSTEM SET ssl = on");
        servers.sql("p1", "ALTER SYSTEM SET ssl_ca_file = 'ca.crt'");
        servers.sql("p1", "ALTER SYSTEM SET ssl_max_protocol_version = 'TLSv1.2'");
        servers.sql("p1", "SELECT pg_reload_conf()");
        Awaitility.await().atMost(Duration.ofMinutes(2)).until(() -> psql(settings("sslmode=require")));
    }

    private Settings settings(String text) {
        Map<String, String> environment = new HashMap<>(
                Map.of("HOME", folder.toString(), "PGPASSWORD", PASSWORD, "PGSERVICEFILE", folder + "/services"));
        StringBuilder address = new StringBuilder("host=127.0.0.1 port=%d dbname=postgres user=ann".formatted(port));
        Pattern.compile("(\\w+)=(\\S+)").matcher(text).results().forEach(setting -> {
            String value = setting.group(2).replace("@", folder.toString());
            if (Character.isUpperCase(setting.group().charAt(0))) {
                environment.put(setting.group(1), value);
            } else {
                address.append(" %s=%s".formatted(setting.group(1), value));
            }
        });
        return new Settings(address.toString(), environment);
    }

    private static String muster(Settings settings) {
        try {
            return open(
                    new TypedAddresses(settings.environment())
                            .parse(settings.address())
                            .getFirst()
                            .client(),
                    settings);
        } catch (RefusedAddress e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static String open(URI server, Settings settings) {
        PostgresConnections connections = new PostgresConnections(PostgresAccess.ofEnvironment(settings.environment()));
        try (Connection _ = connections.openForStatus(server, Duration.ofMinutes(1))) {
            return CONNECTS;
        } catch (SQLException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private boolean psql(Settings settings) throws IOException, InterruptedException {
        return run(
                        settings.environment(),
                        PostgresServers.programs().resolve("psql").toString(),
                        "-Xw",
                        settings.address(),
                        "-c",
                        "SELECT")
                == 0;
    }

    private int run(Map<String, String> environment, String... command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.environment().keySet().removeIf(name -> name.startsWith("PG"));
        builder.environment().putAll(environment);
        return builder.start().waitFor();
    }
}
