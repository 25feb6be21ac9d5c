package muster.pages.runbook;

import java.util.EnumSet;
import java.util.Set;
import muster.engine.drill.Drill;
import muster.engine.drill.HostFailoverDrill;
import muster.engine.member.StoreKind;
import muster.engine.report.Findings;

/** A kind of site. Its commands, paths and units replace the names in braces of a runbook. The names are those on the command line. */
public enum SiteKind {
    /** K3s with embedded etcd, and PostgreSQL in pods. */
    k3s,
    /** Hosts with systemd, and Debian's packages of etcd and PostgreSQL. */
    hosts,
    /** Muster's own lab. */
    lab;

    /** Returns the kind of site for which a drill's page is useful to most operators. */
    public static SiteKind defaultFor(Drill drill) {
        if (drill.kind().labOnly()) {
            return lab;
        }
        return drill.kind() == StoreKind.POSTGRES && drill.needs() == StoreKind.Needs.ANY ? hosts : k3s;
    }

    /** Returns the kinds of site on which a drill's failure can happen. */
    public static Set<SiteKind> of(Drill drill) {
        if (drill.kind().labOnly()) {
            return EnumSet.of(lab);
        }
        return drill.needs() != StoreKind.Needs.ANY ? EnumSet.of(k3s) : EnumSet.allOf(SiteKind.class);
    }

    /** Returns the kind of site on which a run took place. */
    public static SiteKind ofRun(Drill drill, Findings findings) {
        return findings.facts().site().equals(lab.name()) ? lab : defaultFor(drill);
    }

    /** Describes the servers of this kind that a drill breaks. */
    public String title(Drill drill) {
        boolean postgres = drill.kind() == StoreKind.POSTGRES;
        return switch (this) {
            case k3s -> postgres ? "PostgreSQL in pods" : "K3s servers with embedded etcd";
            case hosts -> postgres ? "hosts with Debian's PostgreSQL" : "hosts with systemd and Debian's etcd";
            case lab -> drill.onProgram() ? "any program of this kind; no step has a command" : "the lab";
        };
    }

    /** Returns whether Muster can inject the fault of a drill on this kind of site, so that the measured times are not those of a person. */
    public boolean measures(Drill drill) {
        return this != hosts
                || drill.kind() != StoreKind.POSTGRES
                || HostFailoverDrill.obstacle(drill).isEmpty();
    }

    /** Describes the servers on which a page of this kind was recorded, by what every recording proves. */
    String servers(Drill drill) {
        boolean postgres = drill.kind() == StoreKind.POSTGRES;
        return switch (this) {
            case k3s -> postgres ? "PostgreSQL in pods" : "servers with systemd, and K3s's units and paths";
            case hosts -> "servers with systemd";
            case lab -> "lab";
        };
    }
}
