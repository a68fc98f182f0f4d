package io.murmur.consensus.raft;

import io.murmur.cluster.ring.Replicas;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;

/// A replica whose messages and syncs a test lets through one by one.
final class TestReplica implements RaftStep {

    /// A message that has not arrived yet.
    record Sent(NodeId to, RaftMessage message) {}

    static final int LAG_BYTES = 1 << 10;
    static final int PATIENCE_MILLIS = 100;
    private static final int RESEND_MILLIS = 50;

    final NodeId node;
    final List<Sent> sent = new ArrayList<>();
    final TreeSet<NodeId> unreachable = new TreeSet<>();
    RaftReplica raft;
    long roundTripNanos;
    private final List<NodeId> members;
    private final Safeguards safeguards;
    private final List<RaftRecord> synced = new ArrayList<>();
    private final List<RaftRecord> unsynced = new ArrayList<>();
    private long millis;

    private TestReplica(NodeId node, List<NodeId> members, Safeguards safeguards) {
        this.node = node;
        this.members = members;
        this.safeguards = safeguards;
        this.raft = start(true);
    }

    /// Creates the replicas of one Raft group.
    static List<TestReplica> ofOneLog(int count, Safeguards safeguards) {
        List<NodeId> members = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            members.add(new NodeId(i + 1));
        }
        return members.stream()
                .map(node -> new TestReplica(node, members, safeguards))
                .toList();
    }

    private RaftReplica start(boolean isMember) {
        LogState state = LogState.afterCheckpoint(
                new RaftRecord.Ballot(0, null), 0, 0, Membership.initial(isMember), safeguards);
        synced.forEach(state::apply);
        var settings = new RaftSettings(RESEND_MILLIS, PATIENCE_MILLIS, 1 << 20, 100, LAG_BYTES, safeguards);
        return new RaftReplica(node, Replicas.first(members), state, settings, new SplittableRandom(node.bits()));
    }

    /// Crashes and restarts with the synced records.
    void restart() {
        unsynced.clear();
        sent.clear();
        raft = start(true);
    }

    /// Starts with a disk that was rolled back by one record, without knowing it.
    void restartWithoutLastRecord() {
        synced.removeLast();
        restart();
    }

    /// Starts with a blank disk.
    void restartBlank() {
        synced.clear();
        unsynced.clear();
        sent.clear();
        raft = start(false);
    }

    /// Restarts with a disk that was restored to an older state or has lost data.
    void restartSuspended() {
        synced.add(new RaftRecord.Suspended(1));
        restart();
    }

    void sync() {
        synced.addAll(unsynced);
        unsynced.clear();
        raft.synced(raft.writtenRecordCount(), this);
    }

    void pass(int more) {
        millis += more;
        raft.tick(this);
    }

    long append(String payload) {
        long index = raft.append(Value.of(payload), this);
        raft.flush(this);
        return index;
    }

    /// Delivers the messages that were sent to `to`, in order.
    void deliver(TestReplica to) {
        for (Sent one : List.copyOf(sent)) {
            if (one.to().equals(to.node)) {
                sent.remove(one);
                to.raft.receive(node, one.message(), to);
            }
        }
    }

    /// Delivers messages and syncs among these replicas until they are idle.
    static void settle(TestReplica... some) {
        boolean isBusy = true;
        while (isBusy) {
            isBusy = false;
            for (TestReplica from : some) {
                if (!from.unsynced.isEmpty()) {
                    from.sync();
                    isBusy = true;
                }
                for (TestReplica to : some) {
                    isBusy |= from.sent.stream().anyMatch(one -> one.to().equals(to.node));
                    from.deliver(to);
                }
            }
        }
    }

    /// Makes this replica lead, with the votes of the others.
    void lead(TestReplica... voters) {
        TestReplica[] all = new TestReplica[voters.length + 1];
        all[0] = this;
        System.arraycopy(voters, 0, all, 1, voters.length);
        for (TestReplica one : all) {
            NodeId leader = one.raft.leader();
            if (leader != null && !leader.equals(node)) {
                one.unreachable.add(leader);
            }
        }
        raft.requireLeader(false, this);
        settle(all);
        for (TestReplica one : all) {
            one.unreachable.clear();
        }
    }

    @Override
    public Now now() {
        return new Now(millis * 1_000_000, millis);
    }

    @Override
    public boolean isReachable(NodeId other) {
        return !unreachable.contains(other);
    }

    @Override
    public long roundTripNanos(NodeId other) {
        return roundTripNanos;
    }

    @Override
    public void write(RaftRecord record) {
        unsynced.add(record);
    }

    @Override
    public void send(NodeId to, Message message) {
        sent.add(new Sent(to, (RaftMessage) message));
    }
}
