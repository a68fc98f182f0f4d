package io.murmur.actor.background;

import io.murmur.actor.Inbox;
import io.murmur.actor.replica.LaneActor;
import io.murmur.leaderless.antientropy.answer.Items;
import io.murmur.leaderless.antientropy.answer.Survey;
import io.murmur.leaderless.antientropy.answer.SurveyAnswer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Sends a [Survey], which is a query about the state of replicas, to the lanes of this node, and combines their
/// results. A lane is an actor that writes the changes of some partitions. Thread-safe.
public final class LaneSurveys {

    private final List<Inbox<LaneActor.Command>> lanes;

    /// Creates the sender. Partition `p` belongs to the lane at the index `p % lanes.size()`.
    public LaneSurveys(List<Inbox<LaneActor.Command>> lanes) {
        this.lanes = List.copyOf(lanes);
    }

    /// Sends `survey` to every lane that owns one of its partitions.
    ///
    /// @param onResult called at most once, on a lane's thread. It is not called if a lane's inbox is full, or if a
    ///     lane cannot read its data
    void send(Survey survey, Consumer<SurveyAnswer> onResult) {
        List<Inbox<LaneActor.Command>> targetLanes = new ArrayList<>();
        for (Integer partition : survey.partitions()) {
            Inbox<LaneActor.Command> lane = lanes.get(partition % lanes.size());
            if (!targetLanes.contains(lane)) {
                targetLanes.add(lane);
            }
        }
        // A survey without partitions still needs a result, so the first lane provides it.
        if (targetLanes.isEmpty()) {
            targetLanes.add(lanes.getFirst());
        }
        ResultCollector collector = new ResultCollector(targetLanes.size(), onResult);
        for (Inbox<LaneActor.Command> lane : targetLanes) {
            // A replica outside the quorums can be seconds behind, and a move sends thousands of surveys.
            lane.offerFirst(new LaneActor.Command.Survey(survey, collector));
        }
    }

    /// Computes a digest of the clocks and rows of this node's replicas of `partitions`. Equal replicas have equal
    /// digests.
    ///
    /// @param sum receives the digest, under the same conditions as the callback of [#send]
    public void sum(List<Integer> partitions, LongConsumer sum) {
        send(new Survey.OfPartitions(partitions), result -> {
            if (result instanceof SurveyAnswer.OfItems(var items, _)) {
                sum.accept(Items.sumOf(items));
            }
        });
    }

    /// Requests the correction of a tree segment that does not match the table. An overloaded lane ignores the
    /// request; scrub will find the segment again.
    void correctTree(int partition, int segment) {
        boolean _ = lanes.get(partition % lanes.size()).offer(new LaneActor.Command.CorrectTree(partition, segment));
    }

    private static final class ResultCollector implements Consumer<SurveyAnswer> {
        private final Consumer<SurveyAnswer> onResult;
        private int remaining;
        private @Nullable SurveyAnswer combined;

        ResultCollector(int lanes, Consumer<SurveyAnswer> onResult) {
            this.remaining = lanes;
            this.onResult = onResult;
        }

        @Override
        public void accept(SurveyAnswer result) {
            SurveyAnswer complete = addResult(result);
            if (complete != null) {
                onResult.accept(complete);
            }
        }

        /// Adds one lane's result. Returns the combined result if that was the last lane, and otherwise null.
        private synchronized @Nullable SurveyAnswer addResult(SurveyAnswer result) {
            combined = combined == null ? result : SurveyAnswer.combine(combined, result);
            return --remaining == 0 ? combined : null;
        }
    }
}
