package muster.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import muster.engine.call.Balances;
import muster.engine.call.Operation;
import muster.engine.call.Outcome;
import muster.engine.call.RecoveredWrite;
import muster.engine.call.RefusalCode;
import muster.engine.call.Transfer;
import muster.engine.member.LeadershipView;
import muster.engine.member.Member;
import muster.engine.member.StatusSample;
import muster.engine.shape.QuantityFormat;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The contract of every store, with all members up and one agreed leader. */
public abstract class StoreContract {

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final AtomicLong RUNS = new AtomicLong();

    private final String run =
            "contract-%d-%d".formatted(ProcessHandle.current().pid(), RUNS.getAndIncrement());
    private final AtomicLong ops = new AtomicLong();

    /** The store, connected to running members with a leader. All tests of a class may share one object. */
    protected abstract Store store();

    /** The members of the store. */
    protected abstract List<Member> members();

    /** The member that answers writes of a client of this member. It is another one only if the store's clients redirect writes. */
    protected Member answering(Member asked) {
        return asked;
    }

    /** True if the store supports accounts. Otherwise its refusals must contain its name. */
    protected boolean keepsAccounts() {
        return true;
    }

    /** The number of concurrent writes to a few registers that the store can complete in time. */
    protected int writesUnderWay() {
        return 100;
    }

    @BeforeEach
    void prepare() throws InterruptedException {
        store().prepare(run, LIMIT);
    }

    @AfterEach
    void remove() throws InterruptedException {
        assertThat(store().remove(run, LIMIT).left()).isZero();
    }

    @Test
    void unwrittenRegister_readsAsNull() throws Exception {
        Outcome read = call(members().getFirst(), Operation.Kind.READ, "k0", null, null);
        assertThat(acked(read).value()).isNull();
    }

    @Test
    void write_isReadThroughEveryMember() throws Exception {
        assertThat(acked(call(members().getFirst(), Operation.Kind.WRITE, "k0", "v1", null))
                        .value())
                .isEqualTo("v1");
        for (Member member : members()) {
            assertThat(acked(call(member, Operation.Kind.READ, "k0", null, null))
                            .value())
                    .isEqualTo("v1");
            assertThat(acked(call(member, Operation.Kind.READ, "k1", null, null))
                            .value())
                    .isNull();
        }
    }

    @Test
    void stamp_namesAnsweringMemberAndIncreases() throws Exception {
        for (Member member : members()) {
            store().inspect(member, 0, LIMIT);
        }
        Outcome.Acked first = acked(call(members().getFirst(), Operation.Kind.WRITE, "k0", "v1", null));
        Outcome.Acked second = acked(call(members().getLast(), Operation.Kind.WRITE, "k0", "v2", null));
        assertThat(first.stamp().member())
                .isEqualTo(answering(members().getFirst()).name());
        assertThat(second.stamp().member())
                .isEqualTo(answering(members().getLast()).name());
        assertThat(second.stamp().epoch()).isGreaterThanOrEqualTo(first.stamp().epoch());
        assertThat(second.stamp().position()).isGreaterThan(first.stamp().position());
    }

    @Test
    void compareAndSet_replacesOnlyExpectedValue() throws Exception {
        Member member = members().getFirst();
        assertThat(acked(call(member, Operation.Kind.COMPARE_AND_SET, "k0", "v1", "v0"))
                        .value())
                .as("nothing stands there")
                .isNull();
        acked(call(member, Operation.Kind.WRITE, "k0", "v2", null));
        assertThat(acked(call(member, Operation.Kind.COMPARE_AND_SET, "k0", "v3", "v1"))
                        .value())
                .as("the current value is returned")
                .isEqualTo("v2");
        assertThat(acked(call(member, Operation.Kind.COMPARE_AND_SET, "k0", "v4", "v2"))
                        .value())
                .isEqualTo("v4");
        assertThat(acked(call(member, Operation.Kind.READ, "k0", null, null)).value())
                .isEqualTo("v4");
        assertThat(store().readBack(run, LIMIT))
                .extracting(RecoveredWrite::value)
                .containsExactlyInAnyOrder("v2", "v4");
    }

    @Test
    void localRead_returnsEarlierWrite() throws Exception {
        Member member = members().getFirst();
        try (Client client = store().open(run, member)) {
            outcome(client, Operation.Kind.WRITE, "k0", "v1", null);
            assertThat(acked(outcome(client, Operation.Kind.READ, "k0", null, null))
                            .value())
                    .isEqualTo("v1");
            assertThat(acked(outcome(client, Operation.Kind.LOCAL_READ, "k0", null, null))
                            .value())
                    .isEqualTo("v1");
        }
    }

