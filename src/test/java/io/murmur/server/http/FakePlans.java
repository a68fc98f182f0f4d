package io.murmur.server.http;

import io.murmur.server.http.status.PlanDocument;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/// Shows prepared plans, and remembers what it was asked to do.
public final class FakePlans implements PlanService {

    static final String CLUSTER = "c1u5";

    /// Each action with its words.
    public final List<String> orders = new CopyOnWriteArrayList<>();

    private final Deque<PlanDocument> plans = new ArrayDeque<>(List.of(ended("", false)));
    private volatile @Nullable RuntimeException failure;

    /// A cluster of two nodes.
    public static PlanDocument plan(PlanDocument.@Nullable Draft draft, PlanDocument.@Nullable Progress running) {
        return new PlanDocument(1, CLUSTER, 7, true, 2, nodes(), draft, running, "", false, List.of());
    }

    /// The same with nothing planned.
    public static PlanDocument ended(String outcome, boolean succeeded) {
        return new PlanDocument(1, CLUSTER, 7, true, 2, nodes(), null, null, outcome, succeeded, List.of());
    }

    private static List<PlanDocument.Node> nodes() {
        return List.of(
                new PlanDocument.Node("a", "a:1", "east", 100, "active", true, true, 16, 16),
                new PlanDocument.Node("b", "b:1", "", 50, "active", false, false, 16, 8));
    }

    /// Each answer is the next of these, and the last one stays.
    public synchronized void shows(PlanDocument... next) {
        plans.clear();
        plans.addAll(List.of(next));
    }

    /// Lets all further orders fail.
    public void fails(RuntimeException cause) {
        failure = cause;
    }

    @Override
    public String cluster() {
        return CLUSTER;
    }

    @Override
    public synchronized PlanDocument show() {
        return plans.size() > 1 ? plans.removeFirst() : plans.getFirst();
    }

    @Override
    public String joinToken() {
        return "hello";
    }

    @Override
    public CompletionStage<PlanDocument> order(String action, List<String> words) {
        orders.add(action + " " + words);
        RuntimeException cause = failure;
        return cause == null ? CompletableFuture.completedFuture(show()) : CompletableFuture.failedFuture(cause);
    }
}
