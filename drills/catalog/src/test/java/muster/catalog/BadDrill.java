package muster.catalog;

import java.util.List;
import java.util.stream.Collectors;
import muster.engine.workload.WorkloadDefinition;
import muster.workloads.Workloads;

/**
 * The valid sample with one part replaced by an invalid one.
 *
 * @param from the replaced part; it occurs in the sample once
 * @param messages the expected problems, each with its position
 * @param judge the validators that must refuse it
 */
record BadDrill(String from, String to, List<String> messages, Judge judge) {

    enum Judge {
        /** The reader and the JSON schema refuse it. */
        READER_AND_SCHEMA,
        /** Only the reader refuses it: a schema cannot express the rule, or a YAML parser hides the problem. */
        READER
    }

    String text() {
        if (Samples.VALID.split(java.util.regex.Pattern.quote(from), -1).length != 2) {
            throw new IllegalArgumentException("stands not once: " + from);
        }
        return Samples.VALID.replace(from, to);
    }

    @Override
    public String toString() {
        return messages.getFirst();
    }

    private static BadDrill both(String from, String to, String... messages) {
        return new BadDrill(from, to, List.of(messages), Judge.READER_AND_SCHEMA);
    }

    private static BadDrill reader(String from, String to, String... messages) {
        return new BadDrill(from, to, List.of(messages), Judge.READER);
    }

