package io.murmur.server.http;

import io.murmur.server.http.status.PlanDocument;
import io.murmur.server.http.status.RebuildDocument;
import java.util.List;
import java.util.concurrent.CompletionStage;

/// Shows and changes the plan of the cluster, on behalf of [PlanPage]. Thread-safe.
public interface PlanService {

    /// Returns the id of the cluster.
    String clusterId();

    PlanDocument currentPlan();

    /// Returns the token that a new node must present for this node to admit it.
    String joinToken();

    /// Executes an action of `murmur plan`. The result fails with [io.murmur.cluster.plan.PlanRefused] if the action
    /// is not possible.
    ///
    /// @param arguments the arguments of the action
    CompletionStage<PlanDocument> execute(String action, List<String> arguments);

    /// Checks or begins `murmur rebuild-region`. The result fails like that of [#execute].
    CompletionStage<RebuildDocument> rebuildRegion(List<String> arguments);
}
