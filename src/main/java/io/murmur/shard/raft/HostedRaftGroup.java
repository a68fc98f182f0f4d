package io.murmur.shard.raft;

import io.murmur.capacity.NamespaceCapacity;
import io.murmur.capacity.Usage;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.GroupReplica;
import io.murmur.consensus.group.caller.ReadRun;
import io.murmur.consensus.group.local.LocalReplica;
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
import io.murmur.consensus.raft.Witness;
import io.murmur.engine.keyspace.OpenTrees;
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
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/// Runs one Raft replica on the shard. This adapter passes the shard's calls to [GroupReplica], and passes the
/// replica's messages, log records and reads to the [GroupHost].
final class HostedRaftGroup implements HostedGroup, GroupStep {

    private static final int ENTRY_HEADER_BYTES_MAX = 16;
    private static final int ASK_EVERY_TICKS = 2;
    private static final int CAMPAIGN_AFTER_TICKS = 4;
    private static final int URGE_EVERY_TICKS = 9;

    /// The steps by which wrong rows are copied before a snapshot replaces them.
    private enum Keeping {
        NOT_BEGUN,
        IN_CHECKPOINT,
        COPYING,
        DONE
    }

    private final GroupHost host;
    private final ShardView view;
    private final GroupReplica replica;
    private final EntryLocations locations;
    private final ReplicaObserver observer;
    private final HandoverPace handovers;
    private final OpenTrees openTrees;

    /// The number of records that the replica had written when the last batch was appended to the log.
    private long appended;

    private long checkpointIndex;
    private boolean isSnapshotInCheckpoint;

    /// Whether rows that commands are waiting for have been read from disk.
    private boolean hasLoadedRows;

    /// Whether the last step of expiry has achieved nothing, for example because the keys are locked. The next step
    /// then waits for a tick.
    private boolean isExpiryStuck;

    private boolean isRemoved;
    private Keeping keeping = Keeping.NOT_BEGUN;

    /// The last term for which this replica has requested a comparison as the leader, or 0 to request another one.
    private long comparedTerm;

