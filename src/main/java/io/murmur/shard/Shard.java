package io.murmur.shard;

import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.consensus.group.Caller;
import io.murmur.consensus.group.Checkpoint;
import io.murmur.consensus.group.GroupCaller;
import io.murmur.consensus.group.GroupMessage;
import io.murmur.consensus.group.GroupReplica;
import io.murmur.consensus.group.GroupSettings;
import io.murmur.consensus.group.Served;
import io.murmur.consensus.raft.RaftFormat;
import io.murmur.consensus.raft.RaftRecord;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.consensus.raft.Replicas;
import io.murmur.engine.Engine;
import io.murmur.log.Log;
import io.murmur.machine.Budget;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.dialogue.Quorums;
import io.murmur.resp.Request;
import io.murmur.shard.Arrivals.Addressed;
import io.murmur.storage.Room;
import io.murmur.storage.rocks.StorageCounters;
import io.murmur.storage.rows.RowFiles;
import io.murmur.storage.rows.RowScrub;
import io.murmur.storage.rows.StoredRows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Hosts groups on one thread, on which all its methods run.
///
/// What arrives before the thread has nothing else to do is one turn. Its end writes one record with everything
/// that the groups have to remember, sends one frame to each peer, and then syncs. What follows from the sync
/// begins the next turn.
public final class Shard implements AutoCloseable {

    private static final int TICK_MILLIS = 10;

    /// Replicas look at the time with every so many ticks. They wait for longer than that, and there may be many.
    private static final int REPLICA_TICKS = 4;

    private static final int EXPIRE_MILLIS = 1_000;
    private static final int ROOM_MILLIS = 5;

    /// A turn ends when its record has this part of what a record may have. The rest is left for what one command
    /// adds.
    private static final int TURN_PART = 16;

    /// After so much of the log the changed rows are settled. Rows that stay in memory for longer outlive collections
    /// of young objects, and fill the heap.
    private static final long CHECKPOINT_BYTES = 1 << 20;

    /// After so long the thread looks at its sockets before it takes the next command.
    private static final long WORK_NANOS = 20_000_000;

    private final ShardSupplies supplies;
    private final Path folder;

    private final Engine engine;
    /// The number of this start, see [Caller].
    private final long start;
    final Detours links;
    final DiskWatch disk;
    final BusyNodes busy;

    /// Limits how fast groups are copied to this node.
    final Budget copying;
    /// Not complete while damaged files are being replaced.
    private CompletableFuture<StoredShard> files;
    private volatile StoredRows stored;
    private RowCache cache;
    private Log log;
    private final Map<Integer, HostedRaftGroup> partitions = new LinkedHashMap<>();
    private final Map<Integer, CalledGroup> called = new LinkedHashMap<>();
    private final Audits audits;
    private final LogProgress progress;
    private final CatchUp afterStart;
    private final RaftWatch watch;
    private ShardSettings settings;
    private volatile SortedMap<Integer, Replicas> replicas;

    /// The whole replicas of each group.
    final SortedMap<Integer, List<NodeId>> members = new TreeMap<>();

    /// The groups in whose moves this node has caught up, each with the epoch in which it did.
    private final Map<Integer, Long> caughtUp = new ConcurrentHashMap<>();

    private final SplittableRandom random;
    private Hosting hosting;

    /// Tells a replica of the last recovery, also one that is created later.
    private Consumer<HostedRaftGroup> recovery = _ -> {};

    private volatile ShardStatistics statistics;

    // The turn.
    private final Arrivals arrived = new Arrivals();
    private long turnBytes;
    private long workNanos;
    private boolean isLate;
    private final GroupSet touched = new GroupSet();
    private final GroupSet writing = new GroupSet();
    private final BytesWriter record = new BytesWriter(1 << 16);
    private final Outgoing outgoing = new Outgoing();
    private Now now;
    private boolean isTurnOpen;
    private boolean isWaitingForRoom;

    /// Whether the sockets were read once more since there is something to sync.
    private boolean hasReadAgain;

    private final Set<Ticking> ticking = new LinkedHashSet<>();

