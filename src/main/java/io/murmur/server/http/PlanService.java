package io.murmur.server.http;

import io.murmur.server.http.status.PlanDocument;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Shows and changes what is planned for the cluster. Thread-safe.
public interface PlanService {

    /// The id of the cluster.
    String cluster();

    PlanDocument show();

    /// What a node has to show to be admitted by this one.
    String joinToken();

    /// Carries out an action of `murmur plan`. Fails with [io.murmur.cluster.plan.PlanRefused] if that is not possible.
    CompletionStage<PlanDocument> order(String action, List<String> words);
}
