package muster.etcd;

import java.util.List;
import muster.engine.command.Suggestion;

/** The commands for etcd servers on this machine, as {@code muster status --endpoints} suggests them. */
final class TestCommands implements EtcdCommands {

    @Override
    public Suggestion start(Target member) {
        return Suggestion.of("start etcd at %s", member.address());
    }

    @Override
    public Suggestion log(Target member) {
        return Suggestion.of("read the log of etcd at %s", member.address());
    }

    @Override
    public Suggestion etcdctl(List<Target> members, List<List<String>> calls) {
        return EtcdctlOptions.of(EtcdAccess.plaintext(), true, System.getenv())
                .calls(members.stream().map(Target::address).toList(), calls);
    }

    @Override
    public Suggestion inspect(List<String> endpoints) {
        return Suggestion.of("muster status --endpoints %s", String.join(",", endpoints));
    }
}
