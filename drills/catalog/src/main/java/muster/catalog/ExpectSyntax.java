package muster.catalog;

import static muster.engine.workload.CallCapability.ACCOUNTS;
import static muster.engine.workload.CallCapability.ELEMENTS;
import static muster.engine.workload.CallCapability.LOCAL_READS;
import static muster.engine.workload.CallCapability.READS;
import static muster.engine.workload.CallCapability.READ_BACK;
import static muster.engine.workload.CallCapability.REGISTERS;
import static muster.engine.workload.CallCapability.WRITES;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import muster.engine.check.AsPredicted;
import muster.engine.check.BankInvariant;
import muster.engine.check.BrokenGuarantees;
import muster.engine.check.Check;
import muster.engine.check.DrainCompletes;
import muster.engine.check.DurationLimit;
import muster.engine.check.Elections;
import muster.engine.check.ElementsPersist;
import muster.engine.check.FaultEffective;
import muster.engine.check.Linearizable;
import muster.engine.check.LocalReadGap;
import muster.engine.check.LocalReadsAnswer;
import muster.engine.check.LossesSalvaged;
import muster.engine.check.LostWrites;
import muster.engine.check.ProbeGap;
import muster.engine.check.RedundancyReturns;
import muster.engine.check.RestoredToArchive;
import muster.engine.check.RestoredToMark;
import muster.engine.check.RestoredToSnapshot;
import muster.engine.check.SecondaryLostWrites;
import muster.engine.check.ServiceReturns;
import muster.engine.check.SessionGuarantees;
import muster.engine.check.StaleLocalReads;
import muster.engine.check.StalenessBound;
import muster.engine.check.WorkloadCheck;
import muster.engine.check.WriteGap;
import muster.engine.check.WriteLatency;
import muster.engine.check.WritesStop;
import muster.engine.check.session.Guarantee;
import muster.engine.shape.Choice;
import muster.engine.shape.Field;
import muster.engine.shape.Fields;
import muster.engine.shape.IntegerShape;
import muster.engine.shape.Keyword;
import muster.engine.shape.ListShape;
import muster.engine.shape.LocatedValue;
import muster.engine.shape.QuantityFormat;
import muster.engine.workload.CallCapability;
import muster.engine.workload.ReadWriteWorkload;
import muster.engine.workload.Workload;

/** Defines the checks of the field {@code expect}. */
final class ExpectSyntax {

    private static final Field<DurationLimit> GAP_AT_MOST = new Field<>(
            "at-most",
            "Limit: a duration, or the plan's prediction.",
            new Choice<DurationLimit>(
                    "limit",
                    List.of(new Keyword.WithoutValue<>(
                            "predicted",
                            "The prediction from the cluster's timers, including one split vote.",
                            new DurationLimit.Predicted())),
                    Map.of(),
                    Optional.of(QuantityFormat.LENGTH.as(DurationLimit.Fixed::new))));

    private static final Field<Integer> ELECTIONS_AT_MOST =
            new Field<>("at-most", "How many new leaders.", new IntegerShape(0, 100));

    private static final Field<Duration> SILENT_AT_MOST =
            new Field<>("at-most", "How long at most.", QuantityFormat.LENGTH);

    private static final Field<Duration> LATENCY_AT_MOST =
            new Field<>("at-most", "Limit for the median.", QuantityFormat.LENGTH);

    private static final Field<Duration> STALE_AT_MOST =
            new Field<>("at-most", "How long at most.", QuantityFormat.LENGTH);

    private static final Field<String> PROBE =
            new Field<>("probe", "The probe; without it, every probe.", ProbeSyntax.PROBE_NAME, Optional.of(""));

