package muster.kubernetes;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.deser.std.StringDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import muster.engine.command.ForeignText;

/** Configures how JSON objects of the Kubernetes API are read. Every text in them is untrusted input. */
public final class ApiObjects {

    private ApiObjects() {}

    /** Returns a deserializer that escapes each string with {@link ForeignText#visible}. */
    public static KubernetesSerialization reader() {
        SimpleModule module = new SimpleModule("foreign text").addDeserializer(String.class, new VisibleString());
        return new KubernetesSerialization(new ObjectMapper().registerModule(module), true);
    }

    private static final class VisibleString extends StdScalarDeserializer<String> {

        private static final long serialVersionUID = 1L;

        VisibleString() {
            super(String.class);
        }

        @Override
        public String deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            return ForeignText.visible(StringDeserializer.instance.deserialize(parser, context));
        }
    }
}
