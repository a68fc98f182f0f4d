package io.murmur.shard.raft;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.GroupReplica;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.group.state.Checkpoint;
import io.murmur.consensus.raft.LogEntry;
import io.murmur.consensus.raft.Membership;
import io.murmur.consensus.raft.RaftFormat;
import io.murmur.consensus.raft.RaftMessage;
import io.murmur.consensus.raft.RaftRecord;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.consensus.raft.RaftRole;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.shard.context.ShardView;
import io.murmur.shard.hosting.GroupHost;
import io.murmur.shard.hosting.HostedGroup;
import io.murmur.storage.rows.StoredRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// Runs one Raft replica on the shard. This adapter passes the shard's calls to [GroupReplica], and passes the
/// replica's messages, log records and reads to the [GroupHost].
final class HostedRaftGroup implements HostedGroup, GroupStep {

    private static final int ENTRY_HEADER_BYTES_MAX = 16;
    private static final int ASK_EVERY_TICKS = 2;
    private static final int CAMPAIGN_AFTER_TICKS = 4;
    private static final int URGE_EVERY_TICKS = 9;

    private final GroupHost host;
    private final ShardView view;
    private final GroupReplica replica;
    private final EntryLocations locations;
    private final ReplicaObserver observer;

    /// The number of records that the replica had written when the last batch was appended to the log.
    private long appended;

    private long checkpointIndex;
    private boolean isSnapshotInCheckpoint;

    /// Whether rows that commands are waiting for have been read from disk.
    private boolean hasLoaded;

    private boolean hasLeft;

    HostedRaftGroup(GroupHost host, GroupReplica replica, EntryLocations locations, ReplicaObserver observer) {
        this.host = host;
        this.view = host.view();
        this.replica = replica;
        this.locations = locations;
        this.observer = observer;
    }

    GroupId id() {
        return host.id();
    }

    ReplicaObserver observer() {
        return observer;
    }

    @Override
    public void receive(NodeId from, Message message) {
        switch (message) {
            case RaftMessage raft -> {
                replica.receive(from, raft, this);
                stopIfRolledBack();
            }
            case GroupMessage.Submit submit -> replica.submit(submit, this);
            case GroupMessage.AskLeader _ -> replica.handleLeaderQuery(from, this);
            case GroupMessage.AskRows ask -> replica.handleSnapshotRequest(from, ask, this);
            case GroupMessage.Page page -> {
                long bytes = bytesOf(page);
                host.copied(bytes);
                observer.received(bytes);
                replica.applySnapshotPage(page, this);
            }
            default -> throw new InvariantViolation("a Raft replica cannot handle " + message);
        }
    }

    private void stopIfRolledBack() {
        if (replica.log().hasLostEntries()) {
            host.stopRolledBack("the leader of Raft group " + id()
                    + " remembers that this node has acknowledged entries that its data directory lacks:"
                    + " it was rolled back");
        }
    }

    private static long bytesOf(GroupMessage.Page page) {
        return page.range() == null
                ? 0
                : page.range().rows().stream()
                        .mapToLong(one -> one.row().item().weight())
                        .sum();
    }

    @Override
    public boolean isLeader() {
        return replica.isLeader();
    }

    @Override
    public boolean isVoter() {
        return replica.log().isVoter();
    }

    /// A replica whose files were lost does not count as restored. Only `murmur recover` lets such a replica start
    /// empty.
    @Override
    public boolean isSoleAndRestored(Replicas replicas) {
        Membership membership = replica.log().membership();
        return replicas.all().size() == 1 && !membership.isMember() && membership.suspensions() > 0;
    }

    @Override
    public boolean isUpToDate() {
        return replica.log().isUpToDate();
    }

    /// Asks the other replicas who the leader is. If there is no leader, the preferred replica starts an election
    /// first, and the other replicas do so a moment later. A replica that cannot win, because it lacks entries or
    /// has lost data, then asks the others to start an election.
    @Override
    public int catchUp(Replicas replicas, long ticks, int stalled) {
        NodeId leader = replica.log().leader();
        int leaderless = leader != null && isReachable(leader) ? 0 : stalled + 1;
        if (leaderless == 1 || ticks % ASK_EVERY_TICKS == 0) {
            boolean isPreferred = replicas.voters().stream()
                    .filter(view::isReachable)
                    .limit(1)
                    .anyMatch(view.self()::equals);
            host.touch();
            replica.seekLeader(isPreferred || leaderless > CAMPAIGN_AFTER_TICKS, this);
        }
        if (leaderless > 0 && leaderless % URGE_EVERY_TICKS == 0) {
            host.touch();
            replica.urgeElection(this);
        }
        return leaderless;
    }

    @Override
    public long newestMillis() {
        return replica.newestMillis();
    }

