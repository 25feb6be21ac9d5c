package muster.catalog;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import muster.catalog.shape.Choice;
import muster.catalog.shape.ChoiceWord;
import muster.catalog.shape.Field;
import muster.catalog.shape.Fields;
import muster.catalog.shape.IntegerShape;
import muster.catalog.shape.ListShape;
import muster.catalog.shape.LocatedValue;
import muster.engine.check.BankInvariant;
import muster.engine.check.BrokenGuarantees;
import muster.engine.check.Check;
import muster.engine.check.DurationLimit;
import muster.engine.check.Elections;
import muster.engine.check.ElementsPersist;
import muster.engine.check.FaultEffective;
import muster.engine.check.Linearizable;
import muster.engine.check.LocalReadGap;
import muster.engine.check.LocalReadsAnswer;
import muster.engine.check.LossesSalvaged;
import muster.engine.check.LostWrites;
import muster.engine.check.RedundancyReturns;
import muster.engine.check.RestoredToSnapshot;
import muster.engine.check.SecondaryLostWrites;
import muster.engine.check.SessionGuarantees;
import muster.engine.check.StaleLocalReads;
import muster.engine.check.StalenessBound;
import muster.engine.check.WriteGap;
import muster.engine.check.WriteLatency;
import muster.engine.check.WritesStop;
import muster.engine.check.session.Guarantee;
import muster.engine.drill.Workload;

/** Defines the checks of the field {@code expect}. */
final class ExpectSyntax {

    private static final String ACCOUNTS = "it judges registers, and this workload has accounts";

    private static final Field<DurationLimit> GAP_AT_MOST = new Field<>(
            "at-most",
            "How long: what the plan predicts from the timers in force, or a length of time.",
            new Choice<DurationLimit>(
                    "limit",
                    List.of(new ChoiceWord.Bare<>(
                            "predicted",
                            "What the plan predicts from the timers in force, a split vote included.",
                            new DurationLimit.Predicted())),
                    Map.of(),
                    Optional.of(QuantityFormat.LENGTH.as(DurationLimit.Fixed::new))));

    private static final Field<Integer> ELECTIONS_AT_MOST =
            new Field<>("at-most", "How many new leaders.", new IntegerShape(0, 100));

    private static final Field<Duration> SILENT_AT_MOST =
            new Field<>("at-most", "How long at most.", QuantityFormat.LENGTH);

    private static final Field<Duration> LATENCY_AT_MOST =
            new Field<>("at-most", "How long for half of the writes.", QuantityFormat.LENGTH);

    private static final Field<Duration> STALE_AT_MOST =
            new Field<>("at-most", "How long at most.", QuantityFormat.LENGTH);

    private static final Choice<Guarantee> GUARANTEE = new Choice<>(
            "guarantee",
            List.of(
                    guarantee(Guarantee.READ_YOUR_WRITES, "A read shows the client's own earlier writes."),
                    guarantee(Guarantee.MONOTONIC_READS, "A read shows what the client read before."),
                    guarantee(
                            Guarantee.MONOTONIC_WRITES,
                            "A reader that sees a write of a client also sees that client's earlier writes."),
                    guarantee(
                            Guarantee.WRITES_FOLLOW_READS,
                            "A reader that sees a write of a client also sees what that client had read before it.")));

    /** One check. */
    static final Choice<Check> SHAPE = new Choice<>(
            "check",
            List.of(
                    new ChoiceWord.Valued<>(
                            new WriteGap(new DurationLimit.Predicted()).id(),
                            "How long no write was acknowledged.",
                            new Fields<Check>(
                                    List.of(GAP_AT_MOST), values -> Optional.of(new WriteGap(values.get(GAP_AT_MOST)))),
                            check -> check),
                    new ChoiceWord.Valued<>(
                            new LostWrites(0).id(),
                            "How many acknowledged writes may be missing from the store after recovery.",
                            new IntegerShape(0, 1_000_000),
                            allowed -> new LostWrites(allowed)),
                    bare(
                            new LossesSalvaged(),
                            "Each acknowledged write that is missing after recovery was salvaged from the losing"
                                    + " side."),
                    bare(
                            new RestoredToSnapshot(),
                            "After a restore, what was acknowledged after the snapshot is gone and named, and nothing"
                                    + " else."),
                    bare(new Linearizable(), "Each register behaved as if there were one copy of it."),
                    new ChoiceWord.Valued<>(
                            new Elections(0).id(),
                            "How often a new leader was elected.",
                            new Fields<Check>(
                                    List.of(ELECTIONS_AT_MOST),
                                    values -> Optional.of(new Elections(values.get(ELECTIONS_AT_MOST)))),
                            check -> check),
                    new ChoiceWord.Valued<>(
                            new WriteLatency(Duration.ZERO).id(),
                            "How long a write took while a fault was in force: the median.",
                            new Fields<Check>(
                                    List.of(LATENCY_AT_MOST),
                                    values -> Optional.of(new WriteLatency(values.get(LATENCY_AT_MOST)))),
                            check -> check),
                    bare(new WritesStop(), "No write was acknowledged while the fault was held."),
                    bare(new LocalReadsAnswer(), "The remaining members answered local reads while writes stopped."),
                    new ChoiceWord.Valued<>(
                            new LocalReadGap(Duration.ZERO).id(),
                            "How long any member, affected or not, answered no local read.",
                            new Fields<Check>(
                                    List.of(SILENT_AT_MOST),
                                    values -> Optional.of(new LocalReadGap(values.get(SILENT_AT_MOST)))),
                            check -> check),
                    bare(new StaleLocalReads(), "The affected members answered local reads with stale data."),
                    new ChoiceWord.Valued<>(
                            new StalenessBound(Duration.ZERO).id(),
                            "How long before a local read its value may have been overwritten.",
                            new Fields<Check>(
                                    List.of(STALE_AT_MOST),
                                    values -> Optional.of(new StalenessBound(values.get(STALE_AT_MOST)))),
                            check -> check),
                    bare(
                            new SessionGuarantees(),
                            "No client is shown less than it wrote or read before, and no server less than its writes"
                                    + " follow."),
                    new ChoiceWord.Valued<>(
                            new BrokenGuarantees(Set.of()).id(),
                            "Which session guarantees must be broken, and no other one: what a server that lags does"
                                    + " to its readers.",
                            new ListShape<>("guarantee", GUARANTEE),
                            named -> new BrokenGuarantees(
                                    named.stream().map(LocatedValue::value).collect(Collectors.toSet()))),
                    bare(
                            new ElementsPersist(),
                            "Each inserted element is there, once, from when it is known (workload kind insert)."),
                    bare(
                            new BankInvariant(),
                            "All accounts hold the same sum in every snapshot (workload kind bank).")),
            Map.of(
                    new FaultEffective().id(),
                    "fault-effective is judged in every run that injects: remove the line",
                    new RedundancyReturns().id(),
                    "redundancy-returns is judged in every run that awaits it: remove the line",
                    new SecondaryLostWrites().id(),
                    "secondary-lost-writes is judged in every run that observes another store: remove the line"),
            Optional.empty());

