package muster.cli;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/** Command lines that Muster refuses, each with its exit code, a part of its message and the next command. */
final class InvalidArguments {

    private InvalidArguments() {}

    static Stream<Arguments> all() {
        return Stream.of(
                Arguments.of(
                        List.of("run", "etcd-leader-kil"),
                        64,
                        "no drill is called etcd-leader-kil; did you mean etcd-leader-kill?",
                        "muster drills"),
                Arguments.of(
                        List.of("run", "etcd-leader-kill", "--rate", "0"),
                        64,
                        "--rate 0 is not a number of calls per second",
                        "muster run etcd-leader-kill "),
                Arguments.of(List.of("run", "./no-such.yaml"), 64, "there is no such file", "muster drills"),
                Arguments.of(List.of("plan", "nothing-like-it"), 64, "no drill is called", "muster drills"),
                Arguments.of(
                        List.of("statsu"), 64, "there is no command statsu; did you mean status?", "muster status"),
                Arguments.of(List.of("xyzzy"), 64, "there is no command xyzzy", "muster --help"),
                Arguments.of(List.of("lab", "dwn"), 64, "no command lab dwn; did you mean down?", "muster lab down"),
                Arguments.of(List.of("hel"), 64, "did you mean help?", "muster help"),
                Arguments.of(List.of(""), 64, "there is no command", "muster --help"),
                Arguments.of(
                        List.of("drills", "shw", "x"),
                        64,
                        "no command drills shw; did you mean show?",
                        "muster drills show x"),
                Arguments.of(
                        List.of("completion", "fish"), 64, "fish is not one of bash, zsh", "muster completion --help"),
                Arguments.of(List.of("stat"), 64, "did you mean status?", "muster status"),
                Arguments.of(
                        List.of("run", "x", "--sit=prod"),
                        64,
                        "has no option --sit; did you mean --site?",
                        "muster run x --site=prod"),
                Arguments.of(List.of("run", "x", "--dry-run"), 64, "run has no option --dry-run", "muster run --help"),
                Arguments.of(List.of("run", "x", "y"), 64, "does not expect the argument y", "muster run --help"),
                Arguments.of(
                        List.of("run", "x", "--site", "a", "--site", "b"),
                        64,
                        "--site is given more than once",
                        "muster run --help"),
                Arguments.of(List.of("run", "x", "--site", "--keep"), 64, "--site needs NAME", "muster run --help"),
                Arguments.of(
                        List.of("compare", "postgre", "etcd"),
                        64,
                        "STORE: postgre is not one of etcd, postgres",
                        "muster compare postgres etcd"),
                Arguments.of(List.of("site", "show"), 64, "site show needs NAME: Site name.", "muster site list"),
                Arguments.of(
                        List.of("adr", "check", "--out", "/none"),
                        64,
                        "--out: /none is not a folder",
                        "muster adr check"),
                Arguments.of(
                        List.of("rn", "etcd-leader-kill"),
                        64,
                        "there is no command rn; did you mean run?",
                        "muster run etcd-leader-kill"),
                Arguments.of(List.of("rn", "rn"), 64, "did you mean run?", "muster run rn"),
                Arguments.of(List.of("status", "--wacth"), 64, "has no option --wacth", "muster status --watch"),
                Arguments.of(List.of("status", "--serve-metrics", "9464"), 64, "--watch", "muster status --watch"),
                Arguments.of(List.of("run"), 64, "run needs DRILL: Drill name, or path", "muster drills"),
                Arguments.of(
                        List.of("run", "etcd-leader-kill", "--timers", "slow"),
                        64,
                        "--timers: slow is not one of stock, k3s",
                        "muster run --help"),
                Arguments.of(List.of("lab", "up", "--etcd", "4"), 64, "4", "muster"),
                Arguments.of(
                        List.of("lab", "up", "--k3s", "2"),
                        64,
                        "--k3s 2: a lab has 1 or 3 servers of K3s",
                        "muster lab up --k3s 3"),
                Arguments.of(
                        List.of("lab", "up", "--k3s", "3", "--etcd", "3"),
                        64,
                        "cannot be combined with --k3s",
                        "muster lab up --k3s 3"),
                Arguments.of(
                        List.of("lab", "up", "--k3s-program", "/none"),
                        64,
                        "--k3s-program and --k3s-images need --k3s",
                        "muster lab up --k3s 3 --k3s-program FILE"),
                Arguments.of(
                        List.of("lab", "up", "--k3s", "3", "--k3s-program", "/none"),
                        3,
                        "--k3s-program: there is no file /none",
                        "download it as https://docs.k3s.io/installation/airgap says"),
                Arguments.of(
                        List.of("lab", "up", "--k3s", "1", "--k3s-program", "/etc"),
                        3,
                        "/etc is not an executable file",
                        "use the path of the k3s program"),
                Arguments.of(
                        List.of("lab", "up", "--k3s", "1", "--k3s-program", "/bin/sh", "--k3s-images", "/none"),
                        3,
                        "--k3s-images: there is no folder /none",
                        "use the folder with K3s's image archive"),
                Arguments.of(
                        List.of("lab", "up", "--etcd", "many"),
                        64,
                        "--etcd: many is not a whole number",
                        "muster lab up --help"),
                Arguments.of(
                        List.of("lab", "up", "--disk-limit", "much"),
                        64,
                        "--disk-limit much: expected a size",
                        "muster lab up --disk-limit 512M"),
                Arguments.of(
                        List.of("lab", "up", "--disk-limit", "64M"),
                        64,
                        "64 MiB is not between 384 MiB and 65536 MiB",
                        "muster lab up --disk-limit 512M"),
                Arguments.of(List.of("observe", "--for", "soon"), 64, "--for: soon", "muster observe --for 30s"),
                Arguments.of(List.of("observe", "--for", "0s"), 64, "--for: 0s", "muster observe --for 30s"),
                Arguments.of(List.of("observe", "--for", "31m"), 64, "--for: 31m", "muster observe --for 30s"),
                Arguments.of(List.of("report", "never-run"), 64, "there is no run yet", "muster run etcd-leader-kill"),
                Arguments.of(
                        List.of("timeline", "never-run"), 64, "there is no run yet", "muster run etcd-leader-kill"),
                Arguments.of(
                        List.of("report", "--otlp", "localhost:4318"),
                        64,
                        "--otlp: invalid address localhost:4318; expected http://host:port",
                        "use an address such as --otlp http://127.0.0.1:4318"),
                Arguments.of(
                        List.of("runs", "show", "never-run"), 64, "there is no run yet", "muster run etcd-leader-kill"),
                Arguments.of(List.of("status"), 3, "no lab is up", "muster lab up"),
                Arguments.of(List.of("plan", "etcd-leader-kill"), 3, "no lab is up", "muster lab up"),
                Arguments.of(List.of("lab", "status"), 3, "no lab is up", "muster lab up"),
                Arguments.of(List.of("status", "--site", "prod"), 3, "no site is named prod", "muster site add prod"),
                Arguments.of(List.of("status", "--site", "No"), 64, "invalid site name \"No\"", "muster site add"),
                Arguments.of(
                        List.of("status", "--kubeconfig", "/none"), 3, "/none does not exist", "give --kubeconfig"),
                Arguments.of(
                        List.of("status", "--site", "prod", "--context", "c"),
                        64,
                        "--site cannot be combined",
                        "muster site show prod"),
                Arguments.of(
                        List.of("status", "--site", "prod", "--endpoints", "http://127.0.0.1:1"),
                        64,
                        "cannot be combined with --endpoints",
                        "muster status --site NAME"),
                Arguments.of(
                        List.of("site", "add", "lab", "--kubeconfig", "/none", "--context", "c"),
                        64,
                        "the name \"lab\" is reserved for the lab",
                        "muster site add"),
                Arguments.of(
                        List.of("site", "add", "lab-k3s", "--kubeconfig", "/none", "--context", "c"),
                        64,
                        "the name lab-k3s is reserved for the K3s lab",
                        "muster site add"),
                Arguments.of(List.of("site", "show", "prod"), 3, "no site is named prod", "muster site add prod"),
                Arguments.of(List.of("site", "allow", "prod"), 3, "no site is named prod", "muster site add prod"),
                Arguments.of(
                        List.of("run", "etcd-leader-kill", "--site", "prod"),
                        3,
                        "no site is named prod",
                        "muster site add prod"),
                Arguments.of(
                        List.of("run", "etcd-leader-kill", "--site", "prod", "--timers", "k3s"),
                        64,
                        "--clocks cannot be combined with --site",
                        "muster run etcd-leader-kill --site prod"),
                Arguments.of(
                        List.of("plan", "etcd-leader-kill", "--site", "prod"),
                        3,
                        "no site is named prod",
                        "muster site add prod"),
                Arguments.of(List.of("doctor", "--site", "prod"), 3, "no site is named prod", "muster site add prod"),
                Arguments.of(List.of("observe", "--site", "prod"), 3, "no site is named prod", "muster site add prod"));
    }
}
