package muster.pages.share;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.history.Event;
import muster.engine.history.Evidence;
import muster.engine.history.Member;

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

    private final Map<String, Identity> names = new LinkedHashMap<>();

    /** Returns the names with their kinds, in the order in which they were found. */
    Map<String, Identity> names() {
        return names;
    }

    void add(Identity identity, String name) {
        if (name.chars().anyMatch(Character::isLetterOrDigit) && !COMMON.contains(name.toLowerCase(Locale.ROOT))) {
            names.putIfAbsent(name, identity);
        }
    }

    /** Adds the names from the structured fields of the evidence. */
    void addAll(Evidence evidence) {
        add(Identity.SITE, evidence.facts().site());
        addAll(evidence.facts().members());
        evidence.secondary().forEach(secondary -> addAll(secondary.facts().members()));
        for (Event.FaultIntended fault : evidence.events(Event.FaultIntended.class)) {
            add(Identity.NODE, fault.node());
            add(Identity.MEMBER, fault.member());
        }
        evidence.events(Event.ActionStarted.class).forEach(action -> add(Identity.MEMBER, action.member()));
        for (Event.ClusterStateChanged seen : evidence.events(Event.ClusterStateChanged.class)) {
            String[] words = seen.what().split(" ", 2);
            if (words.length == 2) {
                add(words[0].equals("node") ? Identity.NODE : Identity.MEMBER, words[1]);
            }
        }
    }

    private void addAll(List<Member> members) {
        members.forEach(member -> add(Identity.NODE, member.node()));
        members.forEach(member -> add(Identity.MEMBER, member.name()));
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
            add(site ? Identity.SITE : Identity.NAMESPACE, parts[0]);
            if (parts.length == 2) {
                add(Identity.NAME, parts[1]);
            }
        }
    }

    private static Identity identity(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "user", "role" -> Identity.USER;
            case "node" -> Identity.NODE;
            case "pod" -> Identity.MEMBER;
            case "namespace" -> Identity.NAMESPACE;
            case "host name" -> Identity.HOST;
            default -> Identity.NAME;
        };
    }
}