    @Override
    public GroupMessage.ReplicaStatus standing() {
        return replica.status();
    }

    @Override
    public void endBatch() {
        if (hasLeft) {
            return;
        }
        if (hasLoaded) {
            replica.loaded(this);
            // The flag stays set if the batch was too full for all waiting commands, so that the next batch
            // continues.
            hasLoaded = replica.hasHeldCommands() && !hasRoom();
            if (!hasLoaded) {
                host.forgetLoaded(replica.waitsForPage());
            }
        }
        // During a mass expiry, delete the next keys as soon as the previous deletions are committed.
        if (replica.isLeader() && host.hasManyExpired() && host.mayWrite()) {
            expire();
        }
        replica.endBatch(this);
        observer.observe(replica.hasSnapshot(), now().nanos());
    }

    @Override
    public boolean needsTicks() {
        return !hasLeft && (hasLoaded || replica.needsTicks(this) || host.hasManyExpired());
    }

    @Override
    public void tick() {
        replica.tick(this);
        if (host.hasManyExpired() && host.mayWrite()) {
            expire();
        }
    }

    @Override
    public void follow(Replicas replicas) {
        replica.follow(replicas, this);
    }

    @Override
    public boolean hasCaughtUp() {
        return replica.hasCaughtUp(this);
    }

    @Override
    public void leave() {
        replica.leave(this);
        hasLeft = true;
    }

    @Override
    public void recover(Set<NodeId> left) {
        replica.recover(left);
    }

    @Override
    public void recovered(Set<NodeId> left) {
        replica.recovered(left);
    }

    @Override
    public void expire() {
        replica.expire(this);
    }

    @Override
    public void appended() {
        appended = replica.written();
    }

    @Override
    public void synced() {
        if (!hasLeft) {
            replica.synced(appended, this);
        }
    }

    @Override
    public boolean needsFlush() {
        return replica.hasSnapshot();
    }

    @Override
    public StoredRows.State beginCheckpoint() {
        Checkpoint state = replica.state();
        checkpointIndex = state.index();
        isSnapshotInCheckpoint = replica.hasSnapshot();
        return state::writeTo;
    }

    @Override
    public void endCheckpoint() {
        // If a snapshot arrived during this checkpoint, the next checkpoint contains it and installs it.
        if (!hasLeft && (isSnapshotInCheckpoint || !replica.hasSnapshot())) {
            replica.checkpointed(checkpointIndex, this);
        }
    }

    @Override
    public long neededFrom(long synced) {
        return locations.neededFrom(checkpointIndex, synced);
    }

    /// Rewrites either all entries after the checkpoint or none. They must fit into one record, because replaying
    /// only some of them would truncate the entries that follow.
    @Override
    public void rewrite(long bytesMax) {
        RaftReplica log = replica.log();
        List<LogEntry> uncheckpointed = new ArrayList<>();
        long bytes = 0;
        for (long index = Math.max(checkpointIndex, log.baseIndex()) + 1; index <= log.lastIndex(); index++) {
            uncheckpointed.add(log.entry(index));
            bytes += uncheckpointed.getLast().payload().length() + ENTRY_HEADER_BYTES_MAX;
        }
        if (bytes <= bytesMax) {
            locations.noteRewrite(host.nextRecord());
            if (!uncheckpointed.isEmpty()) {
                write(new RaftRecord.Entries(uncheckpointed));
            }
        }
    }

    @Override
    public Now now() {
        return view.now();
    }

    @Override
    public boolean isReachable(NodeId node) {
        return view.isReachable(node);
    }

    @Override
    public boolean isBusy(NodeId node) {
        return view.isBusy(node);
    }

    @Override
    public long runningNanos() {
        return host.runningNanos();
    }

    @Override
    public void write(RaftRecord record) {
        host.write(out -> RaftFormat.write(record, out));
        locations.note(record, host.nextRecord());
    }

    @Override
    public void send(NodeId to, Message message) {
        host.send(to, message);
    }

    @Override
    public void load(WantedRows wanted) {
        host.load(wanted, () -> hasLoaded = true);
    }

    @Override
    public boolean isLoading(WantedRows wanted) {
        return host.isLoading(wanted);
    }

    @Override
    public long arrivedNanos() {
        return host.arrivedNanos();
    }

    @Override
    public long lastSyncNanos() {
        return host.lastSyncNanos();
    }

    @Override
    public void announce(GroupMessage.Announced announced) {
        host.announce(announced);
    }

    @Override
    public void noteBatchGrowth(long bytes) {
        host.grew(bytes);
    }

    @Override
    public boolean mayCopy() {
        return host.mayCopy();
    }

    @Override
    public boolean hasRoom() {
        return host.hasRoom();
    }

    @Override
    public void roleChanged(RaftRole role, long term) {
        observer.roleChanged(role, term);
    }
}