    /// Replicas that have done something since they last looked at the time.
    private final GroupSet active = new GroupSet();

    private boolean isTickDue;
    private long ticks;
    private Checkpointer checkpointer;
    /// Whether the replicas were dropped because of damage.
    private boolean isStopped;
    private long bytesSinceSettling;
    private boolean isClosed;

    /// Opens the groups in `folder`, with everything that was synced there.
    ///
    /// @throws IOException when the log or the rows cannot be read, or lack something that was there
    public Shard(Path folder, ShardSettings settings, ShardSupplies supplies) throws IOException {
        this.supplies = supplies;
        this.replicas = supplies.partitions();
        this.audits = new Audits(this, members);
        this.watch = new RaftWatch(this, supplies.self());
        this.now = currentTime();
        this.folder = folder;
        this.settings = settings;
        this.copying = new Budget(settings.copyBytesPerSecond());
        this.engine = new Engine(settings.valueBytesMax(), supplies.context().extension());
        StoredShard found = openFiles(supplies.disk());
        this.files = CompletableFuture.completedFuture(found);
        // A disk that was lost or put back has forgotten earlier starts, but leaders remember their commands.
        this.start = found.rows.nextStart(now.wallMillis());
        this.random = new SplittableRandom(start ^ supplies.self().bits() ^ System.nanoTime());
        this.links = new Detours(supplies.self(), start, nodes(), supplies.links());
        this.busy = new BusyNodes(supplies.self(), this::nodes, links, now);
        this.disk = new DiskWatch(this, supplies, () -> new DamageRepair(this, supplies, folder, this::hasRoomForCopy));
        this.progress = new LogProgress(found.rows, found.log);
        this.afterStart = new CatchUp(this, supplies.self());
        host(found);
        replicas.forEach(this::call);
        every(DiskWatch.TICK_MILLIS, () -> {
            disk.tick(isStopped ? null : log);
            links.tick(now);
            afterStart.tick(replicas, partitions);
            busy.tick();
        });
        every(settings.checkpointMillis(), () -> checkpointer.settle());
        every(EXPIRE_MILLIS, this::expire);
        every(settings.checkpointMillis(), () -> watch.refresh(partitions));
        every(settings.checkpointMillis(), this::refreshStatistics);
    }

    void refreshStatistics() {
        statistics.refresh(partitions.values());
    }

    private StoredShard openFiles(NodeDisk whose) throws IOException {
        return new StoredShard(folder, settings, supplies.self(), replicas, whose, listener());
    }

    /// All nodes of the cluster.
    Set<NodeId> nodes() {
        Set<NodeId> nodes = new TreeSet<>(supplies.context().nodes());
        replicas.values().forEach(one -> nodes.addAll(one.all()));
        return nodes;
    }

    /// Lets the clients of this node use a group with these replicas.
    private void call(int number, Replicas current) {
        members.put(number, current.voters());
        CalledGroup known = called.get(number);
        if (known == null) {
            var caller = new GroupCaller(new Caller(supplies.self(), start), current.voters(), settings.caller());
            called.put(number, new CalledGroup(number, current.voters(), this, caller));
        } else {
            known.follow(current.voters());
        }
    }

    /// The partition map has changed.
    ///
    /// @param changed for replicas that are created from now on
    /// @param hasLostData see [NodeDisk]
    public void follow(SortedMap<Integer, Replicas> next, ShardSettings changed, boolean hasLostData) {
        run(() -> {
            SortedMap<Integer, Replicas> before = replicas;
            replicas = next;
            settings = changed;
            links.follow(nodes());
            before.keySet().stream().filter(number -> !next.containsKey(number)).forEach(this::drop);
            next.forEach((number, one) -> {
                if (!one.equals(before.get(number))) {
                    call(number, one);
                    adjust(number, one, hasLostData);
                }
            });
            afterStart.noteVoters(next, partitions);
        });
    }

