package muster.pages.share;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.application.ApplicationEvent;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.ProbeCalls;
import muster.engine.fault.NodeDrain;
import muster.engine.json.Json;
import muster.engine.member.Member;

/** Collects the names in a run's evidence that could identify a cluster or people. */
final class IdentifyingNames {

    /** Names that many clusters use. */
    private static final Set<String> COMMON = Set.of(
            "lab",
            "root",
            "localhost",
            "etcd",
            "postgres",
            "postgresql",
            "k3s",
            "kubernetes",
            "default",
            "kube-system",
            "muster",
            "muster-postgres");

    private static final Pattern QUOTED = Pattern.compile(
            "(?i)\\b(user|role|database|host name|namespace|pod|node|secret|service|deployment|statefulset)s?"
                    + "(?: name)? [\"']([^\"']+)[\"']");
    private static final Pattern FLAG = Pattern.compile(
            "(kubectl[^;|&\n]*? -n|--(?:namespace|site|context|statefulset|confirm))[ =]([a-z0-9][a-z0-9./-]*)");

    private static final Pattern OF_APPLICATIONS = Pattern.compile(
            "([a-z][a-z0-9-]*)/([a-z0-9][a-z0-9.-]*)|(?:ready|Terminating|[A-Z]\\w+, \\w+) on ([a-z0-9.-]+)");

    private final Map<String, IdentifierKind> names = new LinkedHashMap<>();

    /** Returns the names with their kinds, in the order in which they were found. */
    Map<String, IdentifierKind> names() {
        return names;
    }

    void add(IdentifierKind identity, String name) {
        if (name.chars().anyMatch(Character::isLetterOrDigit) && !COMMON.contains(name.toLowerCase(Locale.ROOT))) {
            names.putIfAbsent(name, identity);
        }
    }

    /** Adds the names from the structured fields of the evidence. */
    void addAll(Evidence evidence) {
        add(IdentifierKind.SITE, evidence.facts().site());
        addAll(evidence.facts().members());
        evidence.secondary().forEach(secondary -> addAll(secondary.facts().members()));
        for (Event.FaultIntended fault : evidence.events(Event.FaultIntended.class)) {
            add(IdentifierKind.NODE, fault.node());
            add(IdentifierKind.MEMBER, fault.member());
        }
        if (evidence.faults().stream().anyMatch(fault -> fault.fault().equals(new NodeDrain().id()))) {
            evidence.events(Event.FaultVerified.class).forEach(drain -> addApplications(drain.evidence()));
        }
        evidence.events(Event.ActionStarted.class).forEach(action -> add(IdentifierKind.MEMBER, action.member()));
        for (ProbeCalls probe : evidence.probes()) {
            // A probe that is named after its protocol identifies nobody, and the page keeps the scheme of a URL.
            if (!probe.url().startsWith(probe.name() + "://")) {
                add(IdentifierKind.NAME, probe.name());
            }
            // The errors of TLS repeat a host name without its scheme.

            add(IdentifierKind.HOST, probe.url().replaceFirst("^\\w+://(?:[^/]*@)?([a-zA-Z][\\w.-]*)?.*", "$1"));
        }
        evidence.applicationEvents(ApplicationEvent.class).stream()
                .filter(event -> !(event instanceof ApplicationEvent.ProbeStarted))
                .forEach(event -> addApplications(Json.write(event)));
        for (Event.ClusterStateChanged seen : evidence.events(Event.ClusterStateChanged.class)) {
            addApplications(seen.before() + " " + seen.now());
            String[] words = seen.what().split(" ", 2);
            if (words.length == 2) {
                add(words[0].equals("node") ? IdentifierKind.NODE : IdentifierKind.MEMBER, words[1]);
            }
        }
    }

    private void addAll(List<Member> members) {
        members.forEach(member -> add(IdentifierKind.NODE, member.node()));
        members.forEach(member -> add(IdentifierKind.MEMBER, member.name()));
    }

    /** Adds the names that a text identifies as such, for example {@code role "alice" does not exist} or {@code --namespace shop}. */
    void addFrom(String text) {
        Matcher quoted = QUOTED.matcher(text);
        while (quoted.find()) {
            add(identity(quoted.group(1)), quoted.group(2));
        }
        Matcher flag = FLAG.matcher(text);
        while (flag.find()) {
            String[] parts = flag.group(2).split("/", 2);
            boolean site = flag.group(1).equals("--site") || flag.group(1).equals("--confirm");
            add(site ? IdentifierKind.SITE : IdentifierKind.NAMESPACE, parts[0]);
            if (parts.length == 2) {
                add(IdentifierKind.NAME, parts[1]);
            }
        }
    }

    /** Texts about applications name each object as {@code NAMESPACE/NAME}, and a pod's node after its state. */
    private void addApplications(String text) {
        OF_APPLICATIONS.matcher(text).results().forEach(found -> {
            if (found.group(3) == null) {
                add(IdentifierKind.NAMESPACE, found.group(1));
                add(IdentifierKind.NAME, found.group(2));
            } else {
                add(IdentifierKind.NODE, found.group(3));
            }
        });
    }

    private static IdentifierKind identity(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "user", "role" -> IdentifierKind.USER;
            case "node" -> IdentifierKind.NODE;
            case "pod" -> IdentifierKind.MEMBER;
            case "namespace" -> IdentifierKind.NAMESPACE;
            case "host name" -> IdentifierKind.HOST;
            default -> IdentifierKind.NAME;
        };
    }
}