    static List<BadDrill> all() {
        return List.of(
                // the decision
                both(
                        "runbook:",
                        "decision: etcd-timer\nrunbook:",
                        "15:11: unknown shared decision \"etcd-timer\"; did you mean \"etcd-timers\"?"),
                both(
                        "runbook:",
                        "decision: {ask: Which one, options: [{use: a, drill: x}]}\nrunbook:",
                        "15:47: unknown key \"drill\"; did you mean \"drills\"?"),
                // kinds of workload
                both(
                        "{clients: 3",
                        "{kind: lists, clients: 3",
                        "5:18: unknown kind \"lists\"; valid here: register, insert, bank, "
                                + Workloads.ALL.stream()
                                        .map(WorkloadDefinition::kind)
                                        .collect(Collectors.joining(", "))),
                reader(
                        "{clients: 3",
                        "{kind: insert, swaps: 10%, clients: 3",
                        "5:33: swaps need a workload of kind register: remove this key"),
                reader(
                        "reads: 50%",
                        "reads: 50%, local-reads: 60%",
                        "5:71: reads 50%, local-reads 60% and swaps 0% are more than 100% together"),
                reader(
                        "{clients: 3, rate: 100/s, keys: 4",
                        "{kind: bank, clients: 3, rate: 100/s, keys: 1",
                        "5:55: a transfer needs two accounts: make keys at least 2"),
                reader(
                        "{clients: 3",
                        "{kind: bank, clients: 3",
                        "5:11: etcd does not support the bank workload: use kind register or insert, or store postgres",
                        "13:5: linearizable could never be decided: transfers and snapshots are not register operations; use the check bank"),
                reader(
                        "store: etcd",
                        "store: k3s-scheduler",
                        "5:11: the lease holder processes each object only once: use kind insert"),
                reader(
                        "store: etcd",
                        "store: k3s-pods",
                        "13:5: linearizable checks the values of local reads, but pods store no registers: use store"
                                + " kubernetes"),
                both(
                        "- linearizable",
                        "- broken-guarantees: [read-my-writes]",
                        "13:25: unknown guarantee \"read-my-writes\"; did you mean \"read-your-writes\"?"),
                reader(
                        "- linearizable",
                        "- elements-stay",
                        "13:5: elements-stay could never be decided: it needs a workload of kind insert that reads and"
                                + " inserts"),
                // secondary workloads
                both(
                        "store: etcd",
                        "store: postgres\nalso-observe: [etdc]",
                        "5:16: unknown store \"etdc\"; did you mean \"etcd\"?"),
                reader(
                        "store: etcd",
                        "store: etcd\nalso-observe: [kubernetes]",
                        "5:15: other stores can be observed only beside PostgreSQL in pods: use store postgres"),
                reader("store: etcd", "store: postgres\nalso-observe: [etcd, etcd]", "5:22: etcd is watched already"),
                reader(
                        "store: etcd",
                        "store: postgres\nalso-observe: [kubernetes, k3s-pods]",
                        "5:15: k3s-pods asks the API too: remove kubernetes"),
                both(
                        "- linearizable",
                        "- secondary-lost-writes",
                        "13:5: secondary-lost-writes is checked in every run that"
                                + " observes another store: remove the line"),
                // keywords
                both("believes:", "beleives:", "2:1: unknown key \"beleives\"; did you mean \"believes\"?"),
                both(
                        "store: etcd",
                        "store: etcd\ncolour: red",
                        "5:1: unknown key \"colour\"; valid here: title, believes, teaches, store,"
                                + " needs, also-observe, workload, probes, timeline, expect, decision, runbook"),
                both("keys: 4, ", "", "5:11: the key \"keys\" is missing; expected a whole number from 1 to 1024"),
                both(
                        "clients: 3, rate: 100/s",
                        "client: 3, rat: 100/s",
                        "5:12: unknown key \"client\"; did you mean \"clients\"?",
                        "5:23: unknown key \"rat\"; did you mean \"rate\"?"),
                both("- steady: 1s", "- stedy: 1s", "7:5: unknown step \"stedy\"; did you mean \"steady\"?"),
                both(
                        "- steady: 1s",
                        "- steady",
                        "7:5: steady needs a value: a duration such as 250ms, 5s or 2m, at" + " most 30m"),
                both(
                        "- linearizable",
                        "- linearisable",
                        "13:5: unknown check \"linearisable\"; did you mean" + " \"linearizable\"?"),
                both(
                        "- linearizable",
                        "- linearizable: true",
                        "13:5: linearizable takes no value: write only its name"),
                both(
                        "- linearizable",
                        "- availability",
                        "13:5: unknown check \"availability\"; valid here:"
                                + " write-gap, lost-writes, losses-salvaged, restored-to-snapshot, restored-to-archive, restored-to-mark, linearizable, elections, write-latency, writes-stop,"
                                + " local-reads-answer, local-read-gap, stale-local-reads, staleness, session-guarantees,"
                                + " broken-guarantees, elements-stay, bank, probe-gap, as-predicted"),
                both(
                        "- linearizable",
                        "- fault-effective",
                        "13:5: fault-effective is checked in every run that injects: remove the line"),
                both(
                        "- linearizable",
                        "- redundancy-returns: 30s",
                        "13:5: redundancy-returns is checked in every run that awaits it: remove the line"),
                both("fault: kill", "fault: kil", "8:21: unknown fault \"kil\"; did you mean \"kill\"?"),
                both(
                        "fault: kill",
                        "fault: drown",
                        "8:21: unknown fault \"drown\"; valid here: kill, stop, pause, reboot, power-cut, node-loss, pod-kill, drain, node-partition,"
                                + " switchover, lose-data, lose-disk, isolate, cut, loss, delay, settings, archive, disk-full, quota-full, clock-jump, second-primary"),
                both("fault: kill", "fault: isolate", "8:21: isolate needs a value: {from: …, direction: …}"),
                both(
                        "fault: kill",
                        "fault: {isolate: {from: peer}}",
                        "8:38: unknown side \"peer\"; did you mean \"peers\"?"),
                reader(
                        "fault: kill",
                        "fault: {delay: {to: peers, latency: 5ms, jitter: 6ms}}",
                        "8:63: the jitter is more than the latency"),
                both("fault: kill", "fault: {pause: {}}", "8:22: pause takes no value: write only its name"),
                both("target: leader", "target: leadr", "8:35: unknown target \"leadr\"; did you mean \"leader\"?"),
                both(
                        "target: leader",
                        "target: everyone",
                        "8:35: target must be one of leader, primary, follower, standby, every, quorum, minority, spared, first, second,"
                                + " third, hit, node-of, pod-of, or the name of a member, which contains a digit, such as m2; found the text \"everyone\""),
                both("store: etcd", "store: etdc", "4:8: unknown store \"etdc\"; did you mean \"etcd\"?"),
                both(
                        "redundancy: full",
                        "redundancy: some",
                        "9:25: unknown redundancy \"some\"; valid here:" + " full"),
                both(
                        "at-most: predicted",
                        "at-most: prediced",
                        "11:26: unknown limit \"prediced\"; did you mean" + " \"predicted\"?"),
                // types
                both(
                        "clients: 3",
                        "clients: many",
                        "5:21: clients must be a whole number from 1 to 64; found the text" + " \"many\""),
                both(
                        "clients: 3",
                        "clients: \"3\"",
                        "5:21: clients must be a whole number from 1 to 64; found the text" + " \"3\""),
                both(
                        "clients: 3",
                        "clients: 65",
                        "5:21: clients must be a whole number from 1 to 64; found the number" + " \"65\""),
                both(
                        "clients: 3",
                        "clients: 2.5",
                        "5:21: clients must be a whole number from 1 to 64; found the number" + " \"2.5\""),
                both(
                        "rate: 100/s",
                        "rate: 100",
                        "5:30: rate must be calls per second such as 200/s, at most 2000/s; found"
                                + " the number \"100\""),
                reader(
                        "rate: 100/s",
                        "rate: 2001/s",
                        "5:30: rate must be calls per second such as 200/s, at most 2000/s;"
                                + " found the text \"2001/s\""),
                both(
                        "reads: 50%",
                        "reads: 101%",
                        "5:53: reads must be a percentage from 0% to 100%; found the text" + " \"101%\""),
                reader(
                        "reads: 50%",
                        "reads: 50%, swaps: 51%", "5:65: reads 50% and swaps 51% are more than 100% together"),
                reader(
                        "deadline: 1s",
                        "deadline: 2s",
                        "5:68: deadline must be a duration such as 250ms, at most 1s;" + " found the text \"2s\""),
                both(
                        "for: 5s",
                        "for: 0s",
                        "8:48: for must be a duration such as 250ms, 5s or 2m, at most 30m; found"
                                + " the text \"0s\""),
                both(
                        "for: 5s",
                        "for: 5 d",
                        "8:48: for must be a duration such as 250ms, 5s or 2m, at most 30m;"
                                + " found the text \"5 d\""),
                reader(
                        "for: 5s",
                        "for: 31m",
                        "8:48: for must be a duration such as 250ms, 5s or 2m, at most 30m;"
                                + " found the text \"31m\""),
                both(
                        "title: The leader dies",
                        "title: 2026",
                        "1:8: title must be one line of text of at most 72 characters"
                                + " (put it in quotes); found the number \"2026\""),
                both(
                        "title: The leader dies",
                        "title:",
                        "1:7: title must be one line of text of at most 72 characters;" + " found nothing"),
                both(
                        "pager: Writes hang.",
                        "pager: \"\"",
                        "16:10: pager must be text of at most 4000 characters;" + " found the text \"\""),
                both(
                        "pager: Writes hang.",
                        "pager: [a]",
                        "16:10: pager must be text of at most 4000 characters;" + " found a list"),
                both(
                        "first: Ask every member.",
                        "first: [etcd-alarm]",
                        "17:11: unknown shared step \"etcd-alarm\"; did you mean \"etcd-alarms\"?"),
                reader(
                        "first: Ask every member.",
                        "first: [{do: a, run: b, change: c}]",
                        "17:35: a step has one command, either run or change: add another step for the second"),
                both(
                        "teaches: [quorum]",
                        "teaches: quorum",
                        "3:10: teaches must be a list of at least one tag; found the" + " text \"quorum\""),
                both(
                        "teaches: [quorum]",
                        "teaches: [The Quorum]",
                        "3:11: a tag must be lowercase letters, digits and hyphens such as leader-election; found the text \"The Quorum\""),
                both(
                        "elections: {at-most: 2}",
                        "elections: 2",
                        "14:16: elections must be {at-most: …}; found the number" + " \"2\""),
                both(
                        "lost-writes: 0",
                        "lost-writes: none",
                        "12:18: lost-writes must be a whole number from 0 to 1000000;" + " found the text \"none\""),
                // contradictory values
                reader(
                        "- inject: {fault: kill, target: leader, for: 5s}",
                        "- steady: 2s",
                        "7:3: the timeline injects no fault: add a step such as \"- inject: {fault: kill, target: leader, for: 15s}\""),
                reader(
                        "- steady: 1s",
                        "- steady: 30m",
                        "7:3: the timeline takes up to 1835s, longer than the 30m that a" + " drill may take"),
                reader(
                        "for: 5s}",
                        "for: 5s, steps: [{steady: 3s}, {await: {redundancy: full, within: 4s}}]}",
                        "8:59: the inner steps take up to 7s, longer than the 5s for which the fault is held"),
                reader(
                        "- linearizable",
                        "- lost-writes: 3",
                        "13:5: lost-writes is expected twice; the first is at 12:5"),
                reader(
                        "reads: 50%",
                        "reads: 100%",
                        "11:5: write-gap could never be decided: no call of the workload writes (reads: 100%)",
                        "12:5: lost-writes could never be decided: no call of the workload writes (reads: 100%)",
                        "13:5: linearizable could never be decided: no call of the workload writes (reads: 100%)"),
                // YAML features that drills do not support
                reader(
                        "teaches: [quorum]",
                        "teaches: &t [quorum, *t]",
                        "3:22: no complete value above has the anchor &t"),
                reader("title: The", "title: !include The", "1:8: tags (\"!include\") are not supported: remove it"),
                both(
                        "clients: 3",
                        "clients: 3, <<: 7",
                        "5:24: << takes a mapping, or a list of them; found the number \"7\""),
                reader("store: etcd", "store: etcd\ntitle: Again", "5:1: duplicate key \"title\"; the first is at 1:1"),
                reader(
                        "within: 30s}",
                        "within: 30s\n} 3, rate",
                        "9:42: this is not YAML: after this place: A simple key is required only if it is the first token in the current line"),
                both(
                        "store: etcd",
                        "store: etcd\n7: etcd",
                        "5:1: a key must precede the colon; found the number" + " \"7\""),
                reader(
                        "verify: One leader.",
                        "verify: One leader.\n---\ntitle: Two",
                        "21:1: a file holds one drill: move" + " this second document to a file of its own"),
                // invalid YAML
                reader(
                        "store: etcd",
                        "store: etcd: postgres",
                        "4:12: this is not YAML: mapping values are not allowed" + " here"),
                reader(
                        "store: etcd",
                        "\tstore: etcd",
                        "4:1: this is not YAML: found character '\\t(TAB)' that cannot start"
                                + " any token. (Do not use \\t(TAB) for indentation)"),
                reader(
                        "store: etcd",
                        "store: et\u0001cd",
                        "4:10: this is not YAML: the character U+0001 is not allowed here"));
    }
}
