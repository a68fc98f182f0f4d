package io.murmur.shard;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.audit.ComparisonSettings;
import io.murmur.consensus.commit.Coordinator;
import io.murmur.consensus.commit.Resolution;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.ReadRun;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.local.LocalReplica;
import io.murmur.consensus.group.local.ReadMode;
import io.murmur.consensus.group.local.ReadOutcome;
import io.murmur.consensus.group.message.CrossGroup;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.consensus.group.state.Caller;
import io.murmur.engine.Engine;
import io.murmur.machine.Budget;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.resp.Request;
import io.murmur.shard.context.ShardClients;
import io.murmur.shard.context.ShardDisk;
import io.murmur.shard.context.ShardSettings;
import io.murmur.shard.health.CatchUp;
import io.murmur.shard.health.DamageRepair;
import io.murmur.shard.health.DiskWatch;
import io.murmur.shard.hosting.Arrivals;
import io.murmur.shard.hosting.Audits;
import io.murmur.shard.hosting.Batch;
import io.murmur.shard.hosting.CalledGroup;
import io.murmur.shard.hosting.CommitCounts;
import io.murmur.shard.hosting.GroupHost;
import io.murmur.shard.hosting.GroupProtocol;
import io.murmur.shard.hosting.GroupTable;
import io.murmur.shard.hosting.HostedGroup;
import io.murmur.shard.hosting.LogProgress;
import io.murmur.shard.hosting.Outgoing;
import io.murmur.shard.hosting.Peers;
import io.murmur.shard.hosting.Protocols;
import io.murmur.shard.hosting.ShardDependencies;
import io.murmur.shard.hosting.ShardFiles;
import io.murmur.shard.hosting.ShardStatistics;
import io.murmur.shard.hosting.ShardThread;
import io.murmur.shard.peers.Detours;
import io.murmur.shard.peers.DiskStates;
import io.murmur.storage.FreeSpace;
import io.murmur.storage.rocks.Damage;
import io.murmur.storage.rocks.Reclaimable;
import io.murmur.storage.rows.RowScrub;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs all Raft and Paxos groups of a node on one thread. This class creates and connects the parts of the shard,
/// and is the only entry point for the rest of the node.
///
/// A client's command arrives through [#call], and a frame from another node through [#receive]. Both only queue
/// messages. [BatchLoop] then delivers the messages to the groups, sends the groups' messages and syncs the log. The
/// reply to a command goes to [ShardClients].
///
/// The methods must be called on the shard's thread, unless their comments say otherwise.
public final class Shard implements AutoCloseable {

    private static final int EXPIRY_INTERVAL_MILLIS = 1_000;
    private static final int COPY_CLEANUP_MILLIS = 5_000;

    public final Peers peers;
    public final DiskWatch disk;

    private final ShardDependencies dependencies;
    private final ShardThread thread;
    private final Protocols protocols;
    private final Batch batch;
    private final ShardFiles files;
    private final GroupTable groups;
    private final BatchLoop batches;
    private final CatchUp startupCatchUp;
    private final CommitCounts commitCounts = new CommitCounts();

    /// The start number of this process. It grows with each restart, so that leaders can tell this process's
    /// commands from those of earlier ones. See [Caller].
    private final long startNumber;

