package io.murmur.server.http;

import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.RebuildDocument;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/// A [PlanService] that returns prepared plans and records the actions that it receives.
public final class FakePlans implements PlanService {

    static final String CLUSTER = "c1u5";

    /// The actions received so far, each with its arguments.
    public final List<String> orders = new CopyOnWriteArrayList<>();

    private final Deque<PlanDocument> plans = new ArrayDeque<>(List.of(ended("", false)));
    private volatile @Nullable RuntimeException failure;

    /// Returns a plan document for a cluster of two nodes.
    public static PlanDocument plan(PlanDocument.@Nullable Draft draft, PlanDocument.@Nullable Progress running) {
        return new PlanDocument(
                1, CLUSTER, 7, true, 2, nodes(), draft, running, "", false, List.of(), null, null, null);
    }

    /// Returns a plan document for a cluster of two nodes that has no draft and no running plan.
    public static PlanDocument ended(String outcome, boolean succeeded) {
        return new PlanDocument(
                1, CLUSTER, 7, true, 2, nodes(), null, null, outcome, succeeded, List.of(), null, null, null);
    }

    private static List<PlanDocument.Node> nodes() {
        return List.of(
                new PlanDocument.Node("a", "a:1", "east", 100, "active", true, true, 16, 16),
                new PlanDocument.Node("b", "b:1", "", 50, "active", false, false, 16, 8));
    }

    /// Sets the plans that later requests return, in order. The last plan is repeated.
    public synchronized void shows(PlanDocument... next) {
        plans.clear();
        plans.addAll(List.of(next));
    }

    @Override
    public CompletionStage<RebuildDocument> rebuildRegion(List<String> arguments) {
        return CompletableFuture.failedFuture(new UnsupportedOperationException("these plans have no regions"));
    }

    /// Makes all further actions fail with `cause`.
    public void fails(RuntimeException cause) {
        failure = cause;
    }

    @Override
    public String clusterId() {
        return CLUSTER;
    }

    @Override
    public synchronized PlanDocument currentPlan() {
        return plans.size() > 1 ? plans.removeFirst() : plans.getFirst();
    }

    @Override
    public String joinToken() {
        return "hello";
    }

    @Override
    public CompletionStage<PlanDocument> execute(String action, List<String> words) {
        orders.add(action + " " + words);
        RuntimeException cause = failure;
        return cause == null ? CompletableFuture.completedFuture(currentPlan()) : CompletableFuture.failedFuture(cause);
    }
}
