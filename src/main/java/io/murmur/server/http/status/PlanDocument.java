package io.murmur.server.http.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The members of a cluster and what is planned for it, as `/plan` and `murmur plan --json` show it.
///
/// @param member whether the node that answers is still a member; if not, it learns no later epoch
/// @param replicas N
/// @param draft null if no change waits for its commit
/// @param running null if no plan is being carried out
/// @param outcome a sentence on how the last plan has ended; empty if there was none
/// @param succeeded whether that one was carried out to its end
/// @param warnings sentences about configuration files that should be changed; null from older versions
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
        List<String> warnings) {

    public PlanDocument {
        warnings = warnings == null ? List.of() : List.copyOf(warnings);
    }

    /// A member, or a lost node that still has places. Address, zone and weight are those of the draft.
    ///
    /// @param state `waiting`, `active`, `leaving` or `lost`
    /// @param replicas of how many partitions it has a whole replica
    /// @param replicasAfter the same after the running plan and the draft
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

    /// What a commit would do.
    ///
    /// @param refusal why it is not possible at the moment; null if it is
    /// @param moves how many replicas are copied or dropped
    /// @param bytes about how much is copied
    /// @param measured whether the rate is that of earlier moves; else it is the configured limit
    /// @param copiesNow the fewest reachable replicas that a partition has. No step of a move lowers it below the
    ///     smaller one of this and `copiesAfter`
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

    /// How far a plan is.
    ///
    /// @param secondsLeft null until something has moved
    /// @param copies the fewest reachable replicas that a partition has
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
