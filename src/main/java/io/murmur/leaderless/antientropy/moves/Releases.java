package io.murmur.leaderless.antientropy.moves;

import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.change.Refusal;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.dialogue.Correlations;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Sends released objects and adoptions to the replicas of this node, and repeats the requests that get no reply,
/// meet an overloaded lane, or are postponed. Mutable.
final class Releases {
    /// The maximum number of unanswered requests, behind which a client's request can wait in the lanes.
    private static final int IN_FLIGHT_MAX = 1_024;

    /// @param object the object that the request stores, or null for an adoption
    record Release(HeldPartition partition, @Nullable HeldObject object, ReplicaRequest request) {}

    private final Correlations correlations;
    private final long resendMillis;
    private final ArrayDeque<Release> unsent = new ArrayDeque<>();
    private final Map<Long, Release> unanswered = new LinkedHashMap<>();
    private final Map<Integer, Integer> countByPartition = new TreeMap<>();
    private long resendNanos;

    Releases(Correlations correlations, long resendMillis) {
        this.correlations = correlations;
        this.resendMillis = resendMillis;
    }

    void add(HeldPartition partition, HeldObject object) {
        add(new Release(partition, object, object.toRequest(correlations.next())));
    }

    void add(HeldPartition partition, PartitionClock adopted) {
        adopted.byActor().forEach((actor, counters) -> {
            for (int i = 0; i < counters.intervalCount(); i++) {
                var routing = new Routing(correlations.next(), partition.partition(), partition.epoch());
                var request = new ReplicaRequest.FillVoid(routing, actor, counters.from(i), counters.to(i));
                add(new Release(partition, null, request));
            }
        });
    }

    private void add(Release release) {
        unsent.add(release);
        countByPartition.merge(release.partition().partition(), 1, Integer::sum);
    }

    void send(NodeId self, Now now, Outputs<?> out) {
        if (unanswered.isEmpty() || now.hasReached(resendNanos)) {
            resendNanos = now.nanosAfterMillis(resendMillis);
            unanswered.values().forEach(release -> out.send(self, release.request()));
        }
        while (unanswered.size() < IN_FLIGHT_MAX && !unsent.isEmpty()) {
            Release release = unsent.remove();
            unanswered.put(release.request().routing().correlation(), release);
            out.send(self, release.request());
        }
    }

    /// Returns the release that a reply ends, or null if there is none.
    @Nullable
    Release onReply(ReplicaReply reply) {
        Release release = reply instanceof ReplicaReply.Postponed
                        || (reply instanceof ReplicaReply.Refused(_, var reason) && reason == Refusal.OVERLOADED)
                ? null
                : unanswered.remove(reply.correlation());
        if (release != null) {
            countByPartition.merge(release.partition().partition(), -1, Integer::sum);
        }
        return release;
    }

    boolean hasAnyOf(int partition) {
        return countByPartition.getOrDefault(partition, 0) > 0;
    }

    void discard(int partition) {
        countByPartition.remove(partition);
        unsent.removeIf(release -> release.partition().partition() == partition);
        unanswered.values().removeIf(release -> release.partition().partition() == partition);
    }
}