    private void adjust(int number, Replicas current, boolean hasLostData) {
        HostedRaftGroup hosted = partitions.get(number);
        if (!current.has(supplies.self())) {
            dropReplica(number);
        } else if (hosted == null) {
            hosting.add(number, StoredShard.blank(supplies.self(), current, !hasLostData));
        } else {
            touch(hosted).follow(current);
        }
    }

    /// Forgets a group whose namespace has changed its protocol. Calls that are open end with their timeout.
    private void drop(int number) {
        dropReplica(number);
        called.remove(number);
        members.remove(number);
        caughtUp.remove(number);
    }

    private void dropReplica(int number) {
        HostedRaftGroup hosted = partitions.remove(number);
        hosting.drop(number, hosted != null);
        if (hosted != null) {
            hosted.leave();
        }
    }

    /// Begins a replica whose blank state is on the disk.
    void host(int number, Checkpoint blank) {
        // It may have rows of an earlier replica.
        cache.clear();
        partitions.put(number, touch(hosted(number, StoredShard.StoredGroup.of(blank, settings))));
    }

    /// Asks whether moves may go on in which this node has to catch up; [#hasCaughtUp] tells a moment later.
    public void catchUp(List<Integer> moving) {
        run(() -> moving.stream().map(partitions::get).filter(Objects::nonNull).forEach(one -> {
            if (disk.takesPart() && touch(one).hasCaughtUp()) {
                caughtUp.put(one.number, replicasOf(one.number).epoch());
            }
        }));
    }

    /// Whether this node has caught up in a group within an epoch. On any thread.
    public boolean hasCaughtUp(int partition, long epoch) {
        return Long.valueOf(epoch).equals(caughtUp.get(partition));
    }

    private void host(StoredShard found) {
        stored = found.rows;
        cache = new RowCache(settings.cacheBytes() / 2);
        log = found.log;
        progress.continueIn(stored, log);
        checkpointer = new Checkpointer(
                this, stored, log, partitions.values(), settings.dirtyBytesMax(), supplies.background());
        statistics = new ShardStatistics(stored, this::readAside);
        hosting = new Hosting(this, supplies.background());
        found.partitions.forEach((number, one) -> partitions.put(number, hosted(number, one)));
        isStopped = false;
    }

    private Replicas replicasOf(int partition) {
        return Objects.requireNonNull(replicas.get(partition));
    }

    /// Begins to scrub the rows, and to heed how much room the disk has.
    ///
    /// @param isWrite which commands are refused while disks are full
    public void watchDisk(RowScrub scrub, Supplier<Room> room, Predicate<Request> isWrite) {
        run(() -> disk.begin(scrub, room, isWrite, stored));
    }

    /// Begins to publish the figures of the Raft groups, and to log their events under these names.
    ///
    /// @param commits counts the syncs of the log together with the other commits of the node
    public void reportTo(RaftStatistics figures, StorageCounters commits, RaftNames names) {
        figures.logIsIn(folder.resolve("log"));
        run(() -> {
            watch.reportTo(figures, commits, names);
            watch.refresh(partitions);
        });
    }

    boolean mayExpire() {
        return disk.takesPart() && log.hasRoom() && isRecordShort();
    }

    boolean mayRepeatEntries() {
        return mayExpire() && settings.raft().safeguards().has(Safeguard.RELEASE_IDLE_LOG);
    }

    private void expire() {
        for (HostedRaftGroup one : partitions.values()) {
            if (mayExpire()) {
                touch(one).expire();
            }
        }
    }

    private HostedRaftGroup hosted(int number, StoredShard.StoredGroup one) {
        RecentRows rows = new RecentRows(number, stored, cache);
        RaftReplica raft =
                new RaftReplica(supplies.self(), replicasOf(number), one.log(), settings.raft(), random.split());
        GroupReplica replica = new GroupReplica(
                raft,
                engine,
                rows,
                one.settled(),
                new GroupSettings(
                        settings.changeBytesMax(),
                        settings.runMillisMax(),
                        supplies.context().surroundingsOf(number),
                        settings.raft().safeguards()),
                random.split());
        HostedRaftGroup hosted =
                new HostedRaftGroup(number, this, replica, rows, one.places(), new ReplicaWatch(number, raft, watch));
        recovery.accept(hosted);
        return hosted;
    }

