package io.murmur.shard;

import io.murmur.consensus.group.GroupMessage;
import io.murmur.consensus.group.GroupReplica;
import io.murmur.consensus.group.GroupStep;
import io.murmur.consensus.group.WantedRows;
import io.murmur.consensus.raft.LogEntry;
import io.murmur.consensus.raft.Membership;
import io.murmur.consensus.raft.RaftMessage;
import io.murmur.consensus.raft.RaftRecord;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.consensus.raft.RaftRole;
import io.murmur.consensus.raft.Replicas;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.storage.rows.StoredRows;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// A replica of a shard, and how it reaches the shard.
final class HostedRaftGroup implements GroupStep {

    private static final int ENTRY_HEAD_BYTES_MAX = 16;

    final int number;
    final RecentRows rows;
    final EntryPlaces places;
    final ReplicaWatch watch;
    private final Shard shard;
    private final GroupReplica replica;
    private final AuditedReplica audited;
    /// Whether something was written since the last [#beginCheckpoint]. What was replayed may stand in the log alone.
    private boolean isDirty = true;
    /// How many records the replica had written when those of the last turn were appended.
    private long appended;
    private long checkpointIndex;

    /// What is being read from disk. Commands ask again whenever anything has arrived.
    private final Set<WantedRows> loading = new HashSet<>();

    private boolean hasLoaded;

    /// Whether the node has given up this replica. What was under way for it is not finished.
    private boolean hasLeft;

    HostedRaftGroup(
            int number,
            Shard shard,
            GroupReplica replica,
            RecentRows rows,
            EntryPlaces places,
            ReplicaWatch watch) {
        this.number = number;
        this.shard = shard;
        this.replica = replica;
        this.rows = rows;
        this.places = places;
        this.watch = watch;
        this.audited = new AuditedReplica(shard, rows, this);
    }

    void receive(NodeId from, Message message) {
        switch (message) {
            case RaftMessage raft -> {
                replica.receive(from, raft, this);
                stopIfRolledBack();
            }
            case GroupMessage.Submit submit -> replica.submit(submit, this);
            case GroupMessage.Seek _ -> replica.seek(from, this);
            case GroupMessage.AskRows ask -> replica.supply(from, ask, this);
            case GroupMessage.Page page -> {
                long bytes = bytesOf(page);
                shard.copying.spend(bytes);
                watch.received(bytes);
                replica.take(page, this);
            }
            case GroupMessage.AskDigests ask -> audited.answer(from, ask);
            case GroupMessage.AskHeld ask -> audited.answer(from, ask);
            default -> throw new InvariantViolation("replicas do not take " + message);
        }
    }

    private void stopIfRolledBack() {
        if (replica.log().hasLostEntries()) {
            shard.stopRolledBack("the leader of Raft group " + number + " remembers that this node has acknowledged"
                    + " entries that its data directory lacks: it was put back to an older state");
        }
    }

    private static long bytesOf(GroupMessage.Page page) {
        return page.range() == null
                ? 0
                : page.range().rows().stream()
                        .mapToLong(one -> one.row().item().weight())
                        .sum();
    }

    boolean isLeader() {
        return replica.isLeader();
    }

    boolean isVoter() {
        return replica.log().isVoter();
    }

    /// A replica whose files are gone is not restored: only `murmur recover` lets it begin empty.
    boolean isSoleAndRestored(Replicas replicas) {
        Membership membership = replica.log().membership();
        return replicas.all().size() == 1 && !membership.isMember() && membership.suspensions() > 0;
    }

    boolean isUpToDate() {
        return replica.log().isUpToDate();
    }

    boolean hasLeader() {
        NodeId leader = replica.log().leader();
        return leader != null && isReachable(leader);
    }

    void urgeElection() {
        replica.urgeElection(this);
    }

    void seekLeader(boolean mayStand) {
        replica.seekLeader(mayStand, this);
    }

    long newestMillis() {
        return replica.newestMillis();
    }

    GroupMessage.Standing standing() {
        return replica.standing();
    }