    @Test
    void insert_createsElementOnce() throws Exception {
        Member member = members().getFirst();
        assertThat(acked(call(member, Operation.Kind.READ, "e0", null, null)).value())
                .isNull();
        assertThat(acked(call(member, Operation.Kind.INSERT, "e0", "v0", null)).value())
                .isEqualTo("v0");
        assertThat(call(member, Operation.Kind.INSERT, "e0", "v1", null)).isInstanceOf(Outcome.Refused.class);
        assertThat(acked(call(member, Operation.Kind.READ, "e0", null, null)).value())
                .isEqualTo("v0");
        assertThat(store().readBack(run, LIMIT))
                .extracting(RecoveredWrite::value)
                .containsExactly("v0");
    }

    @Test
    void transfer_movesAmountOrIsRefused() throws Exception {
        Member member = members().getFirst();
        String transfer = new Transfer("a0", "a1", 7).text();
        if (!keepsAccounts()) {
            for (Operation.Kind kind :
                    List.of(Operation.Kind.TRANSFER, Operation.Kind.SNAPSHOT, Operation.Kind.LOCAL_SNAPSHOT)) {
                assertThat(call(member, kind, Call.ALL_ACCOUNTS, kind.mutates() ? transfer : null, null))
                        .isInstanceOfSatisfying(
                                Outcome.Refused.class,
                                refused -> assertThat(refused.why()).contains(store().name()));
            }
            return;
        }
        assertThat(acked(call(member, Operation.Kind.SNAPSHOT, Call.ALL_ACCOUNTS, null, null))
                        .value())
                .isNull();
        assertThat(acked(call(member, Operation.Kind.TRANSFER, Call.ALL_ACCOUNTS, transfer, null))
                        .value())
                .isEqualTo(transfer);
        String other = new Transfer("a2", "a0", 9).text();
        acked(call(members().getLast(), Operation.Kind.TRANSFER, Call.ALL_ACCOUNTS, other, null));
        assertThat(acked(call(member, Operation.Kind.SNAPSHOT, Call.ALL_ACCOUNTS, null, null))
                        .value())
                .isEqualTo("a0=2 a1=7 a2=-9");
        assertThat(acked(call(member, Operation.Kind.LOCAL_SNAPSHOT, Call.ALL_ACCOUNTS, null, null))
                        .value())
                .isEqualTo("a0=2 a1=7 a2=-9");
        assertThat(store().readBack(run, LIMIT))
                .extracting(RecoveredWrite::value)
                .containsExactlyInAnyOrder(transfer, other);
    }

    @Test
    void concurrentTransfers_keepSum() throws Exception {
        if (!keepsAccounts()) {
            assertThat(call(members().getFirst(), Operation.Kind.SNAPSHOT, Call.ALL_ACCOUNTS, null, null)
                            .acknowledged())
                    .isFalse();
            return;
        }
        List<CompletableFuture<Outcome>> transfers = new ArrayList<>();
        List<CompletableFuture<Outcome>> snapshots = new ArrayList<>();
        try (Client client = store().open(run, members().getFirst())) {
            for (int i = 0; i < 300; i++) {
                String transfer = new Transfer("a" + i % 3, "a" + (i + 1 + i % 2) % 3, i + 1).text();
                transfers.add(client.send(
                        new Call(i, Operation.Kind.TRANSFER, Call.ALL_ACCOUNTS, transfer, null),
                        QuantityFormat.DEADLINE_LIMIT));
                snapshots.add(client.send(
                        new Call(1_000 + i, Operation.Kind.SNAPSHOT, Call.ALL_ACCOUNTS, null, null),
                        QuantityFormat.DEADLINE_LIMIT));
                if (i % 8 == 7) {
                    transfers.getLast().get(LIMIT.toSeconds(), TimeUnit.SECONDS);
                }
            }
            for (CompletableFuture<Outcome> answer : transfers) {
                acked(answer.get(LIMIT.toSeconds(), TimeUnit.SECONDS));
            }
            for (CompletableFuture<Outcome> answer : snapshots) {
                if (answer.get(LIMIT.toSeconds(), TimeUnit.SECONDS) instanceof Outcome.Acked acked
                        && acked.value() != null) {
                    assertThat(Balances.parse(acked.value()))
                            .hasValueSatisfying(
                                    balances -> assertThat(balances.sum()).isZero());
                }
            }
        }
        assertThat(store().readBack(run, LIMIT)).hasSize(300);
    }