    private void every(int millis, Runnable action) {
        var _ = supplies.loop().scheduleWithFixedDelay(() -> run(action), millis, millis, TimeUnit.MILLISECONDS);
    }

    private Log.Listener listener() {
        return new Log.Listener() {
            @Override
            public void synced(long number) {
                watch.syncEnded();
                noteSynced(number);
            }

            @Override
            public void failed(IOException cause) {
                fail("the log cannot be written: " + cause.getMessage());
            }
        };
    }

    /// Records that are written while the files are opened are counted when the shard takes the files into use.
    private void noteSynced(long number) {
        if (log != null && !isStopped) {
            progress.noteSynced(number);
            writing.clear().forEach(one -> touch(one).synced());
        }
    }

    /// Makes the replicas ask their leaders what they have missed, see [CatchUp].
    public void catchUpAfterStart() {
        afterStart.noteVoters(replicas, partitions);
        if (settings.raft().safeguards().has(Safeguard.RELEASE_IDLE_LOG)) {
            afterStart.begin(replicas, partitions);
        }
    }

    /// How far the replicas have caught up since the start. On any thread.
    public CatchUp afterStart() {
        return afterStart;
    }

    /// See [StoredRows#reclaim]. On any thread.
    public boolean reclaim(LongPredicate fits) throws IOException {
        return stored.reclaim(fits);
    }

    /// How much of the log is on the disk. On any thread.
    public LogProgress progress() {
        return progress;
    }

    /// Sends a request of a client to the leader of a group. The answer goes to [ShardClients].
    public void call(int partition, GroupCaller.Call call, int timeoutMillis) {
        CalledGroup one = called.get(partition);
        if (one == null) {
            // Its namespace has changed its protocol since the command was read.
            supplies.clients().gaveUp(call.id(), false);
        } else if (disk.refuses(call.commands(), one.members)) {
            supplies.clients().answered(call.id(), ShardClients.DISK_FULL, new Served(supplies.self(), 0));
        } else if (reachesMajority(one.members)) {
            run(() -> {
                one.call(call, timeoutMillis);
                ticking.add(one);
            });
        } else {
            supplies.clients().gaveUp(call.id(), false);
        }
    }

    /// An operator has declared all data lost but that of these nodes.
    public void recover(Set<NodeId> left) {
        followRecovery(one -> one.recover(left));
    }

    /// The recovery that has left these nodes has filled this one.
    public void recovered(Set<NodeId> left) {
        followRecovery(one -> one.recovered(left));
    }

    private void followRecovery(Consumer<HostedRaftGroup> telling) {
        run(() -> {
            recovery = telling;
            partitions.values().forEach(one -> telling.accept(touch(one)));
        });
    }

    /// Lets restored replicas lead that are the only ones of their groups, since no other one can hold more.
    public void recoverSoleReplicas() {
        run(() -> partitions.values().stream()
                .filter(one -> one.isSoleAndRestored(replicasOf(one.number)))
                .forEach(one -> touch(one).recover(Set.of(supplies.self()))));
    }

    public ShardStatistics statistics() {
        return statistics;
    }

    /// Begins to look at replicas.
    public void audit(Consumer<Audits> order) {
        run(() -> {
            order.accept(audits);
            ticking.add(audits);
        });
    }

    private boolean reachesMajority(List<NodeId> members) {
        int reached = 0;
        for (NodeId member : members) {
            reached += isReachable(member) ? 1 : 0;
        }
        return reached >= Quorums.majorityOf(members.size());
    }

    /// Takes a frame that another node's shard has sent with [ShardLinks].
    public void receive(NodeId from, byte[] frame) {
        if (frame.length == 1) {
            run(() -> {
                disk.states.receive(from, frame[0], now);
                busy.receive(from, frame[0]);
            });
            return;
        }
        List<Addressed> messages = new ArrayList<>();
        try {
            if (Detours.isDetoured(frame)) {
                links.receive(from, frame, currentTime(), this::receive);
                return;
            }
            Outgoing.read(
                    frame,
                    (number, message) ->
                            messages.add(new Addressed(from, number, message, messages.isEmpty() ? frame.length : 0)));
        } catch (MalformedBytes damaged) {
            // As if it had been lost on the way.
            return;
        }
        run(() -> messages.forEach(arrived::add));
    }