    void endBatch() {
        if (hasLeft) {
            return;
        }
        if (hasLoaded) {
            replica.loaded(this);
            hasLoaded = replica.isHolding() && !hasRoom();
            if (!replica.isHolding()) {
                rows.forgetLoaded();
            }
        }
        replica.endBatch(this);
        watch.look(replica.hasSnapshot(), now().nanos());
    }

    boolean needsTicks() {
        return !hasLeft && (hasLoaded || replica.needsTicks(this) || rows.hasManyEnded());
    }

    void tick() {
        shard.touch(this);
        replica.tick(this);
        if (rows.hasManyEnded() && shard.mayExpire()) {
            expire();
        }
    }

    void follow(Replicas replicas) {
        replica.follow(replicas, this);
    }

    boolean hasCaughtUp() {
        return replica.hasCaughtUp(this);
    }

    void leave() {
        replica.leave(this);
        hasLeft = true;
    }

    void recover(Set<NodeId> left) {
        replica.recover(left);
    }

    void recovered(Set<NodeId> left) {
        replica.recovered(left);
    }

    void expire() {
        replica.expire(this);
    }

    /// Its records of this turn are in the log.
    void appended() {
        appended = replica.written();
    }

    void synced() {
        if (!hasLeft) {
            replica.synced(appended, this);
        }
    }

    /// Whether all rows were fetched, so that they have to be written now.
    boolean hasSnapshot() {
        return replica.hasSnapshot();
    }

    boolean needsCheckpoint() {
        return isDirty || rows.hasChanged() || replica.hasSnapshot();
    }

    StoredRows.Changes beginCheckpoint() {
        isDirty = false;
        var state = replica.state();
        checkpointIndex = state.index();
        return new StoredRows.Changes(number, rows.beginCheckpoint(), state);
    }

    void endCheckpoint() {
        rows.endCheckpoint();
        if (!hasLeft) {
            replica.checkpointed(checkpointIndex, this);
        }
    }

    /// The first record of the log that this group still needs.
    ///
    /// @param synced the last record that is on the disk
    long neededFrom(long synced) {
        return places.neededFrom(checkpointIndex, synced);
    }

    /// Writes the entries that are in no checkpoint into the next record again, so that older records can be released. Call
    /// it when the settled rows are flushed. The entries must fit into one record: a part would cut off the rest.
    void repeatEntries(long nextRecord, long bytesMax) {
        RaftReplica log = replica.log();
        List<LogEntry> open = new ArrayList<>();
        long bytes = 0;
        for (long index = Math.max(checkpointIndex, log.baseIndex()) + 1; index <= log.lastIndex(); index++) {
            open.add(log.entry(index));
            bytes += open.getLast().payload().length() + ENTRY_HEAD_BYTES_MAX;
        }
        if (bytes <= bytesMax) {
            places.repeat(nextRecord);
            if (!open.isEmpty()) {
                write(new RaftRecord.Entries(open));
            }
        }
    }

    @Override
    public Now now() {
        return shard.now();
    }

    @Override
    public boolean isReachable(NodeId node) {
        return shard.isReachable(node);
    }

    @Override
    public boolean isBusy(NodeId node) {
        return shard.busy.delays(node);
    }

    @Override
    public long runningNanos() {
        return System.nanoTime();
    }

    @Override
    public void write(RaftRecord record) {
        isDirty = true;
        shard.write(this, record);
    }

    @Override
    public void send(NodeId to, Message message) {
        shard.send(number, to, message);
    }

    @Override
    public void load(WantedRows wanted) {
        if (loading.add(wanted)) {
            RecentRows.Reading reading = rows.read(wanted);
            shard.read(reading, () -> {
                loading.remove(wanted);
                rows.loaded(reading);
                hasLoaded = true;
                shard.touch(this);
            });
        }
    }

    @Override
    public void announce(GroupMessage.Announced announced) {
        shard.context().nodes().forEach(node -> send(node, announced));
    }

    @Override
    public void grew(long bytes) {
        shard.grew(bytes);
    }

    @Override
    public boolean mayCopy() {
        return shard.copying.hasRoom(shard.now());
    }

    @Override
    public boolean hasRoom() {
        return shard.hasRoom();
    }

    @Override
    public void roleChanged(RaftRole role, long term) {
        watch.roleChanged(role, term);
    }
}
