package io.murmur.shard;

import io.murmur.bytes.MalformedBytes;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.commit.Coordinator;
import io.murmur.consensus.commit.Resolution;
import io.murmur.consensus.group.Caller;
import io.murmur.consensus.group.CrossGroup;
import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.GroupRequest;
import io.murmur.consensus.group.Served;
import io.murmur.consensus.group.TransactionId;
import io.murmur.engine.Engine;
import io.murmur.machine.Budget;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.resp.Request;
import io.murmur.storage.Room;
import io.murmur.storage.rows.RowFiles;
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
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs the consensus groups of a node on one thread. This class connects the parts, which the package describes, and
/// is their interface to the node. Its methods run on the thread of the shard, unless stated otherwise.
public final class Shard implements AutoCloseable {

    private static final int EXPIRE_MILLIS = 1_000;

    final Peers peers;
    final DiskWatch disk;

    private final ShardSupplies supplies;
    private final ShardThread thread;
    private final Protocols protocols;
    private final Batch batch;
    private final ShardFiles files;
    private final GroupTable groups;
    private final BatchLoop batches;
    private final CatchUp afterStart;
    private final CommitCounts commitCounts = new CommitCounts();

    /// The start number of this process, see [Caller].
    private final long start;

    /// Opens the groups on a disk, with everything that was synced there. On any thread.
    ///
    /// @throws IOException when the log or the rows cannot be read, or lack something that was there
    public Shard(ShardDisk place, ShardSettings settings, ShardSupplies supplies) throws IOException {
        Connections connections = new Connections();
        this.supplies = supplies;
        this.thread = new ShardThread(supplies, connections);
        this.peers = new Peers(supplies, thread);
        this.protocols = new Protocols(supplies.protocols().apply(peers));
        this.batch = new Batch(thread, peers, settings.log());
        this.files = new ShardFiles(place, settings, supplies, thread, peers, batch, protocols, connections);
        // A disk that was lost or rolled back has forgotten earlier starts, but leaders remember their commands.
        this.start = files.stored().nextStart(thread.now().wallMillis());
        peers.links.begin(start);
        this.disk = new DiskWatch(
                supplies.loop(),
                peers,
                files,
                () -> new DamageRepair(thread, peers, files, this::audit, this::replaceFiles));
        var shared = new GroupHost.Shared(
                thread,
                peers,
                batch,
                files,
                supplies.context(),
                new Engine(settings.valueBytesMax(), supplies.context().extension(), settings.safeguards()),
                new Budget(settings.copyBytesPerSecond()),
                new SplittableRandom(start ^ supplies.self().bits() ^ thread.nanos()));
        this.groups = new GroupTable(supplies, shared, protocols, start, disk::isDamaged, commitCounts);
        this.batches = new BatchLoop(supplies.loop(), thread, peers, batch, files, groups);
        this.afterStart = new CatchUp(peers, groups.hosted(), this::refreshStatistics);
        groups.startFound();
        thread.runLater(() -> startTimers(settings.checkpointMillis()));
    }

