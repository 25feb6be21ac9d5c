package muster.engine.workload;

import java.util.List;
import java.util.function.Function;
import muster.engine.shape.Field;
import muster.engine.shape.FieldValues;

/**
 * How a drill file names a workload with a client program. Each has the fields {@code clients}, {@code rate} and {@code deadline} too.
 *
 * @param kind the value of {@code kind}
 * @param doc what it does, in one sentence
 * @param mostClients the most clients for each variant, so that all variants together stay within a server's connections
 * @param fields its own fields
 * @param program creates the program from the values of those fields
 */
public record WorkloadDefinition(
        String kind, String doc, int mostClients, List<Field<?>> fields, Function<FieldValues, Workload> program) {}
