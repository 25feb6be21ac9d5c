package muster.applications.impact;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import muster.applications.ClusterObjects;

/** Times {@code muster impact -o json} beside a client that only fetches the same pages. Arguments: the launcher, a folder, and numbers of pods. */
final class ImpactBenchmark {

    private static final int NODES = 100;
    private static final String SPEC = """
            containers:[{image:'app:1',env:[%s],resources:{requests:{cpu:'5m',memory:'8Mi'}}}],
            affinity:{podAntiAffinity:{requiredDuringSchedulingIgnoredDuringExecution:[
              {topologyKey:'kubernetes.io/hostname',labelSelector:{matchLabels:{app:'NAME'}}}]}}
            """.formatted(
                    String.join(",", Collections.nCopies(80, "{name:'A_SETTING',value:'so that a pod has 5 kB'}")));

    private ImpactBenchmark() {}

    static void main(String[] arguments) throws Exception {
        for (String pods : List.of(arguments).subList(2, arguments.length)) {
            measure(arguments[0], Path.of(arguments[1]), Integer.parseInt(pods));
        }
    }

    private static void measure(String launcher, Path folder, int pods) throws Exception {
        ClusterObjects cluster = new ClusterObjects();
        IntStream.rangeClosed(4, NODES).forEach(cluster::agent);
        for (int number = 0, made = 0; made < pods; number++) {
            int replicas = 1 + number % 5;
            cluster.deployment(
                    "app" + number,
                    SPEC.replace("NAME", "app" + number),
                    IntStream.range(made, made + replicas)
                            .mapToObj(pod -> "n" + (1 + pod % NODES))
                            .toArray(String[]::new));
            made += replicas;
        }
        Map<String, byte[]> pages = new ConcurrentHashMap<>();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                byte[] page = pages.computeIfAbsent(
                        exchange.getRequestURI().toString(),
                        path -> cluster.send("GET", path, null, Duration.ZERO)
                                .body()
                                .toString()
                                .getBytes(StandardCharsets.UTF_8));
                exchange.sendResponseHeaders(200, page.length);
                exchange.getResponseBody().write(page);
            }
        });
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort();
            Path kubeconfig = Files.writeString(
                    folder.resolve("kubeconfig"),
                    "current-context: c\ncontexts: [{name: c, context: {cluster: c, user: c}}]\nclusters: [{name: c, cluster: {server: '%s'}}]\nusers: [{name: c, user: {token: none}}]\n"
                            .formatted(url));
            List<String> impact = List.of(launcher, "impact", "--kubeconfig", kubeconfig.toString(), "-o", "json");
            double whole = fastest(impact);
            double api = fastest(Stream.concat(
                            Stream.of("curl", "-sSf", "--noproxy", "*"),
                            pages.keySet().stream().map(path -> url + path))
                    .toList());
            System.out.printf(
                    "%d nodes, %d pods, %d MB: impact %.2f s, curl %.2f s, beside the API %.2f s%n",
                    NODES,
                    pods,
                    pages.values().stream().mapToLong(page -> page.length).sum() / 1_000_000,
                    whole,
                    api,
                    whole - api);
        } finally {
            server.stop(0);
        }
    }

    private static double fastest(List<String> command) throws Exception {
        long fastest = Long.MAX_VALUE;
        for (int round = 0; round < 3; round++) {
            long began = System.nanoTime();
            if (new ProcessBuilder(command)
                            .inheritIO()
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start()
                            .waitFor()
                    != 0) {
                throw new IllegalStateException(command.getFirst() + " failed");
            }
            fastest = Math.min(fastest, System.nanoTime() - began);
        }
        return fastest / 1e9;
    }
}
