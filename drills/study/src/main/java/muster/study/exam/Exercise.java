package muster.study.exam;

import java.time.Duration;
import java.util.List;

/**
 * An exercise that a person solves on paper or in a text, and checks alone. Muster never writes an answer.
 *
 * @param title names the exercise
 * @param length the time limit
 * @param task what to explain or to draw
 * @param checklist questions about a good answer, each of which can be answered with yes or no
 */
public record Exercise(String title, Duration length, String task, List<String> checklist) {

    /** The usual length of an essay. */
    public static final int WORDS = 1_500;

    public Exercise {
        checklist = List.copyOf(checklist);
    }

    /** Returns the essays to choose from. */
    public static List<Exercise> essays() {
        return List.of(
                new Exercise(
                        "Two stores, one decision",
                        Duration.ofMinutes(90),
                        "A small company runs K3s on three servers and wants to store its orders. Explain to a colleague who knows"
                                + " neither store what etcd and PostgreSQL guarantee, what happens to each when a server dies, when the"
                                + " network splits and when a disk is full, and what you would store where. Support each claim with a"
                                + " figure that you measured.",
                        List.of(
                                "Does it say when each store acknowledges a write?",
                                "Does it say who decides on a new leader, and how long that takes?",
                                "Does it name what each failure makes a store give up?",
                                "Does it explain why two voters are no better than one?",
                                "Does each claim have a figure of your own?",
                                "Does it end with a decision, and with what would change it?")),
                new Exercise(
                        "After the split brain",
                        Duration.ofMinutes(90),
                        "Last night, two PostgreSQL servers of yours accepted writes for some minutes. Write the review for your team:"
                                + " what happened in which order, why nothing prevented it, what customers noticed, how you brought the"
                                + " data together, and what you change. Use the figures of a split brain that you caused yourself.",
                        List.of(
                                "Is the order of events clear, with times?",
                                "Does it explain the cause without blaming a person?",
                                "Does it say how many acknowledged writes existed on one side only?",
                                "Does it say why a promotion does not stop the old primary?",
                                "Does it explain how the data was brought together and checked?",
                                "Does each change prevent the split brain, or shorten it?")));
    }

    /** Returns the drawings, in order. */
    public static List<Exercise> drawings() {
        return List.of(
                new Exercise(
                        "One write in etcd",
                        Duration.ofMinutes(10),
                        "Draw how a write travels from a client through three members of etcd until it is acknowledged. Then cross"
                                + " out the leader, and draw what happens next.",
                        List.of(
                                "Is the write acknowledged only after a majority has it on disk?",
                                "Does an election begin only after the election timeout?",
                                "Does the new leader have a higher term?",
                                "Does the new leader have every acknowledged write?")),
                new Exercise(
                        "Two primaries",
                        Duration.ofMinutes(5),
                        "Draw two PostgreSQL servers with their timelines. Cut the network between them, promote the standby, and"
                                + " mark the writes that exist on one side only.",
                        List.of(
                                "Do the timelines fork at the promotion?",
                                "Are there marked writes on the old primary after the fork?",
                                "Does the drawing show which side pg_rewind changes?")),
                new Exercise(
                        "How many are enough",
                        Duration.ofMinutes(5),
                        "Draw a table for one to five voters: how many make a majority, and how many may fail.",
                        List.of(
                                "Do two voters tolerate no failure?",
                                "Do four voters tolerate as many failures as three?",
                                "Is the majority of five three?")));
    }
}