    /// Opens the files of the shard, and recovers all groups with everything that was synced. May be called from any
    /// thread.
    ///
    /// @throws IOException if the log or the rows cannot be read, or if data is missing from them
    public Shard(ShardDisk shardDisk, ShardSettings settings, ShardDependencies dependencies) throws IOException {
        Callbacks callbacks = new Callbacks();
        this.dependencies = dependencies;
        this.thread = new ShardThread(dependencies, callbacks);
        this.peers = new Peers(dependencies, thread);
        this.protocols = new Protocols(dependencies.protocols().apply(peers));
        this.batch = new Batch(thread, peers, settings.log());
        this.files = new ShardFiles(shardDisk, settings, dependencies, thread, peers, batch, protocols, callbacks);
        // Leaders remember the commands of earlier processes, so the start number must grow. It is at least the wall
        // time, because a disk that was lost or rolled back has forgotten the earlier start numbers.
        this.startNumber = files.stored().nextStartNumber(thread.now().wallMillis());
        peers.links.setStartNumber(startNumber);
        this.disk = new DiskWatch(
                dependencies.loop(),
                peers,
                files,
                dependencies.context(),
                () -> new DamageRepair(thread, peers, files, this::audit, this::replaceFiles));
        var shared = new GroupHost.Shared(
                thread,
                peers,
                batch,
                files,
                dependencies.context(),
                new Engine(settings.valueBytesMax(), dependencies.context().extension(), settings.safeguards()),
                new Budget(settings.copyRate()),
                new SplittableRandom(startNumber ^ dependencies.self().bits() ^ thread.nanos()));
        this.groups = new GroupTable(
                dependencies, shared, protocols, startNumber, disk::isDamaged, commitCounts, this::forward);
        this.batches = new BatchLoop(dependencies.loop(), thread, peers, batch, files, groups);
        this.startupCatchUp = new CatchUp(peers, groups.hosted(), this::refreshStatistics);
        groups.startStoredReplicas();
        thread.runLater(() -> startTimers(settings.checkpointMillis()));
    }

    private void startTimers(int checkpointMillis) {
        thread.runEvery(DiskWatch.TICK_MILLIS, () -> {
            disk.tick();
            peers.links.tick(thread.now());
            startupCatchUp.tick();
            groups.comparisons.tick();
            peers.busy.tick();
            batches.awaitHangingSync();
        });
        thread.runEvery(checkpointMillis, files::tickCheckpoints);
        thread.runEvery(EXPIRY_INTERVAL_MILLIS, () -> groups.expire(EXPIRY_INTERVAL_MILLIS));
        thread.runEvery(checkpointMillis, () -> {
            report();
            refreshStatistics();
        });
        report();
    }

    private void report() {
        List<HostedGroup> hosted =
                groups.hosted().values().stream().map(GroupHost::group).toList();
        protocols.all().forEach(protocol -> protocol.report(hosted));
    }

    private void refreshStatistics() {
        files.statistics().refresh(groups.hosted().values());
    }

    // Clients and other nodes.

    /// Sends the requests of clients to a group, in order. The replies go to [ShardClients].
    ///
    /// @param mode says whether the local replica may answer reads
    public void call(GroupId group, List<GroupRequest> run, ReadMode mode, int timeoutMillis) {
        CalledGroup calledGroup = groups.called(group);
        boolean isOrdinary = groups.localReads.ignores(mode);
        if (isOrdinary && calledGroup != null && !thread.isClosed() && peers.reachesMajority(calledGroup.voters())) {
            thread.run(() -> callGroup(group, calledGroup, run, timeoutMillis));
        } else if (isOrdinary) {
            // The group is unavailable, so each request is checked alone and gets its own error.
            run.forEach(request -> forward(group, request, timeoutMillis));
        } else {
            // These are local reads, belong to a session, or may have to wait behind a local read.
            run.forEach(request -> groups.localReads.submit(group, request, mode, timeoutMillis));
        }
    }

    /// Splits a run into the pipelines of its connections, and passes each to the group's caller. Neighbours that have
    /// only a few short reads are passed together.
    private void callGroup(GroupId group, CalledGroup calledGroup, List<GroupRequest> run, int timeoutMillis) {
        groups.keepTicking(calledGroup);
        int firstShared = 0;
        int start = 0;
        for (int end = 1; end <= run.size(); end++) {
            if (end < run.size() && run.get(end).connection() == run.get(start).connection()) {
                continue;
            }
            List<GroupRequest> pipeline = run.subList(start, end);
            boolean areReads = pipeline.size() <= ReadRun.READS_MAX && ReadRun.areShortReads(pipeline);
            boolean isShared = areReads && pipeline.size() < ReadRun.READS_MIN;
            if (!isShared || end - firstShared > ReadRun.READS_MAX) {
                callReads(calledGroup, run.subList(firstShared, start), timeoutMillis);
                firstShared = isShared ? start : end;
            }
            if (!areReads) {
                callPipeline(group, calledGroup, pipeline, timeoutMillis);
            } else if (!isShared) {
                callReads(calledGroup, pipeline, timeoutMillis);
            }
            start = end;
        }
        callReads(calledGroup, run.subList(firstShared, start), timeoutMillis);
    }

