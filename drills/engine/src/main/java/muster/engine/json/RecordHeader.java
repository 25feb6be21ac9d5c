package muster.engine.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.introspect.VirtualAnnotatedMember;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.VirtualBeanPropertyWriter;
import com.fasterxml.jackson.databind.util.SimpleBeanPropertyDefinition;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Writes the members that precede a record's components: the name of its variant, and its format's version. Jackson itself would omit the
 * variant wherever the declared type is erased, as in a list at the top level.
 */
final class RecordHeader extends BeanSerializerModifier {

    static final String VARIANT = "is";
    static final String FORMAT = "format";

    private static final long serialVersionUID = 1L;

    @Override
    public List<BeanPropertyWriter> changeProperties(
            SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> components) {
        Class<?> type = bean.getBeanClass();
        List<BeanPropertyWriter> members = new ArrayList<>();
        if (isVariant(type)) {
            members.add(constant(config, bean, VARIANT, StoredNames.of(type)));
        }
        FormatVersion format = type.getAnnotation(FormatVersion.class);
        if (format != null) {
            members.add(constant(config, bean, FORMAT, format.value()));
        }
        members.addAll(components);
        return members;
    }

    /** True if the type is a variant of a sealed interface. */
    static boolean isVariant(Class<?> type) {
        return type.isRecord() && Stream.of(type.getInterfaces()).anyMatch(Class::isSealed);
    }

    private static BeanPropertyWriter constant(
            SerializationConfig config, BeanDescription bean, String name, Serializable value) {
        JavaType type = config.constructType(value.getClass());
        var member = new VirtualAnnotatedMember(bean.getClassInfo(), bean.getBeanClass(), name, type);
        return new ConstantWriter(
                SimpleBeanPropertyDefinition.construct(config, member, PropertyName.construct(name)), bean, value);
    }

    private static final class ConstantWriter extends VirtualBeanPropertyWriter {

        private static final long serialVersionUID = 1L;

        private final Serializable value;

        ConstantWriter(BeanPropertyDefinition property, BeanDescription bean, Serializable value) {
            super(property, bean.getClassAnnotations(), property.getPrimaryType());
            this.value = value;
        }

        @Override
        protected Object value(Object bean, JsonGenerator json, SerializerProvider provider) {
            return value;
        }

        @Override
        public VirtualBeanPropertyWriter withConfig(
                MapperConfig<?> config, AnnotatedClass owner, BeanPropertyDefinition property, JavaType type) {
            return this;
        }
    }
}