    private static final Choice<Guarantee> GUARANTEE = new Choice<>(
            "guarantee",
            List.of(
                    guarantee(Guarantee.READ_YOUR_WRITES, "A read shows the client's own earlier writes."),
                    guarantee(
                            Guarantee.MONOTONIC_READS,
                            "A read never returns older data than the client's earlier reads."),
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
                    new Keyword.WithValue<>(
                            new WriteGap(new DurationLimit.Predicted()).id(),
                            "How long no write was acknowledged.",
                            new Fields<Check>(
                                    List.of(GAP_AT_MOST), values -> Optional.of(new WriteGap(values.get(GAP_AT_MOST)))),
                            check -> check),
                    new Keyword.WithValue<>(
                            new LostWrites(0).id(),
                            "How many acknowledged writes may be missing from the store after recovery.",
                            new IntegerShape(0, 1_000_000),
                            allowed -> new LostWrites(allowed)),
                    plain(
                            new LossesSalvaged(),
                            "Each acknowledged write that is missing after recovery was salvaged from the losing"
                                    + " side."),
                    plain(
                            new RestoredToSnapshot(),
                            "A restore discards exactly the writes that were acknowledged after the snapshot."),
                    plain(new RestoredToArchive(), "A restore loses only unarchived writes, within archive_timeout."),
                    plain(new RestoredToMark(), "A restore discards exactly the writes after the mark."),
                    plain(new Linearizable(), "The history of each register is linearizable."),
                    new Keyword.WithValue<>(
                            new Elections(0).id(),
                            "How often a new leader was elected.",
                            new Fields<Check>(
                                    List.of(ELECTIONS_AT_MOST),
                                    values -> Optional.of(new Elections(values.get(ELECTIONS_AT_MOST)))),
                            check -> check),
                    new Keyword.WithValue<>(
                            new WriteLatency(Duration.ZERO).id(),
                            "Median write latency during a fault.",
                            new Fields<Check>(
                                    List.of(LATENCY_AT_MOST),
                                    values -> Optional.of(new WriteLatency(values.get(LATENCY_AT_MOST)))),
                            check -> check),
                    plain(new WritesStop(), "No write was acknowledged while the fault was held."),
                    plain(new LocalReadsAnswer(), "The remaining members answered local reads while writes stopped."),
                    new Keyword.WithValue<>(
                            new LocalReadGap(Duration.ZERO).id(),
                            "How long any member, affected or not, answered no local read.",
                            new Fields<Check>(
                                    List.of(SILENT_AT_MOST),
                                    values -> Optional.of(new LocalReadGap(values.get(SILENT_AT_MOST)))),
                            check -> check),
                    plain(new StaleLocalReads(), "The affected members answered local reads with stale data."),
                    new Keyword.WithValue<>(
                            new StalenessBound(Duration.ZERO).id(),
                            "Maximum staleness of local reads.",
                            new Fields<Check>(
                                    List.of(STALE_AT_MOST),
                                    values -> Optional.of(new StalenessBound(values.get(STALE_AT_MOST)))),
                            check -> check),
                    plain(
                            new SessionGuarantees(),
                            "Read-your-writes, monotonic reads, monotonic writes and writes-follow-reads hold."),
                    new Keyword.WithValue<>(
                            new BrokenGuarantees(Set.of()).id(),
                            "Session guarantees that a lagging server is expected to violate. All others must hold.",
                            new ListShape<>("guarantee", GUARANTEE),
                            named -> new BrokenGuarantees(
                                    named.stream().map(LocatedValue::value).collect(Collectors.toSet()))),
                    plain(
                            new ElementsPersist(),
                            "Each inserted element is stored exactly once after it is confirmed (workload kind insert)."),
                    plain(
                            new BankInvariant(),
                            "All accounts hold the same total in every snapshot (workload kind bank)."),
                    new Keyword.WithValue<>(
                            new ProbeGap("", Duration.ZERO).id(),
                            "How long all or some calls of a probe failed.",
                            new Fields<Check>(
                                    List.of(PROBE, SILENT_AT_MOST),
                                    values -> Optional.of(new ProbeGap(values.get(PROBE), values.get(SILENT_AT_MOST)))),
                            check -> check),
                    plain(new AsPredicted(), "Each probe saw what was predicted before the first fault.")),
            Map.of(
                    new FaultEffective().id(),
                    "fault-effective is checked in every run that injects: remove the line",
                    new RedundancyReturns().id(),
                    "redundancy-returns is checked in every run that awaits it: remove the line",
                    new DrainCompletes().id(),
                    "drain-completes is checked in every run that drains: remove the line",
                    ServiceReturns.ID,
                    "service-returns is checked in every run that ends with a steady step: remove the line",
                    new SecondaryLostWrites().id(),
                    "secondary-lost-writes is checked in every run that observes another store: remove the line"),
            Optional.empty());

