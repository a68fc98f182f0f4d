package io.murmur.shard.raft;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.GroupReplica;
import io.murmur.consensus.group.leader.GroupSettings;
import io.murmur.consensus.group.state.Checkpoint;
import io.murmur.consensus.raft.LogState;
import io.murmur.consensus.raft.RaftFormat;
import io.murmur.consensus.raft.RaftRecord;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.keyspace.OpenTrees;
import io.murmur.machine.Safeguards;
import io.murmur.shard.context.ShardSettings;
import io.murmur.shard.hosting.GroupHost;
import io.murmur.shard.hosting.HostedGroup;
import io.murmur.shard.hosting.StoredGroup;
import java.util.function.Consumer;

/// A Raft replica at startup, while the log is replayed on top of its checkpoint.
final class StoredRaftGroup implements StoredGroup {

    private final Checkpoint checkpoint;
    private final LogState log;
    private final EntryLocations locations = new EntryLocations();
    private final RaftObserver observer;
    private final HandoverPace handovers;
    private final OpenTrees openTrees;

    StoredRaftGroup(
            Checkpoint checkpoint,
            Safeguards safeguards,
            RaftObserver observer,
            HandoverPace handovers,
            OpenTrees openTrees) {
        this.checkpoint = checkpoint;
        this.log = checkpoint.toLogState(safeguards);
        this.observer = observer;
        this.handovers = handovers;
        this.openTrees = openTrees;
    }

    @Override
    public void replay(BytesReader in, long record) {
        RaftRecord raftRecord = RaftFormat.readRecord(in);
        log.apply(raftRecord);
        locations.onRecordWritten(raftRecord, record);
    }

    @Override
    public boolean hasGap() {
        return log.hasGap();
    }

    @Override
    public Consumer<BytesWriter> suspend() {
        RaftRecord suspended = new RaftRecord.Suspended(log.membership().suspensions() + 1);
        log.apply(suspended);
        return out -> RaftFormat.write(suspended, out);
    }

    @Override
    public HostedGroup start(GroupHost host, Replicas replicas) {
        ShardSettings settings = host.settings();
        RaftReplica raft = new RaftReplica(host.view().self(), replicas, log, settings.raft(), host.random());
        var groupSettings = new GroupSettings(
                settings.changeBytesMax(),
                settings.runMillisMax(),
                host.environment(),
                settings.raft().safeguards());
        GroupReplica replica =
                new GroupReplica(raft, host.engine(), host.rows(), checkpoint, groupSettings, host.random());
        return new HostedRaftGroup(
                host, replica, locations, new ReplicaObserver(host.id(), raft, observer), handovers, openTrees);
    }
}