    HostedRaftGroup(
            GroupHost host,
            GroupReplica replica,
            EntryLocations locations,
            ReplicaObserver observer,
            HandoverPace handovers,
            OpenTrees openTrees) {
        this.handovers = handovers;
        this.openTrees = openTrees;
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
            case GroupMessage.EarlyReply reply -> replica.receiveEarlyReply(from, reply, this);
            case GroupMessage.AskLeader _ -> replica.handleLeaderQuery(from, this);
            case GroupMessage.Dispute dispute -> replica.handleDispute(from, dispute, this);
            case GroupMessage.Overruled decision -> replica.handleOverruled(decision, this);
            case GroupMessage.Outvoted outvoted -> replica.handleOutvoted(outvoted, this);
            case GroupMessage.AskRows request -> {
                comparedTerm = request.appliedPage() == 0 ? 0 : comparedTerm;
                replica.handleSnapshotRequest(from, request, this);
            }
            case GroupMessage.Page page -> {
                long bytes = bytesOf(page);
                if (replica.log().isBeingCopied() || limitsRepairs()) {
                    host.recordCopiedBytes(bytes);
                }
                observer.onSnapshotPage(bytes);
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
                        .mapToLong(keyedRow -> keyedRow.row().item().weight())
                        .sum();
    }

    @Override
    public LocalReplica localReplica() {
        return replica.local();
    }

    @Override
    public boolean isLeader() {
        return replica.isLeader();
    }

    @Override
    public BooleanSupplier watchCommit(long roundTripNanosMax) {
        boolean hasNearMajority = Replicas.first(view.votersOf(id()))
                .isMajority(voter -> voter.equals(view.self()) || roundTripNanos(voter) <= roundTripNanosMax);
        RaftReplica log = replica.log();
        // The open batch becomes the next entry, unless it is empty.
        long index = hasNearMajority ? log.lastIndex() + 1 : 0;
        return () -> !log.isLeader() || log.commitIndex() >= Math.min(index, log.lastIndex());
    }

    /// A replica takes no runs if their confirmation comes from far away. A run that is dissolved waits for a second
    /// one, which would cost much more there than runs save.
    @Override
    public boolean executeRun(ReadRun run) {
        NodeId leader = replica.log().leader();
        if (!replica.isLeader()) {
            return leader != null && !replica.log().isFar(leader, this) && replica.executeRun(run, this);
        }
        List<NodeId> voters = view.votersOf(id());
        int nearCount = 0;
        for (NodeId voter : voters) {
            nearCount += voter.equals(view.self()) || !replica.log().isFar(voter, this) ? 1 : 0;
        }
        host.touch();
        return nearCount > voters.size() / 2 && replica.executeRun(run, this);
    }

    @Override
    public boolean mayCombineWrites() {
        return replica.mayCombineWrites();
    }

    @Override
    public @Nullable Witness witness() {
        return replica.witness();
    }

    @Override
    public @Nullable NodeId knownLeader() {
        return replica.log().leader();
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
    public int catchUp(Replicas replicas, long ticks, int stalledTicks) {
        NodeId leader = replica.log().leader();
        int leaderlessTicks = leader != null && isReachable(leader) ? 0 : stalledTicks + 1;
        if (leaderlessTicks == 1 || ticks % ASK_EVERY_TICKS == 0) {
            boolean isPreferred = replicas.voters().stream()
                    .filter(view::isReachable)
                    .limit(1)
                    .anyMatch(view.self()::equals);
            host.touch();
            replica.seekLeader(isPreferred || leaderlessTicks > CAMPAIGN_AFTER_TICKS, this);
        }
        if (leaderlessTicks > 0 && leaderlessTicks % URGE_EVERY_TICKS == 0) {
            host.touch();
            replica.urgeElection(this);
        }
        return leaderlessTicks;
    }

    @Override
    public long newestMillis() {
        return replica.newestMillis();
    }

    @Override
    public GroupMessage.ReplicaStatus status() {
        return replica.status();
    }

    @Override
    public GroupMessage.ReplicaStatus statusAsSurvivor() {
        return replica.statusAsSurvivor();
    }

    @Override
    public GroupMessage.LogEnd logEnd(long requestId, long generation) {
        return replica.logEnd(requestId, generation);
    }

    @Override
    public void endBatch() {
        if (isRemoved) {
            return;
        }
        if (hasLoadedRows) {
            replica.onRowsLoaded(this);
            // The flag stays set if the batch was too full for all waiting commands, so that the next batch
            // continues.
            hasLoadedRows = replica.hasHeldCommands() && !hasBatchCapacity();
            if (!hasLoadedRows) {
                host.forgetLoaded(replica.waitsForPage());
            }
        }
        replica.endBatch(this);
        if (replica.log().uncheckedEntry() != null) {
            host.resumeWhenRecordHasSpace();
        }
        if (keeping == Keeping.DONE && !replica.log().hasWrongRows()) {
            keeping = Keeping.NOT_BEGUN;
        }
        observer.observe(replica.hasSnapshot(), now().nanos());
        observer.observeLoss(replica.lossTerm());
    }

    @Override
    public boolean needsTicks() {
        return !isRemoved && (hasLoadedRows || replica.needsTicks(this) || host.hasManyExpired());
    }

    @Override
    public void tick() {
        replica.tick(this);
        isExpiryStuck = false;
    }

    @Override
    public void updateReplicas(Replicas replicas) {
        replica.updateReplicas(replicas, this);
    }

    @Override
    public boolean hasCaughtUp() {
        return replica.hasCaughtUp(this);
    }

    @Override
    public void leave() {
        replica.leave(this);
        isRemoved = true;
    }

    @Override
    public void recover(Set<NodeId> survivors) {
        replica.recover(survivors);
    }

    @Override
    public void recovered(Set<NodeId> survivors) {
        replica.recovered(survivors);
    }

    @Override
    public void expire() {
        if (replica.mayExpire(this)) {
            long lastIndex = replica.log().lastIndex();
            StoredRows.ExpiryMark position = host.expiryPosition();
            replica.expire(this);
            isExpiryStuck = lastIndex == replica.log().lastIndex() && position.equals(host.expiryPosition());
        }
        replica.keepLimits(this);
        replica.finishStalledCommits(this);
    }

    /// A leader continues as soon as its previous deletions are committed.
    @Override
    public boolean continuesExpiry() {
        return !isRemoved
                && ((!isExpiryStuck && host.hasManyExpired() && replica.mayExpire(this))
                        || replica.hasWorkForLimits(this));
    }

    @Override
    public void reportSizes(@Nullable Map<Integer, Usage> estimates) {
        replica.reportSizes(estimates);
    }

    @Override
    public void withdrawSizes() {
        replica.sizes().withdraw();
    }

    @Override
    public boolean isEvicting() {
        return replica.sizes().evictingDatabases() != 0;
    }

    NamespaceCapacity capacity() {
        return replica.sizes().capacity();
    }

    /// See [GroupReplica#exhaustedDatabases].
    int exhaustedDatabases() {
        return replica.exhaustedDatabases();
    }

    @Override
    public int stepRows() {
        return host.stepRows();
    }

    @Override
    public boolean hasManyExpired() {
        return host.hasManyExpired();
    }

    @Override
    public void appended() {
        appended = replica.writtenRecordCount();
    }

    @Override
    public void synced() {
        if (!isRemoved) {
            replica.onSynced(appended, this);
        }
    }

    @Override
    public boolean needsFlush() {
        return replica.hasSnapshot() || mustKeepRows();
    }

    private boolean mustKeepRows() {
        return replica.log().hasWrongRows() && keeping == Keeping.NOT_BEGUN;
    }

    @Override
    public boolean mayReplaceWrongRows() {
        return keeping == Keeping.DONE;
    }

    @Override
    public boolean isComparedRegularly() {
        return host.environment().mayCheckRows();
    }

    @Override
    public boolean takeComparisonRequest() {
        boolean isRequested =
                replica.isLeader() && comparedTerm != replica.log().term();
        comparedTerm = isRequested ? replica.log().term() : comparedTerm;
        return isRequested;
    }

    @Override
    public void onCompared(boolean hasLastingDifference) {
        observer.onCompared(hasLastingDifference);
    }

    @Override
    public boolean releaseEntries() {
        long baseIndex = replica.log().baseIndex();
        replica.releaseEntries();
        return replica.log().baseIndex() > baseIndex;
    }

    @Override
    public StoredRows.State beginCheckpoint() {
        Checkpoint state = replica.state();
        checkpointIndex = state.index();
        isSnapshotInCheckpoint = replica.hasSnapshot();
        keeping = mustKeepRows() ? Keeping.IN_CHECKPOINT : keeping;
        return state::writeTo;
    }

    @Override
    public void endCheckpoint() {
        if (keeping == Keeping.IN_CHECKPOINT) {
            keeping = Keeping.COPYING;
            host.keepRows(() -> keeping = Keeping.DONE);
        }
        // If a snapshot arrived during this checkpoint, the next checkpoint contains it and installs it.
        if (!isRemoved && (isSnapshotInCheckpoint || !replica.hasSnapshot())) {
            replica.onCheckpointStored(checkpointIndex, this);
        }
    }

    @Override
    public long firstNeededRecord(long synced) {
        return locations.firstNeededRecord(checkpointIndex, synced);
    }

    /// Rewrites either all entries after the checkpoint or none. They must fit into one record, because replaying
    /// only some of them would truncate the entries that follow.
    @Override
    public void rewrite(long bytesMax) {
        RaftReplica log = replica.log();
        if (log.baseIndex() > checkpointIndex) {
            // Some of the entries have left memory. The next checkpoint covers them.
            return;
        }
        List<LogEntry> uncheckpointed = new ArrayList<>();
        long bytes = 0;
        for (long index = checkpointIndex + 1; index <= log.lastIndex(); index++) {
            uncheckpointed.add(log.entry(index));
            bytes += uncheckpointed.getLast().payload().length() + ENTRY_HEADER_BYTES_MAX;
        }
        if (bytes <= bytesMax) {
            locations.onRewrite(host.nextRecord());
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
    public boolean mayReceiveLeaders(NodeId node) {
        return view.mayReceiveLeaders(node);
    }

    @Override
    public long roundTripNanos(NodeId node) {
        return view.roundTripNanos(node);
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
        locations.onRecordWritten(record, host.nextRecord());
    }

    @Override
    public void send(NodeId to, Message message) {
        host.send(to, message);
    }

    @Override
    public void deliverAs(NodeId leader, GroupMessage.Answered answered) {
        observer.onEarlyReply();
        host.deliverAs(leader, answered);
    }

    @Override
    public boolean mayHandOver() {
        return handovers.tryBegin(now());
    }

    @Override
    public OpenTrees openTrees() {
        return openTrees;
    }

    @Override
    public void load(WantedRows wanted) {
        host.load(wanted, () -> hasLoadedRows = true);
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
    public void addBatchBytes(long bytes) {
        host.expectBytes(bytes);
    }

    @Override
    public boolean mayWrite() {
        return host.mayWrite();
    }

    @Override
    public boolean mayCopy() {
        return host.mayCopy();
    }

    @Override
    public boolean limitsRepairs() {
        return host.limitsRepairs();
    }

    @Override
    public boolean hasBatchCapacity() {
        return host.mayResumeHeldCommands() && host.hasBatchCapacity();
    }

    @Override
    public void recordHeldTurn(long nanos) {
        host.recordHeldTurn(nanos);
    }

    @Override
    public void roleChanged(RaftRole role, long term) {
        observer.roleChanged(role, term);
    }
}