    private void take(Addressed one) {
        switch (one.message()) {
            case GroupMessage.ToCaller answer -> {
                CalledGroup asked = called.get(one.partition());
                if (asked != null) {
                    asked.receive(one.from(), answer);
                }
            }
            case GroupMessage.ToAuditor answer -> audits.receive(one.partition(), one.from(), answer);
            case Message other -> {
                HostedRaftGroup hosted = partitions.get(one.partition());
                if (hosted != null) {
                    touch(hosted).receive(one.from(), other);
                } else if (other instanceof GroupMessage.Submit submit) {
                    send(one.partition(), one.from(), GroupReplica.notHere(submit));
                }
            }
        }
    }

    HostedRaftGroup touch(HostedRaftGroup one) {
        touched.add(one);
        return one;
    }

    void run(Runnable action) {
        if (!isClosed) {
            readTime();
            guard(action);
            if (!isTurnOpen) {
                isTurnOpen = true;
                supplies.loop().execute(() -> guard(this::endTurn));
            }
        }
    }

    /// The same from any thread.
    void runLater(Runnable action) {
        supplies.loop().execute(() -> run(action));
    }

    /// After an unexpected failure nobody knows what the groups hold, so the node ends and starts from its
    /// disk.
    private void guard(Runnable action) {
        try {
            action.run();
        } catch (RuntimeException failed) {
            interrupted("partitions stopped: " + failed, failed);
        }
    }

    /// Ends the node, unless the cause is damage that other nodes can repair.
    void interrupted(String message, Exception cause) {
        String damage = RowFiles.damageIn(cause);
        if (damage == null) {
            fail(message);
        } else if (disk.found(damage).isPossible()) {
            stopReplicas();
        } else {
            fail("rows of raft namespaces are corrupt, and have too few other replicas. Restore a backup: " + damage);
        }
    }

    /// To the other nodes this is as if the process had ended.
    private void stopReplicas() {
        isStopped = true;
        partitions.clear();
        active.clear();
        touched.clear();
        writing.clear();
        record.reset();
        turnBytes = 0;
        ticking.clear();
        ticking.addAll(called.values());
        ticking.add(audits);
        disk.states.announce(DiskStates.State.DAMAGED, now);
        tickLater();
    }

    /// Sets the files aside, and goes on with suspended replicas that fetch all rows.
    void replaceFiles() {
        stopReplicas();
        files = files.thenApplyAsync(this::replaced, supplies.background());
        var _ = files.whenComplete((blank, failed) -> runLater(() -> {
            if (failed == null) {
                host(blank);
                // The map may have changed meanwhile.
                replicas.forEach((number, one) -> adjust(number, one, true));
                afterStart.noteVoters(replicas, partitions);
                disk.replaced(RowFiles.asideOf(folder), stored);
            } else {
                fail("the corrupt files in " + folder + " cannot be replaced: " + failed.getMessage());
            }
        }));
    }

