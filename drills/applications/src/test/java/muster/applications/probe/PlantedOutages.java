package muster.applications.probe;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Plants outages of 1, 3 and 10 s beside {@code muster observe}, and counts the reported intervals that contain them. Arguments: the launcher, the rounds. */
final class PlantedOutages {

    private PlantedOutages() {}

    static void main(String[] arguments) throws Exception {
        int missed = 0;
        for (int round = 0; round < Integer.parseInt(arguments[1]); round++) {
            missed += round(arguments[0], new Random(round));
        }
        System.out.println(missed + " missed");
        System.exit(missed == 0 ? 0 : 1);
    }

    private static int round(String launcher, Random random) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        List<String> command = new ArrayList<>(List.of(launcher, "observe", "--for", "30s", "-o", "json"));
        Map<String, Long> planted = new HashMap<>();
        for (String way : List.of("error", "silent")) {
            for (long seconds : List.of(1L, 3L, 10L)) {
                String name = way + "-" + seconds;
                long length = TimeUnit.SECONDS.toNanos(seconds);
                long delay = TimeUnit.MILLISECONDS.toNanos(14_000 + random.nextInt(1_000));
                AtomicLong begins = new AtomicLong();
                planted.put(name, length);
                server.createContext("/%s/".formatted(name), exchange -> {
                    begins.compareAndSet(0, System.nanoTime() + delay);
                    long since = System.nanoTime() - begins.get();
                    boolean down = since >= 0 && since < length;
                    if (!down || way.equals("error")) {
                        exchange.sendResponseHeaders(down ? 503 : 200, -1);
                    }
                });
                command.add("--probe=%s=http://127.0.0.1:%d/%1$s/"
                        .formatted(name, server.getAddress().getPort()));
            }
        }
        server.start();
        try (InputStream report = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start()
                .getInputStream()) {
            for (JsonNode probe : new ObjectMapper().readTree(report).path("probes")) {
                String name = probe.path("name").asText();
                long least = probe.at("/outage/least").asLong();
                long most = probe.at("/outage/most").asLong();
                System.out.printf("%s s: %.2f s to %.2f s%n", name, least / 1e9, most / 1e9);
                planted.entrySet()
                        .removeIf(each ->
                                each.getKey().equals(name) && least <= each.getValue() && each.getValue() <= most);
            }
        } finally {
            server.stop(0);
        }
        return planted.size();
    }
}