    private void callReads(CalledGroup calledGroup, List<GroupRequest> reads, int timeoutMillis) {
        if (reads.size() >= ReadRun.READS_MIN) {
            thread.guard(() -> calledGroup.callReads(reads, timeoutMillis));
        } else {
            reads.forEach(read -> thread.guard(() -> calledGroup.call(read, timeoutMillis)));
        }
    }

    /// Passes consecutive requests of one connection to the group's caller, which sends them to the leader or proposer.
    private void callPipeline(GroupId group, CalledGroup calledGroup, List<GroupRequest> pipeline, int timeoutMillis) {
        int start = 0;
        for (int end = 0; end <= pipeline.size(); end++) {
            if (end < pipeline.size() && !needsChecks(pipeline.get(end), calledGroup)) {
                continue;
            }
            List<GroupRequest> unchecked = pipeline.subList(start, end);
            thread.guard(() -> calledGroup.callPipeline(unchecked, timeoutMillis));
            if (end < pipeline.size()) {
                forward(group, pipeline.get(end), timeoutMillis);
            }
            start = end + 1;
        }
    }

    private boolean needsChecks(GroupRequest request, CalledGroup calledGroup) {
        return request.operation() instanceof CrossGroup || disk.refuses(request.operation(), calledGroup.voters());
    }

    /// Checks a single request, and passes it to the group's caller. A request with keys in several groups goes to the
    /// transaction coordinator instead.
    private void forward(GroupId group, GroupRequest request, int timeoutMillis) {
        if (request.operation() instanceof CrossGroup crossGroup) {
            if (crossGroup.groups().stream().allMatch(participant -> admits(participant, request))) {
                thread.run(() -> groups.transactions.touch().submit(request, crossGroup, timeoutMillis));
            }
        } else if (admits(group, request)) {
            thread.run(() -> groups.call(group, request, timeoutMillis));
        }
    }

    /// Returns whether a group can accept a request. If it cannot, this method also reports the failure to the
    /// client.
    private boolean admits(GroupId group, GroupRequest request) {
        // The group is missing if its namespace has changed its protocol since the command was read.
        CalledGroup calledGroup = groups.called(group);
        if (calledGroup != null && disk.refuses(request.operation(), calledGroup.voters())) {
            groups.localReads.onReply(request.id(), ShardClients.DISK_FULL, new Served(dependencies.self(), 0));
            return false;
        } else if (calledGroup == null || !peers.reachesMajority(calledGroup.voters())) {
            groups.localReads.onNoReply(request.id(), false);
            return false;
        }
        return true;
    }

    /// Returns whether no stale read of this node can see a group as it was before a log index.
    public boolean hasApplied(GroupId group, long index) {
        LocalReplica replica = groups.localReads.replicaOf(group);
        return replica == null || replica.appliedIndex() >= index;
    }

    /// Returns the number of local and stale reads that have had this outcome. May be called from any thread.
    public long countOf(ReadOutcome outcome) {
        return groups.localReads.countOf(outcome);
    }

    /// Returns the counters of this node's transaction coordinator. May be called from any thread.
    public CommitCounts commitCounts() {
        return commitCounts;
    }

    /// Ends the blocked transactions of the given coordinator, at an operator's request. See [Coordinator#resolve].
    public void resolve(NodeId coordinator, Consumer<Map<TransactionId, Resolution>> onResolved) {
        thread.run(() -> groups.transactions.touch().resolve(coordinator, onResolved));
    }

