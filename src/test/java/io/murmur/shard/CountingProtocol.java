package io.murmur.shard;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.resp.Reply;
import io.murmur.shard.context.ShardSettings;
import io.murmur.shard.hosting.GroupHost;
import io.murmur.shard.hosting.GroupProtocol;
import io.murmur.shard.hosting.HostedGroup;
import io.murmur.shard.hosting.StoredGroup;
import io.murmur.storage.rows.StoredRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A second protocol for the shard, which shows that the shard depends only on [GroupProtocol]. A group with one
/// replica counts the commands that it receives, and replies with the count once it is on disk.
///
/// The command `FILL` uses up the record of its batch. `PARK` waits for a batch that ends with free space.
final class CountingProtocol implements GroupProtocol {

    private final GroupId group;

    CountingProtocol(GroupId group) {
        this.group = group;
    }

    @Override
    public int kind() {
        return KIND_MIN;
    }

    @Override
    public String name() {
        return "counting";
    }

    @Override
    public boolean runs(GroupId other) {
        return other.equals(group);
    }

    @Override
    public StoredRows.State blankCheckpoint(boolean isVoter) {
        return out -> out.varint(0);
    }

    @Override
    public StoredGroup restore(BytesReader checkpoint, ShardSettings settings) {
        return new Counter(checkpoint.varint());
    }

    @Override
    public void write(Message message, BytesWriter out) {
        throw new InvariantViolation("a single replica sends nothing");
    }

    @Override
    public Message read(BytesReader in) {
        throw new MalformedBytes("a single replica gets nothing");
    }

    @Override
    public void report(List<HostedGroup> hosted) {}

    @Override
    public void close() {}

    private static final class Counter implements StoredGroup, HostedGroup {

        private final List<GroupMessage.Answered> replies = new ArrayList<>();
        private final List<GroupMessage.Submit> parked = new ArrayList<>();
        private long count;
        private @Nullable GroupHost host;

        Counter(long count) {
            this.count = count;
        }

        @Override
        public void replay(BytesReader in, long record) {
            count = Math.max(count, in.varint());
        }

        @Override
        public Consumer<BytesWriter> suspend() {
            return out -> out.varint(count);
        }

        @Override
        public HostedGroup start(GroupHost own, Replicas replicas) {
            host = own;
            return this;
        }

        @Override
        public void receive(NodeId from, Message message) {
            if (message instanceof GroupMessage.Submit submit) {
                if (submit.operation().commands().getFirst().is(0, "PARK")) {
                    parked.add(submit);
                } else {
                    count(submit);
                }
            }
        }

        private void count(GroupMessage.Submit submit) {
            long next = ++count;
            Objects.requireNonNull(host).write(out -> out.varint(next));
            host.expectBytes(submit.operation().commands().getFirst().is(0, "FILL") ? 1 << 20 : 0);
            replies.add(new GroupMessage.Answered(submit.attemptId(), Reply.number(next), 0));
        }

        @Override
        public void synced() {
            replies.forEach(reply ->
                    Objects.requireNonNull(host).send(reply.attemptId().caller().node(), reply));
            replies.clear();
        }

        @Override
        public StoredRows.State beginCheckpoint() {
            long now = count;
            return out -> out.varint(now);
        }

        @Override
        public GroupMessage.ReplicaStatus status() {
            return new GroupMessage.ReplicaStatus(count, GroupMessage.Condition.WHOLE, null);
        }

        @Override
        public long firstNeededRecord(long synced) {
            return Long.MAX_VALUE;
        }

        @Override
        public boolean hasGap() {
            return false;
        }

        @Override
        public boolean needsTicks() {
            return false;
        }

        @Override
        public boolean needsFlush() {
            return false;
        }

        @Override
        public boolean hasCaughtUp() {
            return true;
        }

        @Override
        public boolean isVoter() {
            return true;
        }

        @Override
        public boolean isUpToDate() {
            return true;
        }

        @Override
        public boolean isLeader() {
            return true;
        }

        @Override
        public boolean isSoleAndRestored(Replicas replicas) {
            return false;
        }

        @Override
        public int catchUp(Replicas replicas, long ticks, int stalled) {
            return 0;
        }

        @Override
        public long newestMillis() {
            return 0;
        }

        @Override
        public void endBatch() {
            if (Objects.requireNonNull(host).hasBatchCapacity()) {
                parked.forEach(this::count);
                parked.clear();
            } else if (!parked.isEmpty()) {
                host.resumeWhenRecordHasSpace();
            }
        }

        @Override
        public void appended() {}

        @Override
        public void tick() {}

        @Override
        public void expire() {}

        @Override
        public void endCheckpoint() {}

        @Override
        public void rewrite(long bytesMax) {}

        @Override
        public void updateReplicas(Replicas replicas) {}

        @Override
        public void leave() {}

        @Override
        public void recover(Set<NodeId> left) {}

        @Override
        public void recovered(Set<NodeId> left) {}
    }
}
