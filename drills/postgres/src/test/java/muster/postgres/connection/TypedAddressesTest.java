package muster.postgres.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import muster.engine.Mutations;
import muster.engine.member.Member;
import muster.postgres.connection.TypedAddresses.RefusedAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedAddressesTest {

    private static final TypedAddresses PLAIN = new TypedAddresses(Map.of());

    private static String urls(List<Member> servers) {
        return servers.stream()
                .map(server -> server.client().toString().substring("postgresql://".length()))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            db1,db2:5433/shop                                   | db1:5432/postgres db2:5433/shop
            postgresql://a/app, postgres://u@b/app              | a:5432/app u@b:5432/app
            postgresql://u@a:1,[::1]/app?connect_timeout=2      | u@a:1/app u@[::1]:5432/app
            postgresql:///app?host=a,b&port=1,2                 | a:1/app b:2/app
            host=a,b port = 7 dbname='my db' sslmode=require    | a:7/my%20db?sslmode=require b:7/my%20db?sslmode=require
            host=a port=1,host=b port=2                         | a:1/postgres b:2/postgres
            host=name hostaddr=10.0.0.1                         | 10.0.0.1:5432/postgres
            jdbc:postgresql://a/app?user=u&ssl=true             | u@a:5432/app?sslmode=verify-full
            postgresql://%2Frun%2Fpg:7/app                      | localhost:7/app?host=/run/pg
            /run/pg:7                                           | localhost:7/postgres?host=/run/pg
            postgresql://                                       | localhost:5432/postgres?host=/var/run/postgresql""")
    void address_meansWhatItMeansToPsql(String typed, String servers) throws RefusedAddress {
        assertThat(urls(PLAIN.parse(typed))).isEqualTo(servers);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            host=a options=-cx=y             | the parameter options
            a?gssencmode=require             | gssencmode=require
            a?sslcertmode=require            | sslcertmode=require
            a?sslmode=strict                 | sslmode=strict
            a?require_auth=md5               | require_auth=md5 leaves no method
            host=a require_auth=md5,!none    | all with ! or none
            host=/run requirepeer=postgres   | requirepeer=postgres
            a?sslmode=require&sslrootcert=no | there is no file no
            a?sslmode=require&sslrootcert=system | needs sslmode=verify-full
            a?socketFactory=x                | the parameter socketFactory
            a?pass%77ord=x                   | password
            host=a,b,c port=1,2              | 2 ports for 3 hosts
            a:70000                          | the port
            a,,b                             | empty
            mysql://a                        | expected postgresql://
            host='a                          | expected key=value
            service=none                     | no service none""")
    void whatMusterCannotHonour_isRefusedByName(String typed, String reason) {
        assertThatThrownBy(() -> PLAIN.parse(typed))
                .isInstanceOf(RefusedAddress.class)
                .hasMessageContaining(reason);
    }

    @Test
    void address_comesBeforeItsServiceAndTheEnvironment(@TempDir Path folder) throws RefusedAddress, IOException {
        Path file = Files.writeString(
                folder.resolve("services"),
                "\uFEFF[shop]\r\n# ours\r\nhost=s\r\ndbname=shop\r\npassword=secret\r\nconnect_timeout=2\r\n[b]\r\nport=9\r\n");
        Map<String, String> environment =
                Map.of("PGSERVICEFILE", file.toString(), "PGHOST", "e", "PGPORT", "7", "PGDATABASE", "env");
        TypedAddresses addresses = new TypedAddresses(environment);

        List<Member> shop = addresses.parse("service=shop dbname=own");

        assertThat(urls(shop)).isEqualTo("s:7/own?service=shop");
        assertThat(new PostgresConnections(PostgresAccess.ofEnvironment(environment))
                        .login(shop.getFirst().client())
                        .get("password"))
                .isEqualTo("secret");
        assertThat(urls(addresses.parse("a,service=b"))).isEqualTo("a:7/env e:9/env");
        assertThat(urls(addresses.ofEnvironment())).isEqualTo("e:7/env");
    }

    @Test
    void mutatedAddresses_areRefusedOrCanBeTypedAgainAsPrinted() throws RefusedAddress {
        Random random = new Random(1);
        List<String> valid = List.of(
                "postgresql://u@a:1,[::1]/app?sslmode=require&host=/x",
                "host=a,b port=1 dbname='x y'",
                "jdbc:postgresql://a/b");
        String characters = "%/:@,=&?'[] \\\n#é0";
        int accepted = 0;
        for (int round = 0; round < 3_000; round++) {
            StringBuilder text = new StringBuilder(valid.get(random.nextInt(valid.size())));
            for (int i = random.nextInt(3); i >= 0; i--) {
                int at = random.nextInt(text.length());
                text.replace(
                        at,
                        at + random.nextInt(2),
                        String.valueOf(characters.charAt(random.nextInt(characters.length()))));
            }
            List<Member> servers;
            try {
                servers = PLAIN.parse(text.toString());
            } catch (RefusedAddress _) {
                continue;
            }
            accepted++;
            for (Member server : servers) {
                assertThat(PLAIN.parse(server.client().toString()))
                        .as("%s", text)
                        .containsExactly(server);
            }
        }
        assertThat(accepted).isGreaterThan(100);
    }

    @Test
    void mutant_isReadOrRefused() {
        int read = 0;
        for (String valid : List.of(
                "postgresql://app@db1:5433,[::1]:5434/shop?sslmode=require&application_name=a%20b",
                "host=db1,db2 port=5433 dbname='my shop' user=app",
                "jdbc:postgresql://db1/shop?ssl=true,/var/run/postgresql:5433")) {
            for (String mutant : Mutations.of(valid, 35, 3_000)) {
                try {
                    read += new TypedAddresses(Map.of()).parse(mutant).size();
                } catch (TypedAddresses.RefusedAddress e) {
                    assertThat(e).as(mutant).message().isNotBlank();
                } catch (RuntimeException e) {
                    throw new AssertionError(mutant, e);
                }
            }
        }
        assertThat(read).isGreaterThan(500);
    }
}
