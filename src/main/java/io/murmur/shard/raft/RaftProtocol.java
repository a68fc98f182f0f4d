package io.murmur.shard.raft;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.capacity.NamespaceCapacity;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.state.Checkpoint;
import io.murmur.consensus.raft.RaftFormat;
import io.murmur.consensus.raft.RaftMessage;
import io.murmur.engine.keyspace.OpenTrees;
import io.murmur.machine.Message;
import io.murmur.shard.context.ShardSettings;
import io.murmur.shard.context.ShardView;
import io.murmur.shard.hosting.GroupProtocol;
import io.murmur.shard.hosting.HostedGroup;
import io.murmur.shard.hosting.StoredGroup;
import io.murmur.storage.rows.StoredRows;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Connects Raft to the shard. It restores Raft replicas from disk, encodes their messages and publishes their
/// metrics.
public final class RaftProtocol implements GroupProtocol {

    private final Predicate<GroupId> runs;
    private final RaftObserver observer;
    private final HandoverPace handovers = new HandoverPace();
    private final OpenTrees openTrees = new OpenTrees();

    /// Creates the protocol for one shard.
    ///
    /// @param runs tests whether a group is a Raft group
    /// @param statistics receives the metrics of the groups
    /// @param names provides the names for logs and metrics
    public RaftProtocol(ShardView view, Predicate<GroupId> runs, RaftStatistics statistics, RaftNames names) {
        this.runs = runs;
        this.observer = new RaftObserver(view, runs, statistics, names);
    }

    @Override
    public int kind() {
        return RAFT;
    }

    @Override
    public String name() {
        return "raft";
    }

    @Override
    public boolean runs(GroupId group) {
        return runs.test(group);
    }

    @Override
    public StoredRows.State blankCheckpoint(boolean isVoter) {
        return Checkpoint.empty(isVoter)::writeTo;
    }

    @Override
    public StoredGroup restore(BytesReader checkpoint, ShardSettings settings) {
        return new StoredRaftGroup(
                Checkpoint.readFrom(checkpoint), settings.raft().safeguards(), observer, handovers, openTrees);
    }

    @Override
    public void write(Message message, BytesWriter out) {
        RaftFormat.write((RaftMessage) message, out);
    }

    @Override
    public Message read(BytesReader in) {
        return RaftFormat.readMessage(in);
    }

    @Override
    public void report(List<HostedGroup> hosted) {
        Map<GroupId, ReplicaObserver> replicas = new TreeMap<>();
        // For each namespace, the databases in which none of the groups that this node leads can evict.
        Map<NamespaceCapacity, Integer> exhausted = new LinkedHashMap<>();
        for (HostedGroup replica : hosted) {
            if (replica instanceof HostedRaftGroup raft) {
                replicas.put(raft.id(), raft.observer());
                if (raft.isLeader()) {
                    exhausted.merge(raft.capacity(), raft.exhaustedDatabases(), (one, other) -> one & other);
                }
            }
        }
        observer.refresh(replicas);
        exhausted.forEach((capacity, databases) -> {
            for (int rest = databases; rest != 0; rest &= rest - 1) {
                capacity.recordNothingToEvict(Integer.numberOfTrailingZeros(rest));
            }
        });
    }

    @Override
    public void close() {
        observer.flush();
    }
}
