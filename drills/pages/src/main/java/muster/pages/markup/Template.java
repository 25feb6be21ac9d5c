package muster.pages.markup;

import com.samskivert.mustache.Mustache;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A Mustache template, named by its file in this module or by an absolute resource path. It escapes inserted values for its language, unless the template requests a raw value. A helper is a
 * section without content, {@code {{#name}}{{/name}}}. It converts the template's current value to raw text.
 */
public final class Template {

    private final com.samskivert.mustache.Template template;

    private Template(String name, Mustache.Escaper escaper) {
        this.template = Mustache.compiler()
                .withEscaper(escaper)
                .emptyStringIsFalse(true)
                .withLoader(partial -> new StringReader(source(partial)))
                .compile(source(name));
    }

    /** Loads a template for HTML or XML. */
    public static Template xml(String name) {
        return new Template(name, Xml::escape);
    }

    /** Loads a template for Markdown. */
    public static Template markdown(String name) {
        return new Template(name, Markdown::escape);
    }

    /**
     * Fills the template.
     *
     * @param model a record whose components are the template's variables; an unknown variable causes an error
     * @param helpers the helpers by name
     */
    public String fill(Object model, Map<String, Function<Object, String>> helpers) {
        Map<String, Mustache.Lambda> lambdas = helpers.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        helper -> (fragment, out) -> out.write(helper.getValue().apply(fragment.context()))));
        StringWriter text = new StringWriter();
        template.execute(model, lambdas, text);
        return text.toString();
    }

    private static String source(String name) {
        try (InputStream stream =
                Template.class.getResourceAsStream(name.startsWith("/") ? name : "/muster/pages/" + name)) {
            if (stream == null) {
                throw new IllegalStateException("unknown template: " + name);
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
