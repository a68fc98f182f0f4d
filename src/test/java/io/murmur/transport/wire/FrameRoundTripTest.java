package io.murmur.transport.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.access.exchange.UserMessage;
import io.murmur.cluster.bootstrap.durable.BootstrapPhase;
import io.murmur.cluster.bootstrap.heartbeat.Heartbeat;
import io.murmur.cluster.bootstrap.heartbeat.LinkAt;
import io.murmur.cluster.bootstrap.heartbeat.LinkOffered;
import io.murmur.cluster.bootstrap.message.BootstrapMessage;
import io.murmur.cluster.bootstrap.message.EpochFrame;
import io.murmur.cluster.gossip.message.GossipMessage;
import io.murmur.leaderless.antientropy.message.Scope;
import io.murmur.leaderless.antientropy.message.SyncMessage;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.operation.message.ClientOperation;
import io.murmur.leaderless.operation.message.Outcome;
import io.murmur.leaderless.operation.message.PeerMessage;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.RunRequest;
import io.murmur.machine.Message;
import io.murmur.machine.transfer.message.ChunkMessage;
import io.murmur.transport.wire.message.MessageKind;
import io.murmur.transport.wire.message.Relayed;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Every message type is read as it was written.
class FrameRoundTripTest {

    @Test
    void readsEveryMessageItWrites() {
        for (long seed = 0; seed < 5_000; seed++) {
            Message message = new RandomMessages(seed).next();
            FrameDecoder.Decoded decoded = Frames.decode(Frames.encode(message));
            assertEquals(List.of(new FramedMessage(message, Timing.NONE)), decoded.messages(), "seed " + seed);
        }
    }

    @Test
    void readsBatchesWithHeaderAndTiming() {
        FrameEncoder encoder = new FrameEncoder(FrameLimits.DEFAULT);
        FrameDecoder decoder = Frames.decoder();
        for (long seed = 0; seed < 500; seed++) {
            List<FramedMessage> batch = new RandomMessages(seed).batch(40);
            List<Frame> frames = encoder.encode(Frames.HEADER, batch).frames();
            assertEquals(1, frames.size());
            assertEquals(
                    new FrameDecoder.Decoded(Frames.HEADER, batch, 0),
                    decoder.decode(frames.getFirst()),
                    "seed " + seed);
        }
    }

    @Test
    void writesEqualMessagesAsEqualBytes() {
        for (long seed = 0; seed < 500; seed++) {
            Frame frame = Frames.encode(new RandomMessages(seed).batch(10)).getFirst();
            assertEquals(frame, Frames.encode(Frames.decode(frame).messages()).getFirst(), "seed " + seed);
        }
    }

    @Test
    void testsCoverEveryMessageType() {
        Set<Class<?>> covered = new HashSet<>();
        for (long seed = 0; seed < 20_000; seed++) {
            Message message = new RandomMessages(seed).next();
            covered.add(message.getClass());
            assertNotNull(MessageKind.of(message));
            switch (message) {
                case PeerMessage.Forward forward ->
                    covered.add(forward.operation().getClass());
                case PeerMessage.Forwarded forwarded ->
                    covered.add(forwarded.outcome().getClass());
                case RunRequest.Comparisons(var queries) -> queries.forEach(query -> covered.add(query.getClass()));
                case BootstrapMessage.Answer answer ->
                    covered.add(answer.phase().getClass());
                case SyncRequest.DescribeHoldings describe ->
                    covered.add(describe.scope().getClass());
                default -> {}
            }
        }
        Set<Class<?>> all = new HashSet<>();
        List<Class<?>> roots = List.of(
                ReplicaRequest.class,
                ReplicaReply.class,
                RunRequest.class,
                PeerMessage.class,
                ChunkMessage.class,
                SyncMessage.class,
                GossipMessage.class,
                UserMessage.class,
                Scope.class,
                ClientOperation.class,
                Outcome.class,
                BootstrapMessage.class,
                BootstrapPhase.class,
                Heartbeat.class,
                LinkOffered.class,
                LinkAt.class,
                Relayed.class,
                EpochFrame.class);
        roots.forEach(root -> addLeaves(root, all));
        // These messages never leave their node.
        all.removeAll(List.of(
                Outcome.Described.class,
                Outcome.LookedUp.class,
                ReplicaReply.ElementHeld.class,
                RunRequest.CreateEvents.class,
                RunRequest.CachedReads.class,
                ReplicaRequest.CreateEvent.class,
                ReplicaReply.EventCreated.class,
                ReplicaRequest.Execute.class,
                ReplicaReply.Executed.class,
                ReplicaReply.Postponed.class,
                ReplicaReply.NeedsRows.class,
                ReplicaReply.NeedsKeys.class,
                ReplicaReply.NeedsQuorum.class,
                ReplicaRequest.ExecuteWrite.class,
                ReplicaRequest.MaintainRows.class,
                ReplicaReply.Repeated.class,
                ReplicaRequest.RemovePurged.class,
                ReplicaRequest.Restore.class,
                ReplicaRequest.Release.class,
                ReplicaRequest.Evict.class,
                SyncReply.Arriving.class,
                ReplicaRequest.Joined.class,
                SyncRequest.ListDead.class,
                SyncReply.DeadListed.class));
        assertTrue(all.size() >= 40, "found only " + all);
        assertEquals(all, covered);
    }

    private static void addLeaves(Class<?> type, Set<Class<?>> leaves) {
        Class<?>[] below = type.getPermittedSubclasses();
        if (below == null) {
            leaves.add(type);
            return;
        }
        for (Class<?> child : below) {
            addLeaves(child, leaves);
        }
    }

    @Test
    void findsEachKindByItsTag() {
        for (MessageKind kind : MessageKind.values()) {
            assertEquals(kind, MessageKind.ofTag(kind.tag()));
        }
    }
}
