package muster.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import muster.engine.cluster.ProgramHosts;
import muster.engine.member.Member;

/** Runs the real relays on loopback, in a folder laid out as the lab's. */
final class LoopbackHosts implements ProgramHosts {
    private final Path folder;
    private final List<Member> members = new ArrayList<>();

    LoopbackHosts(Path folder, int nodes) throws IOException {
        this.folder = folder;
        for (int node = 0; node < nodes; node++) {
            try (DatagramSocket free = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
                members.add(new Member("n" + node, "n" + node, URI.create("udp://127.0.0.1:" + free.getLocalPort())));
            }
            Files.createDirectories(folder.resolve("n" + node + "/disk"));
        }
    }

    @Override
    public List<Member> members() {
        return members;
    }

    @Override
    public Path socket() {
        return folder.resolve("socket");
    }

    @Override
    public List<Path> logs(Member member) {
        return List.of(folder.resolve(member.name() + "/log"));
    }

    @Override
    public void start(String relay, String command, Map<String, String> environment, List<Path> files)
            throws IOException, InterruptedException {
        StringBuilder settings = new StringBuilder("socket\0%s\0command\0%s\0".formatted(socket(), command));
        members.forEach(member -> settings.append(
                "%s\0%s\0".formatted(member.name(), member.client().getAuthority())));
        environment.forEach((name, value) -> settings.append("env:%s\0%s\0".formatted(name, value)));
        Files.writeString(folder.resolve("node-settings"), settings);
        Files.writeString(folder.resolve("node-relay.pl"), relay);
        for (Member member : members) {
            start(member);
        }
    }

    void start(Member member) throws IOException, InterruptedException {
        ProcessBuilder relay = new ProcessBuilder(
                        "perl",
                        folder.resolve("node-relay.pl").toString(),
                        "--relay-of=" + member.name(),
                        folder.toString())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(logs(member).getFirst().toFile()));
        relay.environment().put("SECRET_OF_THE_LAB", "1");
        assertThat(relay.start().waitFor()).isZero();
    }

    /** Kills a node's relay, which is what the fault {@code kill} does. */
    void kill(Member member) throws IOException {
        ProcessHandle.of(Long.parseLong(
                        Files.readString(folder.resolve(member.name() + "/pid")).strip()))
                .orElseThrow()
                .destroyForcibly();
    }
}
