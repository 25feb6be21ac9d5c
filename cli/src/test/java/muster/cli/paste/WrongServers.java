package muster.cli.paste;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import muster.catalog.DrillFolder;
import muster.catalog.SourcedDrill;
import muster.engine.drill.Drill;
import muster.engine.member.StoreKind;
import muster.pages.runbook.RunbookFile;
import muster.pages.runbook.RunbookRecording;
import muster.pages.runbook.SiteKind;

/**
 * Pastes every block that changes something, of every shipped drill's page, on every server that it does not name.
 *
 * @param hostsByAddress the servers of the cluster
 * @param outsiders hosts that do not belong to it, on which a block for any server must stop too
 * @param values the variables; each page gets those that it has
 */
record WrongServers(
        TestHosts hosts, Map<String, String> hostsByAddress, List<String> outsiders, Map<String, String> values) {

    private static final List<Drill> DRILLS = new DrillFolder(Path.of("..", "drills", "catalog"))
            .list().drills().stream().map(SourcedDrill::drill).toList();

    /** Returns the page of a shipped drill for a kind of site. */
    static String page(String drill, SiteKind kind) {
        return RunbookFile.of(
                DRILLS.stream()
                        .filter(each -> each.name().equals(drill))
                        .findFirst()
                        .orElseThrow(),
                kind,
                RunbookRecording.NONE);
    }

    /**
     * Each paste must stop at its guard.
     *
     * @param state describes a host; it must be the same afterwards
     * @return the number of pastes
     */
    int assertAllStop(SiteKind kind, boolean postgres, UnaryOperator<String> state) {
        List<String> before = hostsByAddress.values().stream().map(state).toList();
        Set<String> tried = new HashSet<>();
        for (Drill drill : DRILLS) {
            if (!drill.onProgram()
                    && SiteKind.of(drill).contains(kind)
                    && postgres == (drill.kind().service() == StoreKind.Service.POSTGRES)) {
                paste(page(drill.name(), kind), tried);
            }
        }
        assertThat(hostsByAddress.values().stream().map(state)).containsExactlyElementsOf(before);
        return tried.size();
    }

    private void paste(String text, Set<String> tried) {
        if (!text.contains("\n## Set once\n")) {
            return;
        }
        Map<String, String> own = values.entrySet().stream()
                .filter(value -> Pattern.compile("(?m)^export (?:\\S+ )?%s=".formatted(value.getKey()))
                        .matcher(text)
                        .find())
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
        PastedPage page = new PastedPage(text, hosts, hostsByAddress, own);
        for (String block : page.changingBlocks()) {
            Stream.concat(page.wrongHosts(block).stream(), outsiders.stream())
                    .filter(host -> tried.add(host + block))
                    .forEach(host -> page.assertStops(host, block, "wrong server"));
        }
    }
}
