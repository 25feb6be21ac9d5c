package muster.engine.workload;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import muster.checker.verdict.IsolationResult;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.check.Quantities;
import muster.engine.check.Verdict;
import muster.engine.command.ForeignText;
import org.jspecify.annotations.Nullable;

/**
 * What one variant did in a run.
 *
 * @param variant the variant's name
 * @param title what it uses, to follow "with"
 * @param wrong true if it makes the mistake
 * @param code the lines in which it differs from the others
 * @param anomalies how often it showed any anomaly
 * @param named the count of each anomaly that it showed or had to show; empty in a report that names none
 * @param undecided why a count of 0 proves nothing, as a phrase: a final read is missing, or the fault did not reach it; null if it does
 * @param summary what happened, as a clause: {@code 7 acknowledged updates were lost}
 * @param figures its column of the table; all variants have the same names in the same order
 * @param instance the operations of one real instance of the anomaly, or of its prevention; empty if there is none
 * @param conclusion what that instance shows, as a clause; null if its operations say all
 * @param goodput the requests that were answered in time, for each second; empty if the workload does not measure that
 * @param instances one real instance of each anomaly; {@code instance} and {@code conclusion} repeat the first
 */
public record VariantResult(
        String variant,
        String title,
        boolean wrong,
        String code,
        long anomalies,
        @Nullable List<AnomalyCount> named,
        @Nullable String undecided,
        String summary,
        List<Reading> figures,
        List<InstanceCall> instance,
        @Nullable String conclusion,
        List<Goodput> goodput,
        @Nullable List<AnomalyInstance> instances) {
    public VariantResult {
        instances = instances == null ? List.of() : List.copyOf(instances);
        named = named == null ? List.of() : List.copyOf(named);
        figures = List.copyOf(figures);
        instance = List.copyOf(instance);
        goodput = List.copyOf(goodput);
    }

    /**
     * How often a variant showed one anomaly.
     *
     * @param name in the plural: {@code lost updates}
     * @param expected true if the variant must show it; false if it must not
     */
    public record AnomalyCount(String name, long count, boolean expected) {}

    /** One figure, with its unit. */
    public record Reading(String name, String text) {}

    /**
     * One operation of an instance. Times count from the start of the fault.
     *
     * @param op its id in the history
     * @param actor who made it: {@code client 2}
     * @param outcome {@code acknowledged}, {@code refused} or {@code unknown}
     * @param text what it did, and what came of it
     */
    public record InstanceCall(long op, String actor, long fromNanos, long toNanos, String outcome, String text) {}

    /**
     * One second of a run.
     *
     * @param second its start, counted from the start of the fault
     * @param offered the requests that began in it
     * @param answered the requests that were answered in it, in time
     */
    public record Goodput(long second, long offered, long answered) {}

    /** Collects a result. */
    public static final class Builder {
        private final Variant variant;
        private final long zeroNanos;
        private final Map<String, Long> counts = new LinkedHashMap<>();
        private final List<Reading> figures = new ArrayList<>();
        private final List<InstanceCall> instance = new ArrayList<>();
        private List<Goodput> goodput = List.of();
        private @Nullable String undecided;
        private @Nullable String conclusion;
        private final List<AnomalyInstance> instances = new ArrayList<>();
        private @Nullable QuorumSplit quorums;
        private IsolationResult.@Nullable ShownAnomaly dependencies;

        Builder(Variant variant, long zeroNanos) {
            this.variant = variant;
            this.zeroNanos = zeroNanos;
            variant.anomalies().forEach(name -> counts.put(name, 0L));
        }

        /** Notes how often an anomaly appeared. Its name is the one that the variants use. */
        @CanIgnoreReturnValue
        public Builder anomaly(String name, long count) {
            if (count > 0) {
                counts.merge(name, count, Long::sum);
            }
            return this;
        }

        /** Adds a figure. */
        @CanIgnoreReturnValue
        public Builder figure(String name, String text) {
            figures.add(new Reading(name, text));
            return this;
        }

        /** Adds a count. */
        @CanIgnoreReturnValue
        public Builder figure(String name, long count) {
            return figure(name, Quantities.grouped(count));
        }

        /** Adds an operation of a numbered client to the instance. */
        @CanIgnoreReturnValue
        public Builder show(Operation op, String text) {
            return show(op, "client " + op.client(), text);
        }

        /** Adds an operation to the instance. The report orders them by their start. */
        @CanIgnoreReturnValue
        public Builder show(Operation op, String actor, String text) {
            String outcome = op.outcome().acknowledged()
                    ? "acknowledged"
                    : op.outcome() instanceof Outcome.Refused ? "refused" : "unknown";
            long end = op.doneNanos() == Long.MAX_VALUE ? op.sentNanos() : op.doneNanos();
            instance.add(new InstanceCall(
                    op.id(), actor, op.sentNanos() - zeroNanos, end - zeroNanos, outcome, ForeignText.line(text)));
            return this;
        }

        /** Says what the instance shows. */
        @CanIgnoreReturnValue
        public Builder conclude(String clause) {
            conclusion = clause;
            return this;
        }

        /** Adds to the instance what the checker found between its transactions. */
        @CanIgnoreReturnValue
        public Builder dependencies(IsolationResult.ShownAnomaly found) {
            dependencies = found;
            return this;
        }

        /** Adds to the instance which replicas its write and its read reached. */
        @CanIgnoreReturnValue
        public Builder quorums(QuorumSplit split) {
            quorums = split;
            return this;
        }

        /**
         * Ends an instance: the operations that were shown so far are one of this anomaly. Does nothing if none was shown.
         *
         * @param rule the rule that the anomaly breaks, as a sentence
         */
        @CanIgnoreReturnValue
        public Builder instanceOf(String anomaly, String rule) {
            if (!instance.isEmpty()) {
                instance.sort(Comparator.comparingLong(InstanceCall::fromNanos));
                instances.add(new AnomalyInstance(
                        variant.name(), anomaly, rule, instance, conclusion, quorums, dependencies));
            }
            instance.clear();
            conclusion = null;
            quorums = null;
            dependencies = null;
            return this;
        }

        /** Sets the goodput over time. */
        @CanIgnoreReturnValue
        public Builder goodput(List<Goodput> seconds) {
            goodput = seconds;
            return this;
        }

        /** If the condition is true, notes why a count of 0 would prove nothing. The first reason stays. */
        @CanIgnoreReturnValue
        public Builder undecidedIf(boolean condition, String why) {
            if (condition && undecided == null) {
                undecided = why;
            }
            return this;
        }

        /** Returns the result. Anomalies that were seen count, whatever else is missing. */
        public VariantResult build(String summary) {
            long anomalies = counts.values().stream().mapToLong(Long::longValue).sum();
            instanceOf("", "");
            Optional<AnomalyInstance> first = instances.stream().findFirst();
            return new VariantResult(
                    variant.name(),
                    variant.title(),
                    variant.wrong(),
                    variant.code(),
                    anomalies,
                    counts.entrySet().stream()
                            .map(each -> new AnomalyCount(
                                    each.getKey(),
                                    each.getValue(),
                                    variant.anomalies().contains(each.getKey())))
                            .toList(),
                    anomalies > 0 ? null : undecided,
                    summary,
                    figures,
                    first.map(AnomalyInstance::calls).orElse(List.of()),
                    first.map(AnomalyInstance::conclusion).orElse(null),
                    goodput,
                    instances);
        }

        /** Returns the result of a variant that cannot be judged. */
        public VariantResult undecided(String why) {
            return undecidedIf(true, why).build(why);
        }
    }

    /** Returns the anomalies that it showed and may not, with their counts: {@code lost updates (2)}. */
    public List<String> forbidden() {
        return Objects.requireNonNull(named).stream()
                .filter(anomaly -> !anomaly.expected())
                .map(anomaly -> "%s (%s)".formatted(anomaly.name(), Quantities.grouped(anomaly.count())))
                .toList();
    }

    /** Returns the names of the anomalies that it had to show, and did not. */
    public List<String> missing() {
        return Objects.requireNonNull(named).stream()
                .filter(anomaly -> anomaly.count() == 0)
                .map(AnomalyCount::name)
                .toList();
    }

    /** Returns a figure's text; a dash if this variant could not measure it. */
    public String figure(String name) {
        return figures.stream()
                .filter(figure -> figure.name().equals(name))
                .map(Reading::text)
                .findFirst()
                .orElse("-");
    }

    /** Returns a broken verdict whose witness is its instance. */
    Verdict broken(String measured, String why) {
        return new Verdict.Broken(
                measured,
                why,
                instance.stream()
                        .map(call -> "call %d: %s %s".formatted(call.op(), call.actor(), call.text()))
                        .toList(),
                instance.stream().map(InstanceCall::op).distinct().toList());
    }

    /** Describes what happened, as a clause that begins with "with". */
    public String clause() {
        return "with %s, %s".formatted(title, Objects.requireNonNullElse(undecided, summary));
    }

    /** Returns the anomalies that it showed: {@code 28 lost updates and 17 write skews}. */
    String counted() {
        return Objects.requireNonNull(named).stream()
                .filter(anomaly -> anomaly.count() > 0)
                .map(anomaly -> anomaly.count() == 1
                        ? "1 case of " + anomaly.name()
                        : Quantities.grouped(anomaly.count()) + " " + anomaly.name())
                .collect(Collectors.joining(" and "));
    }
}
