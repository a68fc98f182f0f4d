package io.murmur.leaderless.conversion;

import io.murmur.cluster.namespace.NamespaceSource;
import io.murmur.cluster.ring.ClusterState;
import io.murmur.leaderless.purge.FallbackNodes;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.rows.HeadConversion;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.ConvertHead;
import io.murmur.leaderless.value.change.WriteResult;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.machine.dialogue.DialogueTable;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.dialogue.RetryPolicy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/// Queues the keys that one coordinator converts, and runs their steps one at a time. A step has two phases:
///
/// 1. In a sloppy namespace, all fallback nodes confirm that they do not hold the key.
/// 2. The coordinator executes the [Step] on the general route, with all replicas as its read and write quorum.
///
/// A linked cluster converts nothing, because the replicas of other regions do not confirm the steps. Its heads stay
/// small anyway: each region adds at most a head's limit of elements before it starts rows.
///
/// The queue is not durable. A key is dropped from it after `FAILURES_MAX` consecutive failures, and later commands
/// on any replica add it again.
public final class Conversions {
    private static final int KEYS_MAX = 32;
    private static final int FAILURES_MAX = 3;

    /// A prime, so that a client's cycle of reads does not always skip the same key.
    private static final int READS_PER_CHECK = 61;

    /// The number of pauses without a step after which another replica may take over.
    private static final int PAUSES_UNTIL_ABANDONED = 3;

    private static final RetryPolicy ASKING = RetryPolicy.fixedInterval(500, 3);

    /// A step that the coordinator must execute.
    ///
    /// @param quorum the number of replicas to read and to write
    public record Step(Key key, ConvertHead write, int quorum) {}

    /// @param stored the counter of the mark that all replicas have stored in `epoch`, or 0
    private record Progress(long dueNanos, long stored, long epoch, int failures) {}

    /// @param fallbacks null once the step has been handed to the coordinator
    private record Running(
            Key key, Routing routing, @Nullable Poll fallbacks) {}

    private final ConversionSettings settings;
    private final NamespaceSource namespaces;
    private final Safeguards safeguards;
    private final SequencedMap<Key, Progress> keys = new LinkedHashMap<>();
    private long correlation;
    private long reads;
    private @Nullable Running running;

    /// @param requester identifies this instance in its correlation ids
    public Conversions(ConversionSettings settings, NamespaceSource namespaces, Safeguards safeguards, long requester) {
        this.settings = settings;
        this.namespaces = namespaces;
        this.safeguards = safeguards;
        this.correlation = DialogueTable.prefixOf(requester);
    }

    /// Queues a key if its head needs a conversion after a write, unless the queue is full.
    public void consider(Key key, StoredObject head, Now now) {
        if (keys.size() < KEYS_MAX
                && (keys.isEmpty() || !keys.containsKey(key))
                && HeadConversion.isDue(head, settings.headElements(), abandonedBefore(now))) {
            keys.put(key, new Progress(now.nanosAfterMillis(settings.pauseMillis()), 0, 0, 0));
        }
    }

    /// Works like [#consider], but only for a sample of the reads. A single read should not start a conversion,
    /// because it may belong to a `RENAME`, which the conversion would disturb.
    public void considerRead(Key key, StoredObject head, Now now) {
        if (++reads % READS_PER_CHECK == 0) {
            consider(key, head, now);
        }
    }

    private long abandonedBefore(Now now) {
        return now.wallMillis() - PAUSES_UNTIL_ABANDONED * settings.pauseMillis();
    }

    public boolean isEmpty() {
        return keys.isEmpty();
    }

    /// Handles a tick. If it returns a step, the coordinator must execute that and then call [#onStepEnded].
    public @Nullable Step tick(ClusterState cluster, Now now, Outputs<?> out) {
        if (running == null && !cluster.linked().isEmpty() && safeguards.has(Safeguard.CONVERT_UNLINKED)) {
            keys.clear();
        }
        if (running == null && !keys.isEmpty()) {
            keys.entrySet().stream()
                    .filter(entry -> now.hasReached(entry.getValue().dueNanos))
                    .findFirst()
                    .ifPresent(due -> begin(due.getKey(), cluster, now, out));
        }
        Running step = running;
        Poll poll = step == null ? null : step.fallbacks;
        if (step == null || poll == null) {
            return null;
        } else if (poll.isUnanimous() && cluster.epochOf(step.routing.partition()) == step.routing.epoch()) {
            running = new Running(step.key, step.routing, null);
            Progress progress = Objects.requireNonNull(keys.get(step.key));
            long confirmed = progress.epoch == step.routing.epoch() ? progress.stored : 0;
            int replicas = cluster.replicasOf(step.routing.partition()).nodes().size();
            int quorum = safeguards.has(Safeguard.CONVERT_WITH_ALL) ? replicas : replicas - 1;
            return new Step(step.key, new ConvertHead(confirmed, abandonedBefore(now)), quorum);
        } else if (poll.tick(now)) {
            ask(step, poll, now, out);
        } else if (poll.isOver()) {
            onStepEnded(null, now);
        }
        return null;
    }

    private void begin(Key key, ClusterState cluster, Now now, Outputs<?> out) {
        int partition = cluster.partitionOf(key);
        var fallbacks = FallbackNodes.of(partition, cluster, namespaces.current(), safeguards);
        List<NodeId> asked = fallbacks.mayHold(key) ? fallbacks.nodes() : List.of();
        var poll = new Poll(asked, asked.size(), ASKING);
        var step = new Running(key, new Routing(++correlation, partition, cluster.epochOf(partition)), poll);
        running = step;
        if (cluster.replicasOf(partition).move() != null || fallbacks.blocks(key)) {
            onStepEnded(null, now);
        } else {
            ask(step, poll, now, out);
        }
    }

    /// Asks the fallback nodes whether they hold the key, by requesting a purge vote. A node that is not a replica
    /// agrees to a purge if it does not hold the key, and its vote has no side effect.
    private static void ask(Running step, Poll poll, Now now, Outputs<?> out) {
        poll.send(new ReplicaRequest.PurgeVote(step.routing, step.key, 0), now, out);
    }

    /// Handles a reply that belongs to no other request of the coordinator.
    public void onReply(NodeId from, ReplicaReply reply) {
        Running step = running;
        Poll poll = step == null || step.routing.correlation() != reply.correlation() ? null : step.fallbacks;
        if (poll != null && reply instanceof ReplicaReply.PurgeVoted vote && vote.agrees()) {
            poll.agree(from);
        } else if (poll != null) {
            poll.decline(from);
        }
    }

    /// Schedules the next step of the key, if there is one.
    ///
    /// @param result that of the [ConvertHead] once all replicas have stored it, or null after a failure
    public void onStepEnded(@Nullable WriteResult result, Now now) {
        Running step = Objects.requireNonNull(running);
        running = null;
        int failures = Objects.requireNonNull(keys.remove(step.key)).failures + 1;
        long afterPause = now.nanosAfterMillis(settings.pauseMillis());
        if (result == null && failures < FAILURES_MAX) {
            keys.put(step.key, new Progress(afterPause, 0, 0, failures));
        } else if (result != null && result.number() > 0) {
            long dueNanos = result.existed() ? afterPause : now.nanos();
            keys.put(step.key, new Progress(dueNanos, result.number(), step.routing.epoch(), 0));
        }
    }
}
