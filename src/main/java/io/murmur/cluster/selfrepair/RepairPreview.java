package io.murmur.cluster.selfrepair;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.plan.PlanRefused;
import io.murmur.cluster.plan.Viewpoint;
import org.jspecify.annotations.Nullable;

/// Remembers the epoch that the last repair under consideration would lead to. A placement can take long to compute,
/// and a repair may wait for days. Not thread-safe.
final class RepairPreview {

    private @Nullable AdvisedRepair repair;
    private @Nullable FormedCluster result;

    /// Returns the epoch that would begin a repair.
    ///
    /// @throws PlanRefused if the repair is not possible
    FormedCluster of(AdvisedRepair next, FormedCluster formed, Viewpoint viewpoint) {
        if (result == null || !next.equals(repair)) {
            result = next.epochAfter(formed, viewpoint);
            repair = next;
        }
        return result;
    }
}