    private void startTimers(int checkpointMillis) {
        thread.every(DiskWatch.TICK_MILLIS, () -> {
            disk.tick();
            peers.links.tick(thread.now());
            afterStart.tick();
            peers.busy.tick();
        });
        thread.every(checkpointMillis, files::checkpoint);
        thread.every(EXPIRE_MILLIS, () -> groups.expire(EXPIRE_MILLIS));
        thread.every(checkpointMillis, () -> {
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

    /// Sends a request of a client to a group. The reply goes to [ShardClients].
    public void call(GroupId group, GroupRequest request, int timeoutMillis) {
        if (request.operation() instanceof CrossGroup across) {
            if (across.groups().stream().allMatch(one -> admits(one, request))) {
                thread.run(() -> groups.transactions.touch().submit(request, across, timeoutMillis));
            }
        } else if (admits(group, request)) {
            thread.run(() -> groups.call(group, request, timeoutMillis));
        }
    }

    /// Whether a group can take a request. If not, the client is told why.
    private boolean admits(GroupId group, GroupRequest request) {
        // A group is gone if its namespace has changed its protocol since the command was read.
        CalledGroup called = groups.called(group);
        if (called != null && disk.refuses(request.operation(), called.voters())) {
            supplies.clients().answered(request.id(), ShardClients.DISK_FULL, new Served(supplies.self(), 0));
            return false;
        } else if (called == null || !peers.reachesMajority(called.voters())) {
            supplies.clients().gaveUp(request.id(), false);
            return false;
        }
        return true;
    }

    /// What the coordinator of this node has done and heard. On any thread.
    public CommitCounts commitCounts() {
        return commitCounts;
    }

    /// See [Coordinator#resolve].
    public void resolve(NodeId coordinator, Consumer<Map<TransactionId, Resolution>> then) {
        thread.run(() -> groups.transactions.touch().resolve(coordinator, then));
    }

    /// Takes a frame that the shard of another node has sent with [ShardLinks].
    public void receive(NodeId from, byte[] frame) {
        peers.heard(from);
        if (frame.length == 1) {
            thread.run(() -> {
                peers.disks.receive(from, frame[0], thread.now());
                peers.busy.receive(from, frame[0]);
            });
            return;
        }
        List<Arrivals.Addressed> messages = new ArrayList<>();
        long nanos = batch.frameArrivedNanos();
        try {
            if (Detours.isDetoured(frame)) {
                peers.links.receive(from, frame, thread.currentTime(), this::receive);
                return;
            }
            Outgoing.read(
                    frame,
                    protocols,
                    (group, message) -> messages.add(new Arrivals.Addressed(
                            from, group, message, messages.isEmpty() ? frame.length : 0, nanos)));
        } catch (MalformedBytes damaged) {
            // As if it had been lost on the way.
            return;
        }
        thread.run(() -> messages.forEach(batch.arrived::add));
    }

    // Moves, starts and recovery.

    /// The partition map has changed.
    ///
    /// @param changed for replicas that are created from now on
    /// @param hasLostData see [NodeDisk]
    public void follow(SortedMap<GroupId, Replicas> next, ShardSettings changed, boolean hasLostData) {
        thread.run(() -> {
            files.follow(changed);
            groups.follow(next, hasLostData);
            afterStart.noteVoters();
        });
    }

    /// Asks whether the moves of these groups may go to their next stage. [#hasCaughtUp] tells a moment later.
    public void catchUp(List<GroupId> moving) {
        thread.run(() -> moving.forEach(groups::catchUp));
    }

    /// Whether this node has caught up in a group within an epoch. On any thread.
    public boolean hasCaughtUp(GroupId group, long epoch) {
        return groups.hasCaughtUp(group, epoch);
    }

    /// Makes the replicas ask for what they have missed, see [CatchUp].
    public void catchUpAfterStart() {
        afterStart.noteVoters();
        if (files.settings().safeguards().has(Safeguard.RELEASE_IDLE_LOG)) {
            afterStart.begin();
        }
    }

    /// How far the replicas have caught up since the start. On any thread.
    public CatchUp afterStart() {
        return afterStart;
    }

    /// An operator has declared all data lost but that of these nodes.
    public void recover(Set<NodeId> left) {
        thread.run(() -> groups.followRecovery(group -> group.recover(left)));
    }

    /// The recovery that has left these nodes has filled this one.
    public void recovered(Set<NodeId> left) {
        thread.run(() -> groups.followRecovery(group -> group.recovered(left)));
    }

    /// Lets restored replicas serve that are the only ones of their groups, since no other replica can hold more.
    public void recoverSoleReplicas() {
        thread.run(() -> groups.hosted().values().stream()
                .filter(host -> host.group().isSoleAndRestored(peers.replicasOf(host.id())))
                .forEach(host -> host.touch().recover(Set.of(supplies.self()))));
    }

    // The disk.

    /// Begins to scrub the rows, and to watch how much room the disk has.
    ///
    /// @param isWrite which commands are refused while disks are full
    public void watchDisk(RowScrub scrub, Supplier<Room> room, Predicate<Request> isWrite) {
        thread.run(() -> {
            files.watchRoom(room);
            disk.begin(scrub, isWrite);
        });
    }

    /// See [StoredRows#reclaim]. On any thread.
    public boolean reclaim(LongPredicate fits) throws IOException {
        return files.stored().reclaim(fits);
    }

    /// See [StoredRows#hasManyDeletions]. On any thread.
    public boolean hasManyDeletions() {
        return files.stored().hasManyDeletions();
    }

    /// How much of the log is on the disk. On any thread.
    public LogProgress progress() {
        return files.progress();
    }

    /// On any thread.
    public ShardStatistics statistics() {
        return files.statistics();
    }

    /// What keeps the replicas from writing after [#watchDisk]; null once they could. On any thread.
    public @Nullable String startObstacle() {
        return disk.startObstacle();
    }

    /// Whether it handles no message until the disk has caught up.
    public boolean isWaitingForRoom() {
        return batches.isWaitingForRoom();
    }

    /// Begins to compare replicas, or to ask them about a key.
    public void audit(Consumer<Audits> order) {
        thread.run(() -> {
            order.accept(groups.audits);
            groups.keepTicking(groups.audits);
        });
    }

    private void stopReplicas() {
        files.stop();
        batch.touched.clear();
        batch.writing.clear();
        batch.dropRecord();
        groups.stopReplicas();
        peers.disks.announce(DiskStates.State.DAMAGED, thread.now());
    }

    /// Sets corrupt files aside, and continues with learners that fetch all rows.
    private void replaceFiles() {
        stopReplicas();
        files.replace(start, () -> {
            groups.startFound();
            groups.transactions.touch().continueWith(files.decisions());
            // The map may have changed in the meantime.
            peers.replicas().forEach((group, replicas) -> groups.updateReplica(group, replicas, true));
            afterStart.noteVoters();
            disk.replaced();
        });
    }

    /// Closes the files. What clients were told is on the disk; nothing else has to be.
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

    /// The calls from the parts that are created first to those that are created later.
    private final class Connections implements ShardThread.Listener, ShardFiles.Owner {

        @Override
        public void timeRead(Now now) {
            peers.busy.noteTime(now);
        }

        @Override
        public void worked() {
            batches.open();
        }

        /// Stops the node, unless the cause is corruption that other nodes can repair.
        @Override
        public void interrupted(String message, Exception cause) {
            String damage = RowFiles.damageIn(cause);
            if (damage == null) {
                thread.fail(message);
            } else if (disk.found(damage).isPossible()) {
                stopReplicas();
            } else {
                thread.fail("rows of " + files.protocolWords()
                        + " namespaces are corrupt, and have too few other replicas. Restore a backup: " + damage);
            }
        }

        @Override
        public Collection<GroupHost> hosted() {
            return groups.hosted().values();
        }

        @Override
        public void created(GroupId group, StoredRows.State blank) {
            groups.startBlank(group, blank);
        }

        @Override
        public void damaged(String damage) {
            disk.found(damage);
        }
    }
}
