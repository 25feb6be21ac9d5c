package muster.kubernetes;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.function.Function;
import muster.engine.error.UserException;
import muster.kubernetes.error.KubernetesError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ObjectFieldTest {

    private static ObjectField field(String value) {
        return new ObjectField("node n1", "annotation", value);
    }

    @Test
    void validValue_isReturned() {
        for (String address :
                List.of("10.0.0.1", "255.255.255.255", "fd00::1", "::1", "::ffff:10.0.0.1", "2001:db8:1:2:3:4:5:6")) {
            assertThat(field(address).address()).isEqualTo(address);
        }
        assertThat(field("ip-10-0-0-1.eu-west-1.compute.internal").name()).startsWith("ip-");
        assertThat(field("n1-0a1b2c3d").memberName()).isEqualTo("n1-0a1b2c3d");
        assertThat(field("http://10.42.0.9:8008/patroni").server("/patroni")).hasToString("http://10.42.0.9:8008");
        assertThat(field("https://[fd00::9]:8008/patroni").server("/patroni")).hasToString("https://[fd00::9]:8008");
        assertThat(field("http://pg-0.pg.db.svc/patroni").server("/patroni")).hasToString("http://pg-0.pg.db.svc");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "$(touch X)",
                "`touch X`",
                "10.0.0.1$(touch$IFS$HOME/x)",
                "10.0.0.1 10.0.0.2",
                "10.0.0.1\n",
                "10.0.0.1\nExecStartPre=/bin/touch X",
                "'10.0.0.1'",
                "10.0.0.1 }; delete table inet filter",
                "-oProxyCommand=touch X",
                "--help",
                "http://10.0.0.1;touch X/patroni",
                "http://$(touch X)/patroni",
                "http://user:secret@10.0.0.1/patroni",
                "http://10.0.0.1/other/patroni",
                "file:///etc/patroni"
            })
    void invalidValue_isRefusedWithFieldNameAndValue(String value) {
        List<Function<ObjectField, Object>> readers = List.of(
                ObjectField::address, ObjectField::name, ObjectField::memberName, field -> field.server("/patroni"));
        for (Function<ObjectField, Object> reader : readers) {
            assertThatThrownBy(() -> reader.apply(field(value)))
                    .isInstanceOf(UserException.class)
                    .satisfies(error(KubernetesError.OBJECT_FIELD_INVALID)
                            .with("object", "node n1")
                            .with("field", "annotation"));
        }
        assertThat(ObjectField.isAddress(value)).isFalse();
    }
}
