package io.murmur.server.http.status;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import io.murmur.cluster.namespace.KeyMove;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The response of `/plan` and the output of `murmur plan --json`: the members of a cluster and the changes that are
/// planned for it.
///
/// @param member whether the responding node is still a member. A former member does not learn of later epochs.
/// @param replicas the number of replicas of each partition (N)
/// @param draft the changes that have not been committed yet; null if there are none
/// @param running the progress of the plan that is being executed; null if there is none
/// @param outcome a message that says how the last plan ended; empty if there was no plan
/// @param succeeded whether the last plan was executed completely
/// @param warnings messages about configuration files that should be changed. Older releases do not send this field.
/// @param settings the namespaces and size limits in effect, in the text that the cluster stores. It is null if the
///     node runs an older release, which also lacks the action `apply`.
/// @param featureLevel the feature level that all members have reached. Releases before 0.8 do not send it.
/// @param move the move of keys that is running, or that the draft would need; null if there is none
public record PlanDocument(
        int format,
        String cluster,
        long epoch,
        boolean member,
        int replicas,
        List<Node> nodes,
        @Nullable Draft draft,
        @Nullable Progress running,
        String outcome,
        boolean succeeded,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
        List<String> warnings,

        @Nullable String settings,
        @Nullable Integer featureLevel,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Move move) {

    public PlanDocument {
        warnings = warnings == null ? List.of() : List.copyOf(warnings);
    }

    /// A move of the keys of a namespace to another protocol.
    ///
    /// @param phase `drafted`, `preparing`, `copying`, `paused`, `switched` or `cancelled`
    /// @param run the epoch in which the copying last began from scratch
    /// @param sinceEpoch the epoch in which the phase began
    /// @param protocol the protocol at the end of the plan. `together` and `lastWriter` also describe that state
    /// @param obstacle why a drafted move cannot begin now, or null
    public record Move(
            String namespace,
            String phase,
            long run,
            long sinceEpoch,
            String protocol,
            boolean together,
            boolean lastWriter,
            boolean commitsAcrossGroups,
            boolean bestEffortConditions,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String obstacle) {
        public static final String ACTION = "move-keys";
        public static final String DRAFTED = "drafted";

        public boolean isIn(KeyMove.Phase wanted) {
            return phase.equals(wanted.word());
        }

        /// Returns whether the move has begun, and is neither switched nor cancelled.
        @JsonIgnore
        public boolean isRunning() {
            return isIn(KeyMove.Phase.PREPARING) || isIn(KeyMove.Phase.COPYING) || isIn(KeyMove.Phase.PAUSED);
        }
    }

    /// A member, or a lost node that still has replicas assigned to it. The address, zone and weight are the values
    /// in the draft.
    ///
    /// @param state `waiting`, `active`, `leaving` or `lost`
    /// @param replicas the number of partitions of which the node has a complete replica
    /// @param replicasAfter the number of replicas that the node will have after the running plan and the draft
    public record Node(
            String name,
            String address,
            String zone,
            int weight,
            String state,
            boolean reachable,
            boolean steward,
            int replicas,
            int replicasAfter) {}

    /// The effects that committing the draft would have.
    ///
    /// @param refusal the reason why the draft cannot be committed now; null if it can
    /// @param moves the number of replicas that would be copied or dropped
    /// @param bytes the estimated number of bytes to copy
    /// @param measured whether `bytesPerSecond` was measured in earlier moves. Otherwise it is the configured
    ///     limit.
    /// @param copiesNow the smallest number of reachable replicas that any partition has. During the moves, that
    ///     number never falls below the smaller of `copiesNow` and `copiesAfter`.
    public record Draft(
            List<String> changes,
            @Nullable String refusal,
            int moves,
            long bytes,
            double bytesPerSecond,
            double seconds,
            boolean measured,
            int copiesNow,
            int copiesAfter,
            List<String> notes) {}

    /// The progress of a running plan.
    ///
    /// @param secondsLeft the estimated remaining time; null while no data is being copied, or the plan is blocked
    /// @param copies the smallest number of reachable replicas that any partition has
    public record Progress(
            List<String> changes,
            int moves,
            int movesLeft,
            int movesUnderWay,
            boolean paused,
            double seconds,
            double bytesPerSecond,
            @Nullable Double secondsLeft,
            int copies,
            List<String> waitsFor) {}
}
