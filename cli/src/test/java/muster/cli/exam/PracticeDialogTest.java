package muster.cli.exam;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import muster.cli.context.CliContext;
import muster.cli.context.Terminal;
import muster.cli.screen.Style;
import muster.engine.evidence.StateFolder;
import muster.study.exam.Incident;
import muster.study.site.PracticeCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a person reads before the diagnosis must not depend on the incident. */
final class PracticeDialogTest {

    private static final int SEEDS = 100;

    @TempDir
    Path folder;

    private record RepairedLab() implements PracticeCluster {
        @Override
        public List<String> members() {
            return Incident.members();
        }

        @Override
        public List<Incident.Kind> kinds() {
            return List.of(Incident.Kind.values());
        }

        @Override
        public List<String> hints(Incident incident) {
            return List.of(incident.member());
        }

        @Override
        public List<String> affected() {
            return List.of();
        }
    }

    @Test
    void everySeed_printsTheSameAndWritesNothing() throws InterruptedException {
        Set<String> transcripts = new HashSet<>();
        Set<Incident.Kind> kinds = new HashSet<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            Incident incident = Incident.choose(3, seed, "p2");
            kinds.add(incident.kind());
            transcripts.add(transcript(incident));
        }
        assertThat(kinds).containsExactlyInAnyOrder(Incident.Kind.values());
        assertThat(transcripts).singleElement().asString().contains("Which member?");
        assertThat(folder).isEmptyDirectory();
    }

    /** The person guesses only the member right, then only the kind, then both. */
    private String transcript(Incident incident) throws InterruptedException {
        PracticeCluster cluster = new RepairedLab();
        String kind = Character.toString('a' + cluster.kinds().indexOf(incident.kind()));
        String answers = String.join("\n", "", incident.member(), "z", "m9", kind, incident.member(), kind, "", "");
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        Terminal terminal = new Terminal(stream, stream, new Style(false), new Style(false), true, false);
        PracticeDialog dialog = new PracticeDialog(
                new CliContext(new StateFolder(folder), folder, terminal, Map.of(), List.of()), cluster, incident);
        InputStream keyboard = System.in;
        System.setIn(new ByteArrayInputStream(answers.getBytes(StandardCharsets.UTF_8)));
        try {
            dialog.happens();
            dialog.hold(Instant.now());
        } finally {
            System.setIn(keyboard);
        }
        return printed.toString(StandardCharsets.UTF_8);
    }
}
