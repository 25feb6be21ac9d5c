package muster.pages.runbook;

import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import muster.engine.drill.Drill;
import muster.engine.drill.HostPostgresDrill;
import muster.engine.drill.RunbookStep;
import muster.engine.drill.RunbookStep.Where;
import muster.engine.fault.RequestedSwitchover;
import muster.engine.report.Findings;

/** A kind of site. Its commands, paths and units replace the names in braces of a runbook. The names are those on the command line. */
public enum SiteKind {
    /** K3s with embedded etcd, and PostgreSQL in pods. */
    k3s,
    /** Hosts with systemd, and Debian's packages of etcd and PostgreSQL. */
    hosts,
    /** Muster's own lab. */
    lab;

    private static final Pattern NAME = Pattern.compile("\\{([a-z]+(?:-[a-z]+)*)}");

    private Map<String, String> commands() {
        return switch (this) {
            case k3s -> SiteCommands.K3S;
            case hosts -> SiteCommands.HOSTS;
            case lab -> SiteCommands.LAB;
        };
    }

    /** Returns the kind of site for which a drill's page is useful to most operators. */
    public static SiteKind defaultFor(Drill drill) {
        return drill.store().equals("postgres") && !needsKubernetes(drill) ? hosts : k3s;
    }

    /** Returns the kinds of site on which a drill's failure can happen. */
    public static Set<SiteKind> of(Drill drill) {
        return needsKubernetes(drill) ? EnumSet.of(k3s) : EnumSet.allOf(SiteKind.class);
    }

    /** Returns the kind of site on which a run took place. */
    public static SiteKind ofRun(Drill drill, Findings findings) {
        return findings.facts().site().equals(lab.name()) ? lab : defaultFor(drill);
    }

    /** Returns whether a drill can run only in Kubernetes. */
    private static boolean needsKubernetes(Drill drill) {
        return !(drill.store().equals("etcd") || drill.store().equals("postgres"))
                || drill.name().startsWith("k3s-")
                || drill.injects().stream().anyMatch(inject -> inject.fault() instanceof RequestedSwitchover);
    }

    /** Describes the servers of this kind that a drill breaks. */
    public String title(Drill drill) {
        boolean postgres = drill.store().equals("postgres");
        return switch (this) {
            case k3s -> postgres ? "PostgreSQL in pods" : "K3s servers with embedded etcd";
            case hosts -> postgres ? "hosts with Debian's PostgreSQL" : "hosts with systemd and Debian's etcd";
            case lab -> "the lab";
        };
    }

    /** Returns whether Muster can inject the fault of a drill on this kind of site, so that the measured times are not those of a person. */
    public boolean measures(Drill drill) {
        return this != hosts
                || !drill.store().equals("postgres")
                || HostPostgresDrill.obstacle(drill).isEmpty();
    }

    /** Describes the servers on which a page of this kind was recorded, by what every recording proves. */
    String servers(Drill drill) {
        boolean postgres = drill.store().equals("postgres");
        return switch (this) {
            case k3s -> postgres ? "PostgreSQL in pods" : "servers with systemd, and K3s's units and paths";
            case hosts -> "servers with systemd";
            case lab -> "lab";
        };
    }

    /** Returns how to prepare a shell for the commands of a drill's page, in Markdown. */
    String setup(Drill drill) {
        return ShellSetup.of(this, drill);
    }

    /** Replaces the names in braces. Other text in braces stays, such as that of a shell. */
    String fill(String text, Where where) {
        String filled = NAME.matcher(text)
                .replaceAll(name -> Matcher.quoteReplacement(commands().getOrDefault(name.group(1), name.group())));
        return filled.replace("{server}", where == Where.STANDBY ? "p2" : "p1");
    }

    /** Returns the command of a step for this kind of site; empty if it has none. */
    public String command(RunbookStep step) {
        return fill(step.command(), step.where());
    }
}
