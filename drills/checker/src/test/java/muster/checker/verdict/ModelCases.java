package muster.checker.verdict;

import static muster.checker.verdict.Histories.edn;
import static muster.checker.verdict.Histories.sequential;

import java.util.List;
import muster.checker.model.ModelKind;

/** Histories of one model that hold, that are broken, and that lack evidence. A model does not compile without all three. */
record ModelCases(List<String> holds, List<String> broken, List<String> undecided) {
    private static final String TRANSFER = "transfer {:from 0, :to 1, :amount 6}";

    static ModelCases of(ModelKind model) {
        return switch (model) {
            case REGISTER ->
                new ModelCases(
                        List.of(
                                sequential("write 1", "write 2", "read 2"),
                                sequential("write 1", "cas [1 2]"),
                                unanswered("write 1") + sequential("read 1")),
                        List.of(sequential("write 1", "write 2", "read 1"), sequential("write 1", "cas [2 3]")),
                        List.of(
                                sequential("write 1", "write 2"),
                                sequential("write 1", "read nil"),
                                sequential("cas [nil 1]"),
                                unanswered("write 1") + failed("read nil")));
            case KV ->
                new ModelCases(
                        List.of(
                                sequential("append \"a\"", "append \"b\"", "read \"ab\""),
                                sequential("put 1", "delete nil", "read nil")),
                        List.of(
                                sequential("append \"a\"", "append \"b\"", "read \"a\""),
                                sequential("put 1", "delete nil", "read 1")),
                        List.of(
                                sequential("append \"a\"", "put \"b\"", "delete nil"),
                                sequential("read nil", "append \"a\""),
                                unanswered("append \"a\"") + sequential("read \"\"")));
            case MUTEX ->
                new ModelCases(
                        List.of(
                                sequential("acquire nil", "release nil", "acquire nil"),
                                sequential("acquire nil") + failed("acquire nil")),
                        List.of(sequential("acquire nil", "acquire nil")),
                        List.of(
                                sequential("acquire nil", "release nil"),
                                failed("acquire nil") + failed("acquire nil"),
                                sequential("acquire nil") + unanswered("acquire nil")));
            case SET ->
                new ModelCases(
                        List.of(
                                sequential("add 1", "add 2", "read [1 2]"),
                                unanswered("add 1") + sequential("read [1]")),
                        List.of(sequential("add 1", "add 2", "read [2]")),
                        List.of(
                                sequential("add 1", "add 2"),
                                sequential("read []", "add 1"),
                                unanswered("add 1") + failed("add 2") + sequential("read []")));
            case COUNTER ->
                new ModelCases(
                        List.of(sequential("add 1", "add 2", "read 3"), unanswered("add 1") + sequential("read 1")),
                        List.of(sequential("add 1", "add 2", "read 1")),
                        List.of(
                                sequential("add 1") + failed("read nil"),
                                sequential("read 0", "add 1"),
                                unanswered("add 1") + sequential("read 0")));
            case QUEUE ->
                new ModelCases(
                        List.of(
                                sequential("enqueue 1", "enqueue 2", "dequeue 1", "drain [2]", "dequeue nil"),
                                sequential("enqueue 1", "enqueue 2")
                                        + unanswered("dequeue nil")
                                        + sequential("dequeue 2")),
                        List.of(
                                sequential("enqueue 1", "dequeue 1", "dequeue 1"),
                                sequential("enqueue 1", "enqueue 2", "drain [2 1]"),
                                sequential("enqueue 1", "drain [1 2]"),
                                sequential("enqueue 1", "drain []")),
                        List.of(sequential("enqueue 1", "enqueue 2"), sequential("dequeue nil", "enqueue 1")));
            case LIST_APPEND ->
                new ModelCases(
                        List.of(
                                sequential("txn [[:append 0 1]]", "txn [[:r 0 [1]]]"),
                                unanswered("txn [[:append 0 1]]") + sequential("txn [[:r 0 [1]]]")),
                        List.of(sequential("txn [[:append 0 1]]", "txn [[:r 0 []]]")),
                        List.of(
                                sequential("txn [[:append 0 1]]"),
                                unanswered("txn [[:append 0 1]]") + sequential("txn [[:r 0 []]]")));
            case RW_REGISTER ->
                new ModelCases(
                        List.of(sequential("txn [[:w 0 1]]", "txn [[:r 0 1]]")),
                        List.of(sequential("txn [[:w 0 1]]", "txn [[:w 0 2]]", "txn [[:r 0 1]]")),
                        List.of(sequential("txn [[:r 0 nil]]", "txn [[:w 0 1]]")));
            case BANK ->
                new ModelCases(
                        List.of(sequential("read {0 9, 1 1}", TRANSFER, "read {0 3, 1 7}")),
                        List.of(sequential("read {0 9, 1 1}", TRANSFER, "read {0 9, 1 1}")),
                        List.of(
                                sequential(TRANSFER),
                                sequential(TRANSFER, "read {0 3, 1 7}"),
                                failed(TRANSFER) + sequential("read {0 9, 1 1}", "read {0 9, 1 1}")));
        };
    }

    /** Gives each event a field with the key. */
    static String withKeyField(String history, int key) {
        return history.replace("}\n", ", :key %d}\n".formatted(key));
    }

    /** Makes each value {@code [key value]}. */
    static String withTuples(String history, int key) {
        return history.replaceAll(":value (.*)}\n", ":value [%d $1]}\n".formatted(key));
    }

    private static String failed(String operation) {
        return edn("1 invoke " + operation, "1 fail " + operation);
    }

    private static String unanswered(String operation) {
        return edn("2 invoke " + operation, "2 info " + operation);
    }
}
