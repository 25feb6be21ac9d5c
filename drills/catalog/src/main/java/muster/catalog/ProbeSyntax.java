package muster.catalog;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import muster.engine.application.ProbeSettings;
import muster.engine.shape.ConvertedShape;
import muster.engine.shape.Field;
import muster.engine.shape.FieldValues;
import muster.engine.shape.Fields;
import muster.engine.shape.FormattedShape;
import muster.engine.shape.IntegerShape;
import muster.engine.shape.ListShape;
import muster.engine.shape.LocatedValue;
import muster.engine.shape.ProseShape;
import muster.engine.shape.QuantityFormat;
import muster.engine.shape.ValueShape;

/** Defines the field {@code probes}, and the names of probes and applications in other fields. */
final class ProbeSyntax {

    static final FormattedShape<String> PROBE_NAME = new FormattedShape<>(
            "up to 40 lowercase letters, digits and hyphens, such as wiki", ProbeSettings.NAME, Optional::of);

    static final FormattedShape<String> APPLICATION_NAME =
            new FormattedShape<>("NAMESPACE/NAME, such as docs/wiki", ProbeSettings.APPLICATION, Optional::of);

    private static final ProseShape LINE = new ProseShape(4_096, true);
    private static final Field<String> NAME = new Field<>("name", "Its name in the report.", PROBE_NAME);
    private static final Field<String> URL = new Field<>(
            "url",
            "http(s)://HOST/PATH, tcp://HOST:PORT or dns://SERVER/NAME. ${VARIABLE} is read from the environment.",
            LINE);
    private static final Field<Optional<String>> APPLICATION =
            optional("application", "The application behind it, if the URL does not show that.", APPLICATION_NAME);
    private static final Field<Optional<String>> CONTAINS = optional("contains", "Text that the body must have.", LINE);
    private static final Field<Optional<Integer>> STATUS =
            optional("status", "The HTTP status to expect, instead of 200 to 299.", new IntegerShape(200, 599));
    private static final Field<List<LocatedValue<String>>> HEADERS = new Field<>(
            "headers",
            "HTTP headers, each as \"Name: value\".",
            new ListShape<>("header", LINE),
            Optional.of(List.of()));
    private static final Field<Optional<String>> CA =
            optional("ca", "File with the certificates to trust (PEM).", LINE);
    private static final Field<Integer> RATE =
            new Field<>("rate", "Calls per second.", QuantityFormat.RATE, Optional.of(ProbeSettings.RATE));
    private static final Field<Duration> DEADLINE = new Field<>(
            "deadline", "How long a call may take.", QuantityFormat.DEADLINE, Optional.of(ProbeSettings.DEADLINE));
    private static final Field<Duration> START_WITHIN = new Field<>(
            "start-within",
            "How long a new pod may take until it serves.",
            QuantityFormat.LENGTH,
            Optional.of(ProbeSettings.START_WITHIN));

    static final Field<List<LocatedValue<ProbeSettings>>> PROBES = new Field<>(
            "probes",
            "Read-only calls to your own applications during the drill.",
            new ListShape<>(
                    "probe",
                    new Fields<>(
                            List.of(
                                    NAME,
                                    URL,
                                    APPLICATION,
                                    CONTAINS,
                                    STATUS,
                                    HEADERS,
                                    CA,
                                    RATE,
                                    DEADLINE,
                                    START_WITHIN),
                            ProbeSyntax::probe)),
            Optional.of(List.of()));

    private ProbeSyntax() {}

    /** Reports a name that two probes of a drill have. */
    static boolean namesFit(FieldValues drill) {
        Set<String> names = new HashSet<>();
        for (LocatedValue<ProbeSettings> probe : drill.get(PROBES)) {
            if (!names.add(probe.value().name())) {
                drill.refuse(
                        probe.position(),
                        "two probes are named %s: rename one"
                                .formatted(probe.value().name()));
                return false;
            }
        }
        return true;
    }

    private static Optional<ProbeSettings> probe(FieldValues values) {
        if (values.get(RATE) > ProbeSettings.RATE_LIMIT) {
            values.refuse(
                    values.position(RATE), "the rate of a probe is at most %d/s".formatted(ProbeSettings.RATE_LIMIT));
            return Optional.empty();
        }
        return Optional.of(new ProbeSettings(
                values.get(NAME),
                values.get(URL),
                values.get(APPLICATION).orElse(null),
                values.get(CONTAINS).orElse(null),
                values.get(STATUS).orElse(null),
                values.get(HEADERS).stream().map(LocatedValue::value).toList(),
                values.get(CA).orElse(null),
                values.get(RATE),
                values.get(DEADLINE),
                values.get(START_WITHIN)));
    }

    private static <T> Field<Optional<T>> optional(String name, String doc, ValueShape<T> shape) {
        return new Field<>(name, doc, new ConvertedShape<>(shape, Optional::of), Optional.of(Optional.empty()));
    }
}
