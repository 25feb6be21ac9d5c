package muster.study.exam;

import java.util.List;

/** The essays to choose from. */
public final class Essays {

    /** The essay of the exit test. */
    public static final Exercise BILLING = new Exercise(
            "billing",
            "Consistent reads for billing, in several regions",
            90,
            "A service runs in several regions, and its billing needs strongly consistent reads. Go through the trade-offs by CAP and"
                    + " PACELC, propose an architecture, and defend it.",
            "Does it say which reads must be linearizable, such as the balance before a charge, and which may be stale?",
            "Does it treat CAP as a choice between linearizability and availability during a partition, not as two out of three?",
            "Does it say what the customers of a region in the minority see during a partition?",
            "Does it place the design in PACELC, with a figure for the round trip between regions that consistency costs on a healthy day?",
            "Does a majority of the replicas survive the loss of any one region: three regions, or two and a witness?",
            "Does it say how a read becomes linearizable (a leader that confirms its majority, or a lease that trusts clocks), and why an"
                    + " asynchronous replica cannot serve it?",
            "Does it state the RPO and the RTO, who fails over, and how the old leader is fenced?",
            "Is a charge safe to retry after a timeout, for example by an idempotency key?",
            "Does it reject an alternative with a reason, such as last-write-wins between regions, and say what would change the decision?",
            "Does it support a claim with a figure that you measured?");

    /** The essay of the ninth check. */
    public static final Exercise EXACTLY_ONCE = new Exercise(
            "exactly-once",
            "Exactly-once delivery is a lie",
            90,
            "Explain why no system can deliver each message exactly once over a network that can fail, and what to build instead.",
            "Does it show that a sender cannot tell a lost request from a lost acknowledgement (the two generals)?",
            "Does it derive the two choices from that: at most once can lose, at least once can duplicate?",
            "Does it separate the delivery of a message from its effect, which can happen exactly once?",
            "Does the sender choose the idempotency key, and keep it across retries?",
            "Does the receiver store that key in the same transaction as the effect, and does it say for how long?",
            "Does it explain why writing to a database and a broker is not atomic, and how an outbox helps?",
            "Does it say where a product's \"exactly once\" ends, such as Kafka's at an e-mail or a payment outside Kafka?",
            "Does it use a run of yours, in which a write had an unknown outcome?");

    private static final Exercise TWO_STORES = new Exercise(
            "two-stores",
            "Two stores, one decision",
            90,
            "A small company runs K3s on three servers and wants to store its orders. Explain to a colleague who knows"
                    + " neither store what etcd and PostgreSQL guarantee, what happens to each when a server dies, when the"
                    + " network splits and when a disk is full, and what you would store where. Support each claim with a"
                    + " figure that you measured.",
            "Does it say when each store acknowledges a write?",
            "Does it say who decides on a new leader, and how long that takes?",
            "Does it name what each failure makes a store give up?",
            "Does it explain why two voters are no better than one?",
            "Does each claim have a figure of your own?",
            "Does it end with a decision, and with what would change it?");

    private static final Exercise SPLIT_BRAIN = new Exercise(
            "split-brain",
            "After the split brain",
            90,
            "Last night, two PostgreSQL servers of yours accepted writes for some minutes. Write the review for your team:"
                    + " what happened in which order, why nothing prevented it, what customers noticed, how you brought the"
                    + " data together, and what you change. Use the figures of a split brain that you caused yourself.",
            "Is the order of events clear, with times?",
            "Does it explain the cause without blaming a person?",
            "Does it say how many acknowledged writes existed on one side only?",
            "Does it say why a promotion does not stop the old primary?",
            "Does it explain how the data was brought together and checked?",
            "Does each change prevent the split brain, or shorten it?");

    /** All essays. People choose one by its position too, so a new one goes to the end. */
    public static final List<Exercise> ALL = List.of(TWO_STORES, SPLIT_BRAIN, BILLING, EXACTLY_ONCE);

    private Essays() {}
}