    /// Handles a frame that the shard of another node has sent through `ShardLinks`.
    public void receive(NodeId from, byte[] frame) {
        peers.heard(from);
        // A one-byte frame has no messages. It says that the sender is busy, or reports the state of its disk.
        if (frame.length == 1) {
            thread.run(() -> {
                peers.disks.receive(from, frame[0], thread.now());
                peers.busy.receive(from, frame[0]);
            });
            return;
        }
        List<Arrivals.AddressedMessage> messages = new ArrayList<>();
        long arrivedNanos = batch.frameArrivedNanos();
        try {
            if (Detours.isRelayed(frame)) {
                peers.links.receive(from, frame, thread.currentTime(), this::receive);
                return;
            }
            Outgoing.read(
                    frame,
                    protocols,
                    // The size of the whole frame is attributed to its first message.
                    (group, message) -> messages.add(new Arrivals.AddressedMessage(
                            from, group, message, messages.isEmpty() ? frame.length : 0, arrivedNanos)));
        } catch (MalformedBytes damaged) {
            // Treat a damaged frame as lost.
            return;
        }
        thread.run(() -> batch.arrived.addFrame(messages, files.settings().backlogBytesMax()));
    }

    // Moves, starts and recovery.

    /// Applies a new partition map.
    ///
    /// @param newSettings the settings for replicas that are created from now on
    /// @param hasLostData whether the node may once have had replicas that its files do not mention. New replicas
    ///     then start as learners
    public void updatePartitionMap(
            SortedMap<GroupId, Replicas> replicasByGroup, ShardSettings newSettings, boolean hasLostData) {
        thread.run(() -> {
            files.updateSettings(newSettings);
            groups.updatePartitionMap(replicasByGroup, hasLostData);
            startupCatchUp.checkVoters();
        });
    }

    /// Checks whether the moves of these groups may advance to their next stage. [#hasCaughtUp] returns the result
    /// shortly afterwards.
    public void catchUp(List<GroupId> movingGroups) {
        thread.run(() -> movingGroups.forEach(groups::catchUp));
    }

    /// Returns whether this node's replica of a moving group has caught up in the given epoch. May be called from any
    /// thread.
    public boolean hasCaughtUp(GroupId group, long epoch) {
        return groups.hasCaughtUp(group, epoch);
    }

    /// Makes the replicas ask for what they have missed while the node was down. See [CatchUp].
    public void catchUpAfterStart() {
        startupCatchUp.checkVoters();
        if (files.settings().safeguards().has(Safeguard.RELEASE_IDLE_LOG)) {
            startupCatchUp.begin();
        }
    }

    /// Returns the progress of the replicas in catching up since the node started. May be called from any thread.
    public CatchUp startupCatchUp() {
        return startupCatchUp;
    }

    /// Starts a recovery, in which an operator has declared the data of all nodes lost except that of the nodes in
    /// `survivors`.
    public void recover(Set<NodeId> survivors) {
        thread.run(() -> groups.notifyRecovery(group -> group.recover(survivors)));
    }

    /// Notifies the replicas that the recovery with the surviving nodes `survivors` has filled this node.
    public void recovered(Set<NodeId> survivors) {
        thread.run(() -> groups.notifyRecovery(group -> group.recovered(survivors)));
    }

    /// Lets each replica serve that was restored from a backup and is the only replica of its group. This is safe
    /// because no other replica can have newer data.
    public void recoverSoleReplicas() {
        thread.run(() -> groups.hosted().values().stream()
                .filter(host -> host.group().isSoleAndRestored(peers.replicasOf(host.id())))
                .forEach(host -> host.touch().recover(Set.of(dependencies.self()))));
    }

    // The disk.

    /// Starts checking the rows for corruption, and watching the free disk space.
    ///
    /// @param isWrite tests whether a command is a write, which is rejected while the disks are full
    public void watchDisk(RowScrub scrub, Supplier<FreeSpace> freeSpace, Predicate<Request> isWrite) {
        thread.run(() -> {
            files.watchFreeSpace(freeSpace);
            disk.startScrub(scrub, isWrite);
        });
    }

