package muster.cli.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import muster.cli.context.Terminal;
import muster.cli.flags.OutputFlags;
import muster.cli.flags.SiteFlags;
import muster.cli.screen.DoctorScreen;
import muster.cli.screen.Paragraph;
import muster.engine.command.Suggestion;
import muster.engine.error.Exit;
import muster.engine.json.Json;
import muster.kubernetes.doctor.SiteFinding;
import muster.lab.LabSite;
import muster.lab.Requirement;
import muster.lab.Requirements;
import muster.sites.K3sCluster;
import muster.sites.doctor.HostDoctor;
import muster.sites.doctor.SiteCheckup;
import muster.sites.registry.SiteEntry;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code muster doctor}. */
@Command(
        name = "doctor",
        description = "Check that this machine or site can run drills. Read-only.",
        footer = {
            "",
            "Exit: 0 all requirements met, 3 a requirement is missing.",
            "",
            "  muster doctor",
            "  muster doctor --site prod",
            "  muster doctor --kubeconfig k3s.yaml --context default --ssh ~/.ssh/config"
        })
public final class DoctorCommand extends MusterCommand {

    @Mixin
    private SiteFlags site = new SiteFlags();

    @Mixin
    private OutputFlags format = new OutputFlags();

    /**
     * One requirement.
     *
     * @param name the requirement's name
     * @param purpose what needs it
     * @param met true if the requirement is met
     * @param found where it was found
     * @param remedy how to meet it
     */
    record Finding(String name, String purpose, boolean met, String found, String remedy) {}

    @Override
    public Integer call() throws InterruptedException {
        if (site.given()) {
            Optional<SiteEntry> hosts = site.hosts(context());
            return hosts.isPresent()
                    ? print(hosts.get().name(), new HostDoctor(sites(), hosts.get()).findings())
                    : site();
        }
        List<Finding> findings = new ArrayList<>();
        findings.add(
                new Finding("java", "Muster itself", true, Runtime.version().toString(), ""));
        List<Requirement> requirements = Requirements.all();
        for (Requirement requirement : requirements) {
            findings.add(new Finding(
                    requirement.name(),
                    requirement.purpose(),
                    requirement.met(),
                    requirement.found().orElse(""),
                    requirement.remedy()));
        }
        boolean well = findings.stream().allMatch(Finding::met);
        if (format.json()) {
            stdout().println(Json.writeIndented(findings));
            return well ? Exit.OK : Exit.COULD_NOT_START;
        }
        findings.forEach(finding -> print(terminal(), finding));
        stdout().println("\n" + Paragraph.labelled("", 2, drills(requirements)));
        return well ? Exit.OK : Exit.COULD_NOT_START;
    }

    private int site() throws InterruptedException {
        K3sCluster cluster = site.place(context());
        return print(cluster.name(), new SiteCheckup(sites(), cluster).findings());
    }

    private int print(String name, List<SiteFinding> findings) {
        format.print(terminal(), findings, style -> new DoctorScreen(style).show(name, findings));
        return findings.stream().allMatch(SiteFinding::met) ? Exit.OK : Exit.COULD_NOT_START;
    }

    /** Describes which of the lab's drills can run here. Drills on etcd do not need PostgreSQL, and vice versa. */
    private static String drills(List<Requirement> requirements) {
        boolean etcd = requirements.stream().allMatch(requirement -> requirement.metFor(LabSite.ETCD));
        boolean postgres = requirements.stream().allMatch(requirement -> requirement.metFor(LabSite.POSTGRES));
        if (etcd && postgres) {
            return "The lab can run all its drills here. To list them: muster drills --site lab";
        }
        if (!etcd && !postgres) {
            return "The lab cannot run here until the missing requirements are met.";
        }
        return "The lab can run only its %s drills here until the missing requirements are met. To list them: %s"
                .formatted(
                        etcd ? "etcd" : "PostgreSQL",
                        Suggestion.of("muster drills --site lab --store %s", etcd ? LabSite.ETCD : LabSite.POSTGRES));
    }

    private static void print(Terminal terminal, Finding finding) {
        String mark = finding.met() ? "✓" : "✗";
        String styled = finding.met()
                ? terminal.outStyle().good(mark)
                : terminal.outStyle().bad(mark);
        String text = finding.met() ? finding.found() : "MISSING, for " + finding.purpose() + ": " + finding.remedy();
        terminal.out()
                .println(Paragraph.labelled("  %s %s".formatted(mark, finding.name()), 20, text)
                        .replaceFirst(mark, styled));
    }
}
