package muster.workloads.dynamo;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.engine.call.Operation;
import muster.engine.check.Quantities;
import muster.engine.workload.Caller;
import muster.engine.workload.OpenOperation;
import muster.engine.workload.ProgramContext;
import muster.engine.workload.Variant;
import muster.engine.workload.VariantHistory;
import muster.engine.workload.VariantResult;
import muster.engine.workload.WorkloadDefinition;

/** Clients at different nodes add items to one cart and remove some. The anomaly is an added item that is gone, or a removed one that is back. */
public record ShoppingCart() implements DynamoWorkload {
    public static final WorkloadDefinition DEFINITION = new WorkloadDefinition(
            "shopping-cart",
            "Clients of a leaderless store change one shopping cart.",
            16,
            List.of(),
            _ -> new ShoppingCart());

    private static final String KEY = "cart";
    private static final String ANOMALY = "wrong items";

    private static final Variant LAST_WINS = Variant.wrong(
            "last-write-wins",
            "last-write-wins",
            List.of(ANOMALY),
            "cart = get()\nput(cart + item)    # the later of two carts replaces the other");
    private static final Variant OR_SET = Variant.right(
            "or-set",
            "an OR-set",
            "add(item, unique tag)\nremove(item, the tags that get() showed)    # replicas merge by union");

    @Override
    public String kind() {
        return DEFINITION.kind();
    }

    @Override
    public List<Variant> variants() {
        return List.of(LAST_WINS, OR_SET);
    }

    @Override
    public Settings settings(Variant variant) {
        return new Settings(variant.wrong() ? "hybrid-clock" : "or-set", 1, 1, true);
    }

    @Override
    public String anomaly() {
        return ANOMALY;
    }

    @Override
    public void run(ProgramContext context) throws InterruptedException {
        AtomicInteger next = new AtomicInteger();
        context.parallel(context.eachClient(client -> () -> {
            Caller caller = context.connect(
                    client, context.members().get(client % context.members().size()));
            while (context.running()) {
                Optional<Siblings> read = Siblings.of(caller.call("get", KEY));
                if (read.isPresent()) {
                    change(context, client, caller, read.get(), "item" + next.incrementAndGet());
                }
                context.pace();
            }
        }));
        DynamoWorkload.readFinally(context, KEY);
    }

    private static void change(ProgramContext context, int client, Caller connection, Siblings read, String fresh)
            throws InterruptedException {
        List<String> cart = new ArrayList<>(items(read));
        boolean removes = !cart.isEmpty() && ThreadLocalRandom.current().nextInt(3) == 0;
        String item = removes ? cart.remove(ThreadLocalRandom.current().nextInt(cart.size())) : fresh;
        if (!removes) {
            cart.add(item);
        }
        OpenOperation change = context.begin(client, removes ? "remove-item" : "add-item", item);
        Caller caller = connection.under(change);
        change.end((context.variant().wrong()
                        ? caller.call("put", KEY, String.join("+", cart), read.context())
                        : caller.call(removes ? "remove" : "put", KEY, item, read.context()))
                .outcome());
    }

    private static List<String> items(Siblings read) {
        return read.values().stream()
                .flatMap(value -> Stream.of(value.split("\\+")))
                .filter(item -> !item.isEmpty())
                .toList();
    }

    @Override
    public VariantResult judge(VariantHistory history) {
        VariantResult.Builder result = history.result();
        Optional<Siblings> end = DynamoWorkload.finalRead(history);
        if (end.isEmpty()) {
            return result.undecided("the cart was not read at the end");
        }
        Set<String> cart = new HashSet<>(items(end.get()));
        Set<String> removed =
                history.of("remove-item").stream().map(Operation::argument).collect(Collectors.toSet());
        List<Operation> added = history.acknowledged("add-item");
        List<Operation> gone = added.stream()
                .filter(add -> !cart.contains(add.argument()) && !removed.contains(add.argument()))
                .toList();
        List<Operation> back = history.acknowledged("remove-item").stream()
                .filter(remove -> cart.contains(remove.argument()))
                .toList();
        Optional<Operation> lost = gone.stream()
                .filter(add -> DynamoWorkload.anyDuringFault(history, List.of(add)))
                .findFirst()
                .or(() -> gone.stream().findFirst());
        lost.ifPresent(add -> {
            result.show(add, "adds %s: acknowledged".formatted(add.argument()));
            added.stream()
                    .filter(other -> other.id() > add.id() && cart.contains(other.argument()))
                    .findFirst()
                    .ifPresent(other -> result.show(
                            other, "adds %s to a cart without it: acknowledged".formatted(other.argument())));
            history.acknowledged("final-get")
                    .forEach(get -> result.show(
                            get, "reads the cart: %s is gone, and nobody removed it".formatted(add.argument())));
        });
        result.instanceOf("lost items", "An item that was added stays in the cart until somebody removes it.");
        back.stream().findFirst().ifPresent(remove -> {
            result.show(remove, "removes %s: acknowledged".formatted(remove.argument()));
            history.acknowledged("final-get")
                    .forEach(get -> result.show(
                            get, "reads the cart: %s is back, and nobody added it again".formatted(remove.argument())));
        });
        return result.instanceOf("returned items", "An item that was removed stays out of the cart.")
                .figure("items added", added.size())
                .figure("added, but gone", gone.size())
                .figure("removed, but back", back.size())
                .undecidedIf(!DynamoWorkload.anyDuringFault(history, added), "no item was added during the fault")
                .anomaly(ANOMALY, (long) gone.size() + back.size())
                .build(
                        gone.isEmpty() && back.isEmpty()
                                ? "the cart had exactly the right items"
                                : "the cart lost %s, and %s came back"
                                        .formatted(
                                                Quantities.count(gone.size(), "item"),
                                                Quantities.count(back.size(), "removed item")));
    }
}
