package io.murmur.replication;

import io.murmur.access.exchange.UserMessage;
import io.murmur.actor.Inbox;
import io.murmur.actor.LocalActors;
import io.murmur.actor.NodeClock;
import io.murmur.actor.Overload;
import io.murmur.actor.access.UserActor;
import io.murmur.actor.background.BackgroundActor;
import io.murmur.actor.capacity.CapacityActor;
import io.murmur.actor.coordinator.Coordinators;
import io.murmur.actor.gossip.GossipActor;
import io.murmur.actor.replica.LaneActor;
import io.murmur.actor.replica.ReaderActor;
import io.murmur.actor.transport.TransferActor;
import io.murmur.capacity.CapacityFrame;
import io.murmur.capacity.LinkedReads;
import io.murmur.cluster.gossip.message.GossipMessage;
import io.murmur.cluster.load.LoadMessage;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.eviction.VictimChecks;
import io.murmur.leaderless.operation.CoordinatorInput;
import io.murmur.leaderless.operation.message.BrokerFrame;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.operation.message.ShardFrame;
import io.murmur.leaderless.replica.event.ReplicaNotice;
import io.murmur.leaderless.replica.message.Deadline;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Outputs;
import io.murmur.machine.trace.ServiceTime;
import io.murmur.machine.transfer.message.ChunkMessage;
import io.murmur.messaging.pubsub.Broker;
import io.murmur.server.redis.statistics.KeyStatistics;
import io.murmur.transport.wire.Timing;
import io.murmur.transport.wire.message.Relayed;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Delivers each incoming message to the actor of this node that handles it. Thread-safe.
///
/// @param shardFrames receives the frames for the shard, which runs the `raft` and `paxos` namespaces
/// @param links decodes a message of a linked cluster, or returns null if it must be dropped
/// @param lanes the inboxes of the lanes. Partition p belongs to lane p modulo the number of lanes.
public record MessageDispatcher(
        NodeId self,
        Coordinators coordinators,
        List<Inbox<LaneActor.Command>> lanes,
        List<Inbox<ReaderActor.Command>> readers,
        Inbox<TransferActor.Command> transfers,
        Inbox<BackgroundActor.Command> background,
        Inbox<GossipActor.Command> gossip,
        Inbox<UserActor.Command> users,
        Inbox<CapacityActor.Command> capacity,
        BiConsumer<NodeId, ShardFrame> shardFrames,
        BiConsumer<NodeId, LoadMessage> loadMessages,
        Function<Relayed, @Nullable Message> links,
        Broker broker,
        KeyStatistics keyStatistics,
        NodeClock clock)
        implements LocalActors {

    private static final long NANOS_PER_MICRO = 1_000;
    private static final long LANE_QUEUE_BYTES_MAX = 16L << 20;
    private static final long QUEUED_READ_BYTES_MAX = 4L << 20;
    private static final long DROPPABLE_BYTES_MIN = 4 * 1024;

    public MessageDispatcher {
        lanes = List.copyOf(lanes);
        readers = List.copyOf(readers);
    }

    @Override
    public boolean deliver(NodeId from, Message message, Timing timing) {
        return switch (message) {
            case ReplicaRequest.Change change ->
                change(
                        inboxFor(lanes, change.routing().partition()),
                        new LaneActor.Command.Change(from, change, deadline(timing), clock.nanos()));
            case ReplicaRequest.Query query ->
                inboxFor(readers, query.routing().partition())
                        .offer(new ReaderActor.Command.ReadRequest(from, query, deadline(timing), clock.nanos()));
            case RunRequest.Changes run -> {
                for (int lane = 0; lane < lanes.size(); lane++) {
                    deliverToLane(lane, from, run, timing);
                }
                yield true;
            }
            case RunRequest.Queries run ->
                inboxFor(readers, run.routingAt(0).partition())
                        .offer(new ReaderActor.Command.Run(from, run, deadline(timing), clock.nanos()));
            case ShardFrame frame -> {
                shardFrames.accept(from, frame);
                yield true;
            }
            case Relayed relayed -> {
                Message accepted = links.apply(relayed);
                yield accepted == null || deliver(relayed.sender(), accepted, Timing.withTimeout(Outputs.NO_DEADLINE));
            }
            case BrokerFrame frame -> {
                broker.receive(from, frame);
                yield true;
            }
            case LoadMessage received -> {
                loadMessages.accept(from, received);
                yield true;
            }
            case SyncReply.Arriving(var correlation) when !Coordinators.isForBackgroundActor(correlation) -> true;
            case SyncMessage received -> background.offer(new BackgroundActor.Command.SyncReceived(from, received));
            case GossipMessage received -> gossip.offer(new GossipActor.Command.GossipReceived(from, received));
            case UserMessage received -> users.offer(new UserActor.Command.MessageReceived(from, received));
            case CapacityFrame(var content) ->
                // The senders resend sizes, and lost reads only make keys look older.
                capacity.bytes() > QUEUED_READ_BYTES_MAX
                        || capacity.offer(new CapacityActor.Command.MessageReceived(from, content));
            case LinkedReads reads ->
                capacity.bytes() > QUEUED_READ_BYTES_MAX
                        || capacity.offer(new CapacityActor.Command.ReadsReceived(reads));
            case ReplicaReply reply
            when Coordinators.isForBackgroundActor(reply.correlation()) ->
                background.offer(new BackgroundActor.Command.ReplyReceived(from, reply));
            case ReplicaReply reply
            when VictimChecks.isOwn(reply) ->
                inboxFor(lanes, VictimChecks.partitionOf(reply))
                        .offerFirst(new LaneActor.Command.VictimChecked(from, reply));
            case ReplicaReply reply ->
                coordinators.deliver(
                        new CoordinatorInput.Replied(from, reply, serviceTime(timing)), reply.correlation());
            case PeerMessage.Forward forward ->
                coordinators.deliver(
                        new CoordinatorInput.PeerMessageReceived(from, forward, serviceTime(timing)),
                        forward.operation());
            case PeerMessage.Forwarded result ->
                coordinators.deliver(
                        new CoordinatorInput.PeerMessageReceived(from, result, serviceTime(timing)),
                        result.correlation());
            case ChunkMessage chunk -> transfers.offer(new TransferActor.Command.ChunkReceived(from, chunk));
            case ReplicaNotice.VoidFound(var gap) -> coordinators.deliverToAny(new CoordinatorInput.VoidFound(gap));
            case ReplicaNotice.KeyExpired(var key) -> {
                keyStatistics.expired().increment();
                // 'x' is the letter of Redis for the class of expiry events.
                broker.publishKeyEvent('x', "expired", key);
                yield true;
            }
            case ReplicaNotice.KeyEvicted(var key) -> {
                broker.publishKeyEvent('e', "evicted", key);
                yield true;
            }
            case ReplicaNotice.KeyArrived(var key, var eventClass, var event) -> {
                broker.publishKeyEvent(eventClass, event, key);
                yield true;
            }
            case ReplicaNotice notice -> background.offer(new BackgroundActor.Command.NoticeReceived(notice));
            default -> throw new IllegalArgumentException("there is no handler for " + message.getClass());
        };
    }

    /// Gives a lane its part of a run. If its queue is full, this node's writes are refused, and other nodes resend
    /// theirs.
    private void deliverToLane(int lane, NodeId from, RunRequest.Changes run, Timing timing) {
        RunRequest.Changes part = lanes.size() == 1 ? run : run.only(partition -> partition % lanes.size() == lane);
        var command = new LaneActor.Command.Run(from, part, deadline(timing), clock.nanos());
        if (part.size() > 0 && !from.equals(self)) {
            boolean _ = lanes.get(lane).offer(command);
        } else if (part.size() > 0 && !lanes.get(lane).offerWithReserve(command)) {
            Overload.refusalsOf(part).forEach(refusal -> deliver(self, refusal));
        }
    }

    /// Adds a change to the queue of a lane. If the queue is long, a large object is dropped as if the network had
    /// lost it. The sender retries such a change, and the queued copies would otherwise fill the memory. An object
    /// that anti-entropy has fetched is not dropped, because it is sent only once.
    ///
    /// A replica that is slower than a quorum fills its queue with writes that nobody waits for. The requests of
    /// this node's own coordinators must still get in.
    private boolean change(Inbox<LaneActor.Command> lane, LaneActor.Command.Change change) {
        boolean isRetriedBySender = (change.request() instanceof ReplicaRequest.Merge merge
                        && merge.askedAt() == ReplicaRequest.Merge.UNASKED)
                || (change.request() instanceof ReplicaRequest.MergeRows rows
                        && rows.askedAt() == ReplicaRequest.Merge.UNASKED)
                || (change.request() instanceof ReplicaRequest.SpoolRows
                        && !change.from().equals(self));
        boolean isDropped =
                isRetriedBySender && lane.bytes() > LANE_QUEUE_BYTES_MAX && change.objectBytes() > DROPPABLE_BYTES_MIN;
        // A dropped change counts as delivered, because false would report that the inbox is full.
        boolean isOwn = change.from().equals(self)
                && !Coordinators.isForBackgroundActor(change.request().routing().correlation());
        return isDropped || (isOwn ? lane.offerWithReserve(change) : lane.offer(change));
    }

    @Override
    public boolean isBehind() {
        return coordinators.areBehind();
    }

    /// Returns the deadline of a request. Reads the clock only if the request has a timeout. Most requests are
    /// merges, which have none.
    private Deadline deadline(Timing timing) {
        return timing.hasDeadline() ? Deadline.of(timing.remainingMillis(), clock.now()) : Deadline.NEVER;
    }

    private ServiceTime serviceTime(Timing timing) {
        return new ServiceTime(
                clock.nanos(), timing.queueMicros() * NANOS_PER_MICRO, timing.serviceMicros() * NANOS_PER_MICRO);
    }

    private static <C> Inbox<C> inboxFor(List<Inbox<C>> inboxes, int partition) {
        return inboxes.get(partition % inboxes.size());
    }
}
