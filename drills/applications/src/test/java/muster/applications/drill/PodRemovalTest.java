package muster.applications.drill;

import static muster.engine.error.ExpectedError.error;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import muster.applications.ClusterObjects;
import muster.applications.cluster.ClusterApi;
import muster.applications.cluster.ObjectKind;
import muster.applications.error.ApplicationError;
import muster.applications.impact.Disruption;
import muster.engine.application.ApplicationEvent;
import muster.engine.command.Suggestion;
import muster.engine.error.ClusterException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PodRemovalTest implements ClusterApi {

    private final ClusterObjects cluster =
            new ClusterObjects().deployment("web", "", "n2").owned("DaemonSet", "agent", "", "n2");
    private final List<String> changes = new ArrayList<>();
    private int status = 200;

    @Test
    void drain_namesTheBudget_andRepeatsTheEviction() throws Exception {
        PodRemoval drain = removal(true);
        status = 429;

        assertThat(drain.send()).startsWith("0 of 1 pod evicted");
        assertThat(drain.outcome())
                .contains(new ApplicationEvent.DrainEnded(
                        "n2", 1, List.of("a/web-0 is blocked: the disruption budget a/keep needs 1")));
        status = 201;
        while (changes.size() < 2) {
            Thread.sleep(100);
            drain.sustain();
        }
        cluster.change(ObjectKind.PODS, 0, "{metadata:{uid:'replacement'}}");
        assertThat(drain.outcome()).contains(new ApplicationEvent.DrainEnded("n2", 1, List.of()));
        assertThat(changes).allMatch(change -> change.matches("POST .*/web-0/eviction .*\"uid\":\"uid-web-0\".*"));
    }

    @Test
    void kill_hasAGracePeriod_andFailsIfThePodIsAnother() throws Exception {
        status = 409;

        assertThatThrownBy(removal(false)::send).isInstanceOf(ClusterException.class);
        assertThat(changes)
                .containsExactly(
                        "DELETE /api/v1/namespaces/a/pods/web-0 {\"preconditions\":{\"uid\":\"uid-web-0\"},\"gracePeriodSeconds\":1}");
    }

    @Test
    void plan_changesNothing_andRefusesWhatCannotWork() throws Exception {
        cluster.owned("", "bare", "", "n2");

        assertThatThrownBy(removal(true)::requirePossible).satisfies(error(ApplicationError.POD_WITHOUT_OWNER));
        status = 403;
        assertThatThrownBy(removal(false)::requirePossible).satisfies(error(ApplicationError.EVICTION_FORBIDDEN));
        assertThat(changes).hasSize(2).allMatch(change -> change.contains("\"dryRun\":[\"All\"]"));
    }

    private PodRemoval removal(boolean evicts) throws InterruptedException {
        return new PodRemoval(
                this, "n2", Disruption.drain(List.of("n2")).pods(cluster.model().cluster()), evicts);
    }

    @Override
    public Response send(String method, String path, @Nullable String json, Duration deadline) {
        if (json == null) {
            return cluster.send(method, path, null, deadline);
        }
        changes.add(String.join(" ", method, path, json));
        return new Response(
                status, ClusterObjects.json("{details:{causes:[{message:'The disruption budget keep needs 1'}]}}"));
    }

    @Override
    public Suggestion grant(String manifests) {
        return cluster.grant(manifests);
    }
}
