package muster.study.site;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import muster.lab.Lab;
import muster.lab.LabFacts;
import muster.lab.LabProcess;
import muster.lab.LabSite;
import muster.lab.LabSpec;
import muster.lab.TimerProfile;
import muster.study.exam.Incident;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("servers")
class IncidentInjectorTest {

    /** With {@code -Dmuster.seeds=100}, the incidents of that many seeds follow the one of each kind. */
    private static final int SEEDS = Integer.getInteger("muster.seeds", 0);

    @TempDir
    private Path folder;

    @Test
    void everyIncident_affectsItsMemberUntilRecovery() throws InterruptedException {
        LabFacts facts = Lab.up(folder, new LabSpec(3, TimerProfile.STOCK, 2), true, text -> {})
                .lab()
                .facts();
        try {
            LabProcess.Result result =
                    LabProcess.run(insideLab(facts), Duration.ofMinutes(4).plusSeconds(4L * SEEDS));
            assertThat(result.ok()).as(result.shell().toString()).isTrue();
            assertThat(result.shell().out().lines())
                    .containsExactlyElementsOf(Stream.concat(
                                    Stream.of(Incident.Kind.values()),
                                    IntStream.range(0, SEEDS)
                                            .mapToObj(seed -> Incident.choose(3, seed, "p2")
                                                    .kind()))
                            .map(kind -> kind + ": affected, recovered")
                            .toList());
        } finally {
            Lab.down(folder, text -> {});
        }
    }

    /** Only processes in the lab's network reach the PostgreSQL servers. */
    private List<String> insideLab(LabFacts facts) {
        List<String> command = new ArrayList<>(List.of("nsenter"));
        if (facts.userNamespace()) {
            command.addAll(
                    List.of("--user=/proc/%d/ns/user".formatted(facts.first().pid()), "--preserve-credentials"));
        }
        command.addAll(List.of(
                "--net=/proc/%d/ns/net".formatted(facts.clientPid()),
                "--",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Incidents.class.getName(),
                folder.toString(),
                String.valueOf(SEEDS)));
        return command;
    }

    /** The program that runs inside the lab's network. */
    static final class Incidents {

        private static final int TRIES = 60;

        private Incidents() {}

        public static void main(String[] arguments) throws InterruptedException, IOException {
            Lab lab = Lab.require(Path.of(arguments[0]));
            IncidentInjector injector = new IncidentInjector(lab, new LabSite(lab, LabSite.POSTGRES));
            for (Incident.Kind kind : Incident.Kind.values()) {
                String member = switch (kind) {
                    case ENDED, SUSPENDED, CUT_OFF -> "m2";
                    case REPLAY_PAUSED, SECOND_PRIMARY -> injector.standby();
                };
                cause(new Incident(Duration.ZERO, member, kind), injector, Path.of(arguments[0]));
            }
            for (int seed = 0; seed < Integer.parseInt(arguments[1]); seed++) {
                cause(Incident.choose(3, seed, injector.standby()), injector, Path.of(arguments[0]));
            }
        }

        private static void cause(Incident incident, IncidentInjector injector, Path lab)
                throws InterruptedException, IOException {
            Incident.Kind kind = incident.kind();
            List<Path> files = labFiles(lab);
            injector.inject(incident);
            assertThat(labFiles(lab)).as("files after %s", kind).isSubsetOf(files);
            assertThat(ProcessHandle.current().descendants())
                    .as("processes after %s", kind)
                    .isEmpty();
            boolean affected = await(injector, true);
            injector.recover();
            System.out.println(kind
                    + (affected ? ": affected" : ": not affected")
                    + (await(injector, false) ? ", recovered" : ", not recovered"));
        }

        /** Returns the files of the lab and of its nodes, without the servers' data. */
        private static List<Path> labFiles(Path lab) throws IOException {
            try (Stream<Path> files = Files.walk(lab, 2)) {
                return files.toList();
            }
        }

        /** A member notices some seconds later that it has no leader. */
        private static boolean await(IncidentInjector injector, boolean affected) throws InterruptedException {
            for (int tries = 0; tries < TRIES; tries++) {
                if (injector.affected().isEmpty() != affected) {
                    return true;
                }
                Thread.sleep(Duration.ofMillis(500));
            }
            return false;
        }
    }
}