    private StoredShard replaced(StoredShard damaged) {
        try {
            damaged.close();
            RowFiles.setAside(folder);
            StoredShard blank = openFiles(new NodeDisk(supplies.disk().incarnation(), false, true, progress.synced()));
            var _ = blank.rows.nextStart(start);
            return blank;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    private boolean hasRoomForCopy() {
        return room() == Room.ENOUGH
                && settings.log()
                        .hasRoomFor()
                        .test(stored.fileBytes() + 2 * settings.log().segmentBytes());
    }

    /// Takes nothing more until the node has ended: a later sync would vouch for records that were never written.
    void fail(String message) {
        isClosed = true;
        supplies.fatal().accept(message);
    }

    /// The same, and the next start refuses the data directory.
    void stopRolledBack(String message) {
        if (!isClosed) {
            isClosed = true;
            supplies.rolledBack().accept(message);
        }
    }

    private void readTime() {
        now = currentTime();
        busy.noteTime(now);
    }

    private Now currentTime() {
        return new Now(System.nanoTime(), supplies.wallMillis().getAsLong());
    }

    private void endTurn() {
        isTurnOpen = false;
        if (isClosed) {
            return;
        }
        isWaitingForRoom = false;
        if (!disk.takesPart()) {
            endTurnWithoutReplicas();
            return;
        }
        if (!log.hasRoom() || checkpointer.isFull()) {
            awaitRoom();
            return;
        }

        handleArrived();
        outgoing.sendAll(links);
        if (record.size() == 0) {
            goOn();
            return;
        }
        isTurnOpen = true;
        if (hasReadAgain) {
            // Behind the answers that are ready: clients need not wait for a sync that does not concern them.
            supplies.loop().execute(() -> guard(this::sync));
        } else {
            // What has arrived while this turn was worked on shares its sync.
            hasReadAgain = true;
            endTurnAfterReading();
        }
    }

    private void sync() {
        hasReadAgain = false;
        if (!isClosed) {
            // What follows from the sync shares its frames with what arrives meanwhile. Ordered first, so that turns
            // go on if the replicas come across damage.
            endTurnAfterReading();
            append();
            hosting.write(stored, log.last() + 1);
            if (bytesSinceSettling > CHECKPOINT_BYTES) {
                bytesSinceSettling = 0;
                checkpointer.settle();
            }
            checkpointer.settleIfMuch();
            tickLater();
        }
    }

    /// An event loop reads its sockets before it runs a scheduled task. What they bring may wait in its queue then.
    private void endTurnAfterReading() {
        var _ = supplies.loop()
                .schedule(() -> supplies.loop().execute(() -> guard(this::endTurn)), 0, TimeUnit.SECONDS);
    }

    private void goOn() {
        turnBytes = 0;
        hosting.write(stored, log.last() + 1);
        checkpointer.settleIfMuch();
        if (!arrived.isEmpty() && !isTurnOpen) {
            isTurnOpen = true;
            endTurnAfterReading();
        }
        tickLater();
    }

    /// Hands out what has arrived and ends the batches of all groups, until those of this node have nothing
    /// more to tell each other, or the record is long enough.
    private void handleArrived() {
        readTime();
        workNanos = now.nanos() + WORK_NANOS;
        isLate = false;
        for (takeArrived(); !touched.isEmpty(); takeArrived()) {
            for (HostedRaftGroup one : touched.clear()) {
                one.endBatch();
                active.add(one);
                if (one.hasSnapshot()) {
                    supplies.loop().execute(checkpointer::settle);
                }
            }
        }
    }

    private void takeArrived() {
        while (isRecordShort()) {
            Addressed one = arrived.poll(!isLate);
            if (one == null) {
                return;
            }
            turnBytes += one.bytes();
            // Fetched rows are in no log, but in memory, too.
            checkpointer.add(one.message() instanceof GroupMessage.Page ? one.bytes() : 0);
            take(one);
            if (one.isCommand() && System.nanoTime() - workNanos > 0) {
                isLate = true;
                busy.noteLateBatch();
            }
        }
    }

    private boolean isRecordShort() {
        return Math.max(turnBytes, record.size()) < log.recordBytesMax() / TURN_PART;
    }

    /// Whether a command may run that has waited for the disk. These have as much time again as those that arrive.
    boolean hasRoom() {
        return isRecordShort() && System.nanoTime() - workNanos < WORK_NANOS;
    }

    /// The record will have so much more when the open batches end.
    void grew(long bytes) {
        turnBytes += bytes;
    }

    private void append() {
        if (isStopped) {
            return;
        }
        try {
            ByteBuffer bytes = ByteBuffer.wrap(record.toByteArray());
            record.reset();
            turnBytes = 0;
            writing.forEach(HostedRaftGroup::appended);
            checkpointer.add(bytes.remaining());
            bytesSinceSettling += bytes.remaining();
            watch.syncBegins(writing.size(), bytes.remaining());
            log.append(bytes);
            log.sync();
        } catch (IOException failed) {
            fail("the log cannot be written: " + failed.getMessage());
        }
    }

    /// Rows are settled and a new file for the log is made within a moment, or [DiskWatch] finds the disk full.
    private void awaitRoom() {
        isWaitingForRoom = true;
        isTurnOpen = true;
        var _ = supplies.loop().schedule(() -> guard(this::endTurn), ROOM_MILLIS, TimeUnit.MILLISECONDS);
    }

    /// Whether it handles no message until the disk has caught up.
    public boolean isWaitingForRoom() {
        return isWaitingForRoom;
    }

    /// Ends a turn while the replicas pause or have stopped. Other nodes serve the clients of this one.
    private void endTurnWithoutReplicas() {
        for (Addressed one = arrived.poll(true); one != null; one = arrived.poll(true)) {
            if (one.message() instanceof GroupMessage.ToCaller || one.message() instanceof GroupMessage.ToAuditor) {
                take(one);
            }
        }
        outgoing.sendAll(links);
        tickLater();
    }

    private void tickLater() {
        if (!(ticking.isEmpty() && active.isEmpty()) && !isTickDue) {
            isTickDue = true;
            var _ = supplies.loop().schedule(() -> run(this::tick), TICK_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void tick() {
        isTickDue = false;
        if (++ticks % REPLICA_TICKS == 0 && disk.takesPart()) {
            active.clear().stream().filter(HostedRaftGroup::needsTicks).forEach(HostedRaftGroup::tick);
        }
        List<Ticking> some = List.copyOf(ticking);
        ticking.clear();
        for (Ticking one : some) {
            one.tick();
            if (one.needsTicks()) {
                ticking.add(one);
            }
        }
    }

    /// Whether nobody has anything more to write into the log at the moment.
    boolean isRecordEmpty() {
        return record.size() == 0;
    }

    /// Whether replicas still work on these rows.
    boolean uses(StoredRows rows) {
        return !isClosed && !isStopped && rows.equals(stored);
    }

    boolean isDamaged() {
        return disk.repair() != null;
    }

    Room room() {
        return disk.room();
    }

    Now now() {
        return now;
    }

    boolean isReachable(NodeId node) {
        return links.isReachable(node) && disk.states.of(node).takesPart();
    }

    ShardContext context() {
        return supplies.context();
    }

    ShardClients clients() {
        return supplies.clients();
    }

    /// Reads from disk on another thread.
    ///
    /// @param then runs here afterwards, also if it failed: who looks again finds out
    void read(Runnable reading, Runnable then) {
        StoredRows rows = stored;
        readAside(() -> {
            try {
                reading.run();
            } finally {
                runLater(() -> {
                    if (uses(rows)) {
                        then.run();
                    }
                });
            }
        });
    }

    /// Reads on another thread. Damage that it comes across is noted.
    void readAside(Runnable reading) {
        StoredRows rows = stored;
        supplies.readers().execute(() -> {
            try {
                reading.run();
            } catch (UncheckedIOException failed) {
                String damage = RowFiles.damageIn(failed);
                runLater(() -> {
                    if (damage == null) {
                        fail(String.valueOf(failed.getMessage()));
                    } else if (uses(rows)) {
                        disk.found(damage);
                    }
                });
            }
        });
    }

    void write(HostedRaftGroup one, RaftRecord written) {
        RaftFormat.write(written, record.varint(one.number));
        one.places.note(written, log.last() + 1);
        writing.add(one);
    }

    void send(int partition, NodeId to, Message message) {
        if (to.equals(supplies.self())) {
            arrived.add(new Addressed(to, partition, message, 0));
        } else {
            outgoing.add(to, partition, message, links);
        }
    }

    /// Closes the files. What clients were told is on the disk; nothing else has to be.
    @Override
    public void close() throws IOException {
        isClosed = true;
        watch.flush();
        try {
            files.join().close();
        } catch (CompletionException failed) {
            throw new IOException("corrupt files were not replaced", failed);
        } finally {
            disk.endScrub();
        }
    }
}
