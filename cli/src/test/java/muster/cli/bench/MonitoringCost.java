package muster.cli.bench;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.LogManager;
import muster.engine.cluster.Store;
import muster.engine.drill.Drill;
import muster.engine.drill.LoadSettings;
import muster.engine.drill.Runbook;
import muster.engine.drill.Step;
import muster.engine.evidence.Event;
import muster.engine.evidence.Evidence;
import muster.engine.evidence.RunFolder;
import muster.engine.evidence.StateFolder;
import muster.engine.plan.Plan;
import muster.engine.plan.Planner;
import muster.engine.report.Report;
import muster.engine.report.Reporter;
import muster.engine.run.RunContext;
import muster.engine.run.RunRequest;
import muster.engine.run.Runner;
import muster.engine.run.monitor.StatusProbe;
import muster.etcd.EtcdAccess;
import muster.etcd.EtcdStore;
import muster.lab.Lab;
import muster.lab.LabSite;
import muster.telemetry.metrics.LiveMetrics;
import muster.telemetry.metrics.MetricReceivers;
import muster.telemetry.metrics.RunMetrics;
import muster.telemetry.trace.RunTrace;

/**
 * CPU time of metrics and traces at 200 operations per second, as the difference between runs with and without them. The runs alternate in one
 * process, so that all of them run warm code. Runs inside the lab's client namespace. Arguments: the number of pairs, the seconds of a run,
 * and a folder for the runs.
 */
final class MonitoringCost {

    private static final LoadSettings WORKLOAD = new LoadSettings(9, 200, 16, 50, 0, Duration.ofSeconds(1));
    private static final Duration SCRAPE_INTERVAL = Duration.ofSeconds(5);

    private final LabSite site;
    private final Store store;
    private final StateFolder state;
    private final Drill drill;

    private MonitoringCost(LabSite site, Store store, StateFolder state, Duration length) {
        this.site = site;
        this.store = store;
        this.state = state;
        this.drill = new Drill(
                "observe",
                "Metrics and traces are made",
                "They cost little.",
                List.of("cost"),
                "etcd",
                WORKLOAD,
                List.of(new Step.Steady(length)),
                List.of(),
                new Runbook("-", "-", "-", "-"));
    }

    /** Shares of one CPU core. */
    private record Cost(double live, double metricsFile, double traceFile) {

        double all() {
            return live + metricsFile + traceFile;
        }
    }

    public static void main(String[] arguments) throws Exception {
        LogManager.getLogManager().reset();
        int pairs = Integer.parseInt(arguments[0]);
        Duration length = Duration.ofSeconds(Long.parseLong(arguments[1]));
        try (LabSite site =
                        new LabSite(Lab.require(StateFolder.of(System.getenv()).lab()), LabSite.ETCD);
                Store store = new EtcdStore(site.members(), EtcdAccess.plaintext())) {
            MonitoringCost cost = new MonitoringCost(site, store, new StateFolder(Path.of(arguments[2])), length);
            // The first pair is a warm-up of the JVM.
            cost.pair(0);
            List<Cost> all = new ArrayList<>();
            for (int pair = 1; pair <= pairs; pair++) {
                all.add(cost.pair(pair));
            }
            print("while the load runs", all.stream().map(Cost::live).toList());
            print("metrics.om", all.stream().map(Cost::metricsFile).toList());
            print("traces.json", all.stream().map(Cost::traceFile).toList());
            print("together", all.stream().map(Cost::all).toList());
        }
        System.exit(0);
    }

    /** The difference between a run with metrics and traces and one without. The two alternate in which runs first. */
    private Cost pair(int number) throws Exception {
        double without = number % 2 == 0 ? without() : 0;
        Cost with = with();
        without = number % 2 == 0 ? without : without();
        System.out.printf("# pair %d: %.1f %% of a core with, %.1f %% without%n", number, with.live(), without);
        return new Cost(with.live() - without, with.metricsFile(), with.traceFile());
    }

    private double without() throws Exception {
        Store silent = (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, (_, method, arguments) -> {
                    try {
                        return method.getName().equals("metrics")
                                ? Optional.of(Map.of())
                                : method.invoke(store, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
        return share(run(new Runner(new RunContext(site, silent), state, List.of(), _ -> {}))
                .evidence());
    }

    private Cost with() throws Exception {
        LiveMetrics metrics = new LiveMetrics(false, () -> 0);
        try (MetricReceivers receivers = new MetricReceivers(metrics, MonitoringCost::warn)) {
            int port = receivers.serve(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            Thread scraper = Thread.ofVirtual().start(() -> scrape(port));
            RunFolder folder = run(new Runner(
                    new RunContext(site, store),
                    state,
                    List.of(metrics),
                    liveStats -> metrics.follow(liveStats, site.members())));
            scraper.interrupt();
            Evidence evidence = folder.evidence();
            Report report = Reporter.report(drill, evidence);
            Duration before = processorTime();
            RunMetrics.write(report, folder);
            Duration between = processorTime();
            RunTrace.of(report, List.of()).write(folder.traces());
            Duration after = processorTime();
            Duration elapsed = cost(evidence).elapsed();
            return new Cost(
                    share(evidence), percent(between.minus(before), elapsed), percent(after.minus(between), elapsed));
        }
    }

    private RunFolder run(Runner runner) throws InterruptedException {
        Plan plan = new Planner(site)
                .plan(drill, StatusProbe.pollAll(store, site.members(), System.nanoTime(), Duration.ofSeconds(1)));
        RunFolder folder = runner.run(new RunRequest(drill, "", plan, "benchmark", "0"));
        // Run folders are named by the second, so two runs must not start in the same one.
        Thread.sleep(Duration.ofSeconds(1));
        return folder;
    }

    private static void scrape(int port) {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d/metrics".formatted(port)))
                    .build();
            while (true) {
                Thread.sleep(SCRAPE_INTERVAL);
                client.send(request, HttpResponse.BodyHandlers.discarding());
            }
        } catch (java.io.IOException e) {
            throw new java.io.UncheckedIOException(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static double share(Evidence evidence) {
        return percent(cost(evidence).processor(), cost(evidence).elapsed());
    }

    private static Event.OwnCost cost(Evidence evidence) {
        return evidence.events(Event.OwnCost.class).getFirst();
    }

    private static double percent(Duration processor, Duration elapsed) {
        return 100.0 * processor.toNanos() / elapsed.toNanos();
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    private static void warn(String warning) {
        System.out.println("# " + warning);
    }

    private static void print(String what, List<Double> shares) {
        double[] sorted =
                shares.stream().mapToDouble(Double::doubleValue).sorted().toArray();
        int half = sorted.length / 2;
        double median = sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
        System.out.printf(
                "%-22s %3d pairs   median %5.1f %% of a core   (%.1f to %.1f)%n",
                what, sorted.length, median, sorted[0], sorted[sorted.length - 1]);
    }
}