    private ExpectSyntax() {}

    /** Returns why a check could never have a result with a given workload; empty if it could. */
    static Optional<String> undecidable(Check check, Workload workload) {
        if (workload.checks().stream().anyMatch(own -> own.id().equals(check.id()))) {
            return Optional.of("%s is checked in every run of this workload: remove the line".formatted(check.id()));
        }
        return needs(check).stream()
                .filter(need -> !workload.capabilities().contains(need))
                .findFirst()
                .map(need -> "%s could never be decided: %s".formatted(check.id(), lack(need, workload)));
    }

    private static List<CallCapability> needs(Check check) {
        return switch (check) {
            case WriteGap _, WriteLatency _, WritesStop _ -> List.of(WRITES);
            case LostWrites _, LossesSalvaged _, RestoredToSnapshot _, RestoredToArchive _, RestoredToMark _ ->
                List.of(READ_BACK, WRITES);
            case Linearizable _ -> List.of(REGISTERS, WRITES, READS);
            case LocalReadsAnswer _, LocalReadGap _ -> List.of(LOCAL_READS);
            case StaleLocalReads _, StalenessBound _, SessionGuarantees _, BrokenGuarantees _ ->
                List.of(LOCAL_READS, REGISTERS, WRITES);
            case ElementsPersist _ -> List.of(ELEMENTS, WRITES, READS);
            case BankInvariant _ -> List.of(ACCOUNTS, WRITES);
            case Elections _,
                    ProbeGap _,
                    AsPredicted _,
                    DrainCompletes _,
                    FaultEffective _,
                    RedundancyReturns _,
                    ServiceReturns _,
                    SecondaryLostWrites _,
                    WorkloadCheck _ -> List.of();
        };
    }

    private static String lack(CallCapability need, Workload workload) {
        return switch (need) {
            case WRITES ->
                "no call of the workload writes" + (workload instanceof ReadWriteWorkload ? " (reads: 100%)" : "");
            case READS -> "it needs calls that read and calls that write";
            case REGISTERS ->
                workload.capabilities().contains(ACCOUNTS)
                        ? "transfers and snapshots are not register operations; use the check bank"
                        : "the calls of %s are not register operations; remove the line".formatted(workload.kind());
            case LOCAL_READS -> "%s makes no local reads; remove the line".formatted(workload.kind());
            case READ_BACK ->
                "the writes of %s cannot be read back; its own checks account for them".formatted(workload.kind());
            case ELEMENTS -> "it needs a workload of kind insert that reads and inserts";
            case ACCOUNTS -> "it needs a workload of kind bank that transfers";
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
                    RestoredToArchive _,
                    RestoredToMark _,
                    WritesStop _,
                    WriteLatency _,
                    Elections _,
                    LocalReadsAnswer _,
                    LocalReadGap _,
                    ElementsPersist _,
                    BankInvariant _,
                    ProbeGap _,
                    AsPredicted _,
                    DrainCompletes _,
                    FaultEffective _,
                    WorkloadCheck _,
                    RedundancyReturns _,
                    ServiceReturns _,
                    SecondaryLostWrites _ -> false;
        };
    }

    private static Keyword<Guarantee> guarantee(Guarantee guarantee, String doc) {
        return new Keyword.WithoutValue<>(guarantee.id(), doc, guarantee);
    }

    private static Keyword<Check> plain(Check check, String doc) {
        return new Keyword.WithoutValue<>(check.id(), doc, check);
    }
}