    @Test
    void readBack_findsEveryWriteOnce() throws Exception {
        int writes = 2_300;
        List<CompletableFuture<Outcome>> answers = new ArrayList<>();
        try (Client client = store().open(run, members().getFirst())) {
            for (int i = 0; i < writes; i++) {
                answers.add(client.send(
                        new Call(i, Operation.Kind.WRITE, "k" + i % 7, "v" + i, null), QuantityFormat.DEADLINE_LIMIT));
                if ((i + 1) % writesUnderWay() == 0) {
                    for (CompletableFuture<Outcome> answer : answers.subList(i + 1 - writesUnderWay(), i + 1)) {
                        answer.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
                    }
                }
            }
            for (CompletableFuture<Outcome> answer : answers) {
                acked(answer.get(LIMIT.toSeconds(), TimeUnit.SECONDS));
            }
        }
        List<RecoveredWrite> found = store().readBack(run, LIMIT).stream()
                .sorted(Comparator.comparingLong(RecoveredWrite::op))
                .toList();
        assertThat(found).hasSize(writes);
        for (int i = 0; i < writes; i++) {
            assertThat(found.get(i).op()).isEqualTo(i);
            assertThat(found.get(i).value()).isEqualTo("v" + i);
            assertThat(found.get(i).copies()).isOne();
        }
        Map<Long, List<RecoveredWrite>> registers =
                found.stream().collect(Collectors.groupingBy(write -> write.op() % 7));
        assertThat(registers.values())
                .as("the writes of one register are in an order")
                .allSatisfy(ofOne -> assertThat(
                                ofOne.stream().map(write -> write.stamp().position()))
                        .doesNotHaveDuplicates());
    }

    @Test
    void remove_deletesOnlyDataOfRun() throws Exception {
        String other = run + "0";
        store().prepare(other, LIMIT);
        try (Client client = store().open(other, members().getFirst())) {
            acked(client.send(new Call(0, Operation.Kind.WRITE, "k0", "other", null), QuantityFormat.DEADLINE_LIMIT)
                    .get(10, TimeUnit.SECONDS));
        }
        acked(call(members().getFirst(), Operation.Kind.WRITE, "k0", "v1", null));
        Store.Removal removal = store().remove(run, LIMIT);
        assertThat(removal.keys()).isPositive();
        assertThat(removal.left()).isZero();
        assertThat(store().readBack(run, LIMIT)).isEmpty();
        assertThat(store().readBack(other, LIMIT)).hasSize(1);
        assertThat(store().remove(other, LIMIT).left()).isZero();
        assertThat(store().remove(other, LIMIT)).as("again, without effect").isEqualTo(new Store.Removal(0, 0));
    }

    @Test
    void closedClient_answersWithoutHanging() throws Exception {
        Client client = store().open(run, members().getFirst());
        acked(outcome(client, Operation.Kind.WRITE, "k0", "v1", null));
        CompletableFuture<Outcome> underWay = client.send(
                new Call(ops.getAndIncrement(), Operation.Kind.WRITE, "k0", "v2", null), QuantityFormat.DEADLINE_LIMIT);
        client.close();
        underWay.get(5, TimeUnit.SECONDS);
        CompletableFuture<Outcome> after = client.send(
                new Call(ops.getAndIncrement(), Operation.Kind.READ, "k0", null, null), QuantityFormat.DEADLINE_LIMIT);
        assertThat(after.get(5, TimeUnit.SECONDS))
                .isInstanceOfSatisfying(
                        Outcome.Refused.class,
                        refused -> assertThat(refused.code()).isEqualTo(RefusalCode.NOT_SENT));
    }

    @Test
    void members_agreeOnLeaderAndServe() throws Exception {
        List<StatusSample> samples = new ArrayList<>();
        for (Member member : members()) {
            samples.add(store().inspect(member, System.nanoTime(), LIMIT));
            assertThat(store().serve(member, LIMIT).acknowledged()).isTrue();
            assertThat(store().serveLocally(member, LIMIT).acknowledged()).isTrue();
        }
        assertThat(new LeadershipView(samples).leadership())
                .isInstanceOfSatisfying(
                        LeadershipView.AgreedLeader.class,
                        agreed -> assertThat(agreed.supporters())
                                .isEqualTo(members().size()));
        for (StatusSample sample : samples) {
            assertThat(sample.askedNanos()).isLessThanOrEqualTo(sample.answeredNanos());
            StatusSample.MemberState state = Objects.requireNonNull(sample.state());
            assertThat(state.version()).isNotBlank();
            assertThat(state.id()).isNotBlank();
            assertThat(state.term()).isPositive();
            assertThat(state.applied()).isLessThanOrEqualTo(state.index());
        }
    }

    @Test
    void instrument_describesProbes() {
        assertThat(store().name()).isNotBlank();
        assertThat(store().instrument())
                .isNotEmpty()
                .allSatisfy(line -> assertThat(line).doesNotContain("\n").isNotBlank());
    }

    private Outcome call(
            Member member, Operation.Kind kind, String key, @Nullable String argument, @Nullable String expected)
            throws Exception {
        try (Client client = store().open(run, member)) {
            return outcome(client, kind, key, argument, expected);
        }
    }

    private Outcome outcome(
            Client client, Operation.Kind kind, String key, @Nullable String argument, @Nullable String expected)
            throws Exception {
        return client.send(
                        new Call(ops.getAndIncrement(), kind, key, argument, expected), QuantityFormat.DEADLINE_LIMIT)
                .get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    private static Outcome.Acked acked(Outcome outcome) {
        assertThat(outcome).isInstanceOf(Outcome.Acked.class);
        return (Outcome.Acked) outcome;
    }
}