    private ExpectSyntax() {}

    /** Returns why a check could never have a result with a given workload; empty if it could. */
    static Optional<String> undecidable(Check check, Workload workload) {
        boolean writes = workload.writesPercent() + workload.swapsPercent() > 0;
        boolean reads = workload.readsPercent() + workload.swapsPercent() > 0;
        boolean registers = workload.kind() != Workload.Kind.BANK;
        return switch (check) {
            case WriteGap gap -> unless(writes, check, "no call of the workload writes (reads: 100%)");
            case LostWrites lost -> unless(writes, check, "no call of the workload writes (reads: 100%)");
            case LossesSalvaged salvaged -> unless(writes, check, "no call of the workload writes (reads: 100%)");
            case RestoredToSnapshot back -> unless(writes, check, "no call of the workload writes (reads: 100%)");
            case WriteLatency latency -> unless(writes, check, "no call of the workload writes (reads: 100%)");
            case WritesStop stop -> unless(writes, check, "no call of the workload writes (reads: 100%)");
            case Linearizable linearizable ->
                unless(
                        writes && reads && registers,
                        check,
                        registers
                                ? "it needs calls that read and calls that write"
                                : "transfers and snapshots are no part of it; bank judges them");
            case Elections elections -> Optional.empty();
            case LocalReadsAnswer local -> Optional.empty();
            case LocalReadGap gap -> Optional.empty();
            case StaleLocalReads stale ->
                unless(
                        writes && registers,
                        check,
                        registers ? "no call of the workload writes (reads: 100%)" : ACCOUNTS);
            case StalenessBound staleness ->
                unless(writes && registers, check, registers ? "no call of the workload writes" : ACCOUNTS);
            case SessionGuarantees guarantees ->
                unless(writes && registers, check, registers ? "no call of the workload writes" : ACCOUNTS);
            case BrokenGuarantees guarantees ->
                unless(writes && registers, check, registers ? "no call of the workload writes" : ACCOUNTS);
            case ElementsPersist elements ->
                unless(
                        workload.kind() == Workload.Kind.INSERT && writes && workload.readsPercent() > 0,
                        check,
                        "it needs a workload of kind insert that reads and inserts");
            case BankInvariant bank ->
                unless(
                        workload.kind() == Workload.Kind.BANK && writes,
                        check,
                        "it needs a workload of kind bank that transfers");
            case FaultEffective effective -> Optional.empty();
            case RedundancyReturns returns -> Optional.empty();
            case SecondaryLostWrites secondary -> Optional.empty();
        };
    }

    /** Returns whether a check evaluates the values that local reads returned. */
    static boolean readsValuesLocally(Check check) {
        return switch (check) {
            case Linearizable _, StaleLocalReads _, StalenessBound _, SessionGuarantees _, BrokenGuarantees _ -> true;
            case WriteGap _,
                    LostWrites _,
                    LossesSalvaged _,
                    RestoredToSnapshot _,
                    WritesStop _,
                    WriteLatency _,
                    Elections _,
                    LocalReadsAnswer _,
                    LocalReadGap _,
                    ElementsPersist _,
                    BankInvariant _,
                    FaultEffective _,
                    RedundancyReturns _,
                    SecondaryLostWrites _ -> false;
        };
    }

    private static Optional<String> unless(boolean decidable, Check check, String reason) {
        return decidable
                ? Optional.empty()
                : Optional.of("%s could never be decided: %s".formatted(check.id(), reason));
    }

    private static ChoiceWord<Guarantee> guarantee(Guarantee guarantee, String doc) {
        return new ChoiceWord.Bare<>(guarantee.id(), doc, guarantee);
    }

    private static ChoiceWord<Check> bare(Check check, String doc) {
        return new ChoiceWord.Bare<>(check.id(), doc, check);
    }
}