    /// Starts comparing the replicas of the Raft groups, with the cycle and the rate of the scrub.
    public void compareRegularly(ComparisonSettings scrub) {
        thread.run(() -> {
            groups.comparisons.start(scrub);
            thread.runEvery(COPY_CLEANUP_MILLIS, files.keeper()::deleteOldCopies);
        });
    }

    /// Returns the rows that are currently open, for freeing their dead space. May be called from any thread.
    public Reclaimable space() {
        return files.stored();
    }

    /// Returns the count of the log records that are on disk. May be called from any thread.
    public LogProgress progress() {
        return files.progress();
    }

    /// Returns the statistics for operators. May be called from any thread.
    public ShardStatistics statistics() {
        return files.statistics();
    }

    /// Returns the reason why the replicas have not been able to write since [#watchDisk] was called, or null once
    /// they have been able to. May be called from any thread.
    public @Nullable String startObstacle() {
        return disk.startObstacle();
    }

    /// Returns whether rows are known to be corrupt. May be called from any thread.
    public boolean isDamaged() {
        return disk.isDamaged();
    }

    /// Returns whether message handling is paused until the disk has caught up.
    public boolean isWaitingForDisk() {
        return batches.isWaitingForDisk();
    }

    /// Starts an audit, which compares replicas or asks them about a key.
    public void audit(Consumer<Audits> starter) {
        thread.run(() -> {
            starter.accept(groups.audits);
            groups.keepTicking(groups.audits);
        });
    }

    private void stopReplicas() {
        files.stop();
        batch.touched.drain();
        batch.writing.drain();
        batch.dropRecord();
        groups.stopReplicas();
        peers.disks.announce(DiskStates.State.DAMAGED, thread.now());
    }

    /// Moves the corrupt files aside, and continues with empty replicas. These replicas are learners until they have
    /// fetched all rows.
    private void replaceFiles() {
        stopReplicas();
        files.replace(startNumber, () -> {
            groups.startStoredReplicas();
            groups.transactions.touch().replaceDecisions(files.decisions());
            // The partition map may have changed while the files were being replaced.
            peers.replicas().forEach((group, replicas) -> groups.updateReplica(group, replicas, true));
            startupCatchUp.checkVoters();
            disk.onFilesReplaced();
        });
    }

    /// Closes the files. No final checkpoint is needed, because every acknowledged write is already on disk.
    @Override
    public void close() throws IOException {
        thread.close();
        protocols.all().forEach(GroupProtocol::close);
        try {
            files.close();
        } finally {
            disk.endScrub();
        }
    }

    /// The callbacks through which the parts that are created first reach the parts that are created later.
    private final class Callbacks implements ShardThread.Listener, ShardFiles.Owner {

        @Override
        public void onTimeRead(Now now) {
            peers.busy.onTimeRead(now);
        }

        @Override
        public void onTaskDone() {
            batches.open();
        }

        /// Stops the node, unless the cause is corruption that can be repaired from other nodes. In that case only
        /// the replicas stop.
        @Override
        public void interrupted(String message, Exception cause) {
            String damage = Damage.describe(cause);
            if (damage == null) {
                thread.fail(message);
            } else if (disk.reportDamage(damage).isPossible()) {
                stopReplicas();
            } else {
                thread.fail("rows of " + files.protocolNames()
                        + " namespaces are corrupt, and too few other replicas exist to repair them. Restore a backup: "
                        + damage);
            }
        }

        @Override
        public Collection<GroupHost> hosted() {
            return groups.hosted().values();
        }

        @Override
        public void created(GroupId group, StoredRows.State blankState) {
            groups.startBlank(group, blankState);
            // The blank replica may replace a voter that `murmur recover` has discarded.
            startupCatchUp.checkVoters();
        }

        @Override
        public void damaged(String damage) {
            disk.reportDamage(damage);
        }
    }
}
