package io.murmur.shard;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.bytes.BytesReader;
import io.murmur.capacity.Room;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.consensus.audit.ShownKey;
import io.murmur.consensus.group.caller.CallerSettings;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.local.ReadMode;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage.Watched;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.state.Checkpoint;
import io.murmur.consensus.raft.RaftSettings;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.leaderless.repair.scrub.ScrubSettings;
import io.murmur.machine.ByteRate;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.shard.context.LogWriter;
import io.murmur.shard.context.NodeDisk;
import io.murmur.shard.context.ShardClients;
import io.murmur.shard.context.ShardContext;
import io.murmur.shard.context.ShardDirectory;
import io.murmur.shard.context.ShardLinks;
import io.murmur.shard.context.ShardLoop;
import io.murmur.shard.context.ShardSettings;
import io.murmur.shard.context.ShardView;
import io.murmur.shard.hosting.AdaptiveLogWriter;
import io.murmur.shard.hosting.GroupProtocol;
import io.murmur.shard.hosting.ShardDependencies;
import io.murmur.shard.hosting.ShardStatistics;
import io.murmur.shard.raft.RaftNames;
import io.murmur.shard.raft.RaftProtocol;
import io.murmur.shard.raft.RaftStatistics;
import io.murmur.storage.FreeSpace;
import io.murmur.storage.log.LogSettings;
import io.murmur.storage.rocks.StorageCounters;
import io.murmur.storage.rows.RocksRows;
import io.murmur.storage.rows.RowScrub;
import io.murmur.storage.rows.StoredRows;
import io.murmur.testing.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Three nodes in one process, each with a shard on its own disk. Frames go from thread to thread.
public final class ThreeShards implements AutoCloseable {

    public static final int PARTITIONS = 4;
    private static final int TIMEOUT_MILLIS = 20_000;
    private static final long SEGMENT_BYTES = 1 << 20;

    /// Group 0 is the namespace `jobs`, the others are `spread`. The nodes are `n1` to `n3`.
    private static final RaftNames NAMES =
            new RaftNames(group -> group.number() == 0 ? "jobs" : "spread", node -> "n" + node.bits());

    /// Whether all nodes check rows and take part in regular comparisons.
    public volatile boolean mayCheckRows;

    /// One node.
    private static final class Node implements ShardLinks, ShardClients {
        private final ThreeShards all;
        private final NodeId id;
        private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
        private final ExecutorService background = Executors.newSingleThreadExecutor();
        private final ExecutorService syncs = Executors.newSingleThreadExecutor();
        private final Map<Long, CompletableFuture<Reply>> waiting = new ConcurrentHashMap<>();
        private final RowScrub scrub = new RowScrub(new ScrubSettings(50, 1L << 30, 1 << 16));
        private final RaftStatistics figures = new RaftStatistics();
        private final StorageCounters commits = new StorageCounters();
        private volatile FreeSpace room = FreeSpace.ENOUGH;
        private volatile boolean hasRoomForSegments = true;
        private volatile @Nullable Shard shard;

        private Node(ThreeShards all, NodeId id) {
            this.all = all;
            this.id = id;
        }

        @Override
        public void send(NodeId to, byte[] frame) {
            Node other = all.nodes.get((int) to.bits() - 1);
            other.loop.execute(() -> {
                Shard there = other.shard;
                if (there != null && !all.isCut(id, to)) {
                    there.receive(id, frame);
                }
            });
        }

        @Override
        public boolean isReachable(NodeId node) {
            return all.nodes.get((int) node.bits() - 1).shard != null && !all.isCut(id, node);
        }

        @Override
        public void onReply(long id, Reply reply, Served served) {
            all.lastServed.put(this.id, served);
            answered(id, reply);
        }

        private void answered(long id, Reply reply) {
            CompletableFuture<Reply> asked = waiting.remove(id);
            if (asked != null) {
                asked.complete(reply);
            }
        }

        @Override
        public void onNoReply(long id, boolean mayHaveRun) {
            answered(id, Reply.error(mayHaveRun ? "unknown" : "not executed"));
        }
    }

    private final Path folder;
    private final List<Node> nodes = new ArrayList<>();
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong skippedNanos = new AtomicLong();
    private volatile long skippedWallMillis;
    private volatile long stoppedNanos = Long.MAX_VALUE;
    /// The checkpoint interval for later starts.
    public int checkpointMillis = 50;
    /// The incarnation for later starts. A changed value means that data was lost.
    long incarnation = 1;
    /// Whether later starts treat a blank disk as new, and not as lost.
    public boolean isWhole = true;

    /// False simulates a cluster with a node of an earlier release.
    public volatile boolean leadersCheckDiskRoom = true;
    /// The safeguards for later starts.
    Safeguards safeguards = Safeguards.ALL;

    /// Creates the protocols of a shard from its Raft protocol, for later starts.
    BiFunction<ShardView, GroupProtocol, List<GroupProtocol>> protocols = (_, raft) -> List.of(raft);

    /// The size of the write buffer for later starts.
    public long bufferBytes = 1 << 19;
    /// Whether the syncs of later starts block the shard's thread. Otherwise they run on another thread.
    boolean syncsInline;

    /// Runs on the thread of a shard before it waits for a sync on the other thread.
    volatile Consumer<NodeId> beforeAwaitingSync = _ -> {};

    /// Runs when a leader applies the change of a key.
    volatile Consumer<Key> onChange = _ -> {};

    /// Runs as a part of each sync.
    volatile Consumer<NodeId> whileSyncing = _ -> {};

    /// Runs on the thread of the replica that executes a command, as a part of that command.
    public volatile Consumer<Request> whileExecuting = _ -> {};
    /// The times of the last reply that each node got.
    final Map<NodeId, Served> lastServed = new ConcurrentHashMap<>();

    public final List<String> failures = Collections.synchronizedList(new ArrayList<>());

    /// Completed with the first of the failures.
    final CompletableFuture<String> failed = new CompletableFuture<>();
    private final TreeMap<GroupId, Replicas> partitions = new TreeMap<>();
    private volatile List<NodeId> cut = List.of();

    public ThreeShards(Path folder) {
        this(folder, 3);
    }

    /// @param replicas the number of replicas of each group
    ThreeShards(Path folder, int replicas) {
        this.folder = folder;
        for (int i = 1; i <= 3; i++) {
            nodes.add(new Node(this, new NodeId(i)));
        }
        for (int i = 0; i < PARTITIONS; i++) {
            List<NodeId> rotated =
                    new ArrayList<>(nodes.stream().map(one -> one.id).toList());
            Collections.rotate(rotated, i);
            partitions.put(new GroupId(i), Replicas.first(rotated.subList(0, replicas)));
        }
        for (int i = 0; i < 3; i++) {
            start(i);
        }
    }

    public void start(int place) {
        Node node = nodes.get(place);
        var supplies = new ShardDependencies(
                node.id,
                new TreeMap<>(partitions),
                view -> protocols.apply(
                        view, new RaftProtocol(view, group -> group.number() < PARTITIONS, node.figures, NAMES)),
                new NodeDisk(incarnation, isWhole),
                node,
                node,
                new Plain(),
                loopOf(node),
                node.background,
                node.background,
                logWriterOf(node),
                () -> System.currentTimeMillis() + skippedWallMillis,
                (groups, bytes, nanos) -> {
                    node.figures.recordSync(nanos);
                    node.commits.recordCommit(groups, bytes, true, nanos);
                },
                message -> {
                    failures.add(message);
                    failed.complete(message);
                },
                failures::add);
        node.figures.setLogDirectory(new ShardDirectory(folderOf(place)).log());
        on(node, () -> node.shard = new Shard(new ShardDirectory(folderOf(place)), settingsOf(node), supplies));
    }

    private LogWriter logWriterOf(Node node) {
        // By this clock, every write takes a second.
        AtomicLong clock = new AtomicLong();
        LogWriter real = syncsInline
                ? LogWriter.INLINE
                : new AdaptiveLogWriter(node.syncs, () -> clock.addAndGet(TimeUnit.SECONDS.toNanos(1)));
        return new LogWriter() {
            @Override
            public boolean start(Runnable write, Runnable onEnded) {
                return real.start(
                        () -> {
                            whileSyncing.accept(node.id);
                            write.run();
                        },
                        onEnded);
            }

            @Override
            public void await() {
                beforeAwaitingSync.accept(node.id);
                real.await();
            }
        };
    }

    private ShardLoop loopOf(Node node) {
        ShardLoop real = ShardLoop.of(node.loop, false);
        return new ShardLoop() {
            @Override
            public void execute(Runnable task) {
                real.execute(task);
            }

            @Override
            public void schedule(Runnable task, long millis) {
                real.schedule(task, millis);
            }

            @Override
            public long nanos() {
                return Math.min(real.nanos(), stoppedNanos) + skippedNanos.get();
            }
        };
    }

    /// Stops the monotonic clocks of all nodes, so that no timeout ends. Only [#skip] advances them afterwards.
    void stopClocks() {
        stoppedNanos = System.nanoTime();
    }

    /// Sets the wall clocks of all nodes ahead.
    void setWallClocksAhead(long millis) {
        skippedWallMillis = millis;
    }

    /// Advances the monotonic clocks of all nodes.
    public void skip(long nanos) {
        skippedNanos.addAndGet(nanos);
    }

    private ShardSettings settingsOf(Node node) {
        return new ShardSettings(
                new RaftSettings(100, 200, 1 << 18, 1_000, 1 << 20, safeguards),
                new CallerSettings(10, 500, Safeguards.ALL),
                new LogSettings(SEGMENT_BYTES, 1, 1, _ -> node.hasRoomForSegments, Runnable::run, Safeguards.ALL),
                1 << 20,
                1 << 19,
                WorkLimits.DEFAULT.millis(),
                checkpointMillis,
                1 << 16,
                1 << 20,
                bufferBytes,
                new ByteRate.Fixed(1 << 24));
    }

    /// Gives a group other replicas, at the running nodes and for the next starts.
    void follow(int partition, Replicas next) {
        partitions.put(new GroupId(partition), next);
        for (Node node : nodes) {
            Shard shard = node.shard;
            if (shard != null) {
                on(node, () -> shard.updatePartitionMap(new TreeMap<>(partitions), settingsOf(node), false));
            }
        }
    }

    /// Makes a running node scrub its rows and react to [#setRoom].
    public RowScrub watchDisk(int place) {
        Node node = nodes.get(place);
        on(
                node,
                () -> Objects.requireNonNull(node.shard)
                        .watchDisk(node.scrub, () -> node.room, command -> !command.is(0, "GET")));
        return node.scrub;
    }

    /// Keeps the checkpoints and background reads of a node from running until `released` completes.
    public void holdBackground(int place, CompletableFuture<Boolean> released) {
        nodes.get(place).background.execute(released::join);
    }

    /// Cuts the network between these two nodes.
    void cut(int place, int other) {
        cut = List.of(nodeAt(place), nodeAt(other));
    }

    private boolean isCut(NodeId one, NodeId other) {
        return !one.equals(other) && cut.containsAll(List.of(one, other));
    }

    public void setRoom(int place, FreeSpace room) {
        nodes.get(place).room = room;
    }

    public void setRoomForSegments(int place, boolean hasRoom) {
        nodes.get(place).hasRoomForSegments = hasRoom;
    }

    /// Runs an action on the thread of a node's shard.
    public void on(int place, Consumer<Shard> action) {
        Node node = nodes.get(place);
        on(node, () -> action.accept(Objects.requireNonNull(node.shard)));
    }

    /// Waits until a condition holds for the shard of a node. The condition runs on the shard's thread.
    public void await(int place, Predicate<Shard> condition) {
        Node node = nodes.get(place);
        Callable<Boolean> check = () -> condition.test(Objects.requireNonNull(node.shard));
        Await.await(
                "a condition of the shard of node " + place,
                Duration.ofMillis(TIMEOUT_MILLIS),
                () -> node.loop.submit(check).get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS));
    }

    /// Compares the rows of a group, with a timeout that is too short to finish.
    public ComparedReplicas compareBriefly(int place, int partition, long ticket) {
        CompletableFuture<List<ComparedReplicas>> found = new CompletableFuture<>();
        Node node = nodes.get(place);
        on(
                node,
                () -> Objects.requireNonNull(node.shard)
                        .audit(audits -> audits.compare(List.of(new GroupId(partition)), true, ticket, 0, found)));
        return found.join().getFirst();
    }

    public Path folderOf(int place) {
        return folder.resolve("node" + place);
    }

    /// Returns the checkpoint of a group from the rows of a stopped node.
    Checkpoint stored(int place, int partition) throws IOException {
        try (StoredRows rows = new RocksRows(folderOf(place).resolve("rows"), 1 << 20, 1 << 19)) {
            return checkpointIn(rows, partition);
        }
    }

    private static Checkpoint checkpointIn(StoredRows rows, int partition) {
        return Checkpoint.readFrom(new BytesReader(Objects.requireNonNull(rows.state(new GroupId(partition)))));
    }

    /// Changes a row in RocksDB without the replica's knowledge, as a bug would.
    ///
    /// @param changed the new row, or null to delete the row
    public void spoil(int place, int partition, Key key, @Nullable Row changed) throws IOException {
        kill(place);
        // The row may still be only in the log. In that case, run the node until a checkpoint, longer each time.
        for (long millis = 4L * checkpointMillis; !changeRow(place, partition, key, changed); millis *= 2) {
            assertTrue(millis < TIMEOUT_MILLIS, "the node has not written the row");
            start(place);
            // An idle group applies nothing.
            ask(place, partition, 1, "GET", "k").join();
            long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
            await(place, _ -> System.nanoTime() - endNanos >= 0);
            kill(place);
        }
        start(place);
    }

    /// Returns false if there is no such row.
    private boolean changeRow(int place, int partition, Key key, @Nullable Row changed) throws IOException {
        try (StoredRows rows = new RocksRows(folderOf(place).resolve("rows"), 1 << 20, 1 << 19)) {
            Row row = rows.find(new GroupId(partition), key);
            if (row == null) {
                return false;
            }
            TreeMap<Key, @Nullable Row> changes = new TreeMap<>();
            changes.put(key, changed == null ? null : new Row(changed.item(), row.index()));
            Checkpoint state = checkpointIn(rows, partition);
            rows.write(
                    List.of(new StoredRows.Changes(new GroupId(partition), changes, state::writeTo)),
                    rows.lastSyncedRecord());
            rows.flush();
            return true;
        }
    }

    /// Compares the replicas of some groups, asking one node.
    public List<ComparedReplicas> compare(int place, boolean reads, Integer... partitions) {
        CompletableFuture<List<ComparedReplicas>> found = new CompletableFuture<>();
        Node node = nodes.get(place);
        on(
                node,
                () -> Objects.requireNonNull(node.shard)
                        .audit(audits -> audits.compare(
                                Stream.of(partitions).map(GroupId::new).toList(), reads, 0, found)));
        return found.join();
    }

    public ShownKey explain(int place, int partition, Key key) {
        CompletableFuture<List<ShownKey>> found = new CompletableFuture<>();
        Node node = nodes.get(place);
        on(
                node,
                () -> Objects.requireNonNull(node.shard)
                        .audit(audits -> audits.explain(new GroupId(partition), key, false, found)));
        return found.join().getFirst();
    }

    public ShardStatistics statistics(int place) {
        return Objects.requireNonNull(nodes.get(place).shard).statistics();
    }

    RaftStatistics figures(int place) {
        return nodes.get(place).figures;
    }

    StorageCounters commits(int place) {
        return nodes.get(place).commits;
    }

    /// Returns the number of segments in the log of a node.
    public long segments(int place) throws IOException {
        try (Stream<Path> files = Files.list(folderOf(place).resolve("log"))) {
            return files.filter(file -> file.toString().endsWith(".log")).count();
        }
    }

    /// Deletes the files of a stopped node.
    public void loseDisk(int place) throws IOException {
        try (Stream<Path> files = Files.walk(folderOf(place))) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    public NodeId nodeAt(int place) {
        return nodes.get(place).id;
    }

    /// Kills all nodes, and restarts them with another checkpoint interval.
    public void restartAll(int millis) {
        checkpointMillis = millis;
        for (int i = 0; i < nodes.size(); i++) {
            kill(i);
        }
        for (int i = 0; i < nodes.size(); i++) {
            start(i);
        }
    }

    private interface Action {
        void run() throws IOException;
    }

    private static void on(Node node, Action action) {
        CompletableFuture.runAsync(
                        () -> {
                            try {
                                action.run();
                            } catch (IOException failed) {
                                throw new UncheckedIOException(failed);
                            }
                        },
                        node.loop)
                .join();
    }

    /// Ends a node as if its process was killed: nothing more is written.
    public void kill(int place) {
        Node node = nodes.get(place);
        on(node, () -> {
            Shard shard = node.shard;
            node.shard = null;
            if (shard != null) {
                shard.close();
            }
        });
        node.waiting.values().forEach(asked -> asked.complete(Reply.error("unknown")));
        node.waiting.clear();
    }

    /// Declares to all nodes that no other node has data.
    void recover() {
        TreeSet<NodeId> all = new TreeSet<>();
        nodes.forEach(node -> all.add(node.id));
        nodes.forEach(node -> on(node, () -> Objects.requireNonNull(node.shard).recover(all)));
    }

    /// Sends a command through a node.
    public CompletableFuture<Reply> ask(int place, int partition, long connection, String... command) {
        return ask(place, partition, connection, false, List.of(), Request.of(command));
    }

    public CompletableFuture<Reply> ask(
            int place,
            int partition,
            long connection,
            boolean isTransaction,
            List<Watched> watched,
            Request... commands) {
        Node node = nodes.get(place);
        long id = numbers.incrementAndGet();
        CompletableFuture<Reply> answer = new CompletableFuture<>();
        node.waiting.put(id, answer);
        var call = new GroupRequest(id, connection, 0, GroupOperation.of(isTransaction, watched, List.of(commands)));
        node.loop.execute(() -> {
            Shard shard = node.shard;
            if (shard == null) {
                node.answered(id, Reply.error("unknown"));
            } else {
                shard.call(new GroupId(partition), List.of(call), ReadMode.LINEARIZABLE, TIMEOUT_MILLIS);
            }
        });
        return answer;
    }

    @Override
    public void close() {
        for (int i = 0; i < nodes.size(); i++) {
            kill(i);
        }
        for (Node node : nodes) {
            node.background.close();
            node.syncs.close();
            node.loop.shutdownNow();
        }
    }

    /// A context without scripts or subscribers.
    private final class Plain implements ShardContext {
        @Override
        public Engine.Extension extension() {
            return (_, _) -> {};
        }

        @Override
        public boolean leadersCheckDiskRoom() {
            return leadersCheckDiskRoom;
        }

        @Override
        public CommandEnvironment environmentOf(GroupId group) {
            return environmentOf(group, () -> Room.FREE);
        }

        @Override
        public CommandEnvironment environmentOf(GroupId group, Supplier<Room> diskRoom) {
            return new CommandEnvironment() {
                @Override
                public Room diskRoom() {
                    return diskRoom.get();
                }

                @Override
                public boolean countsLookups(Request command) {
                    whileExecuting.accept(command);
                    return false;
                }

                @Override
                public void onKeyChanged(Key key, long writer) {
                    onChange.accept(key);
                }

                @Override
                public boolean mayCheckRows() {
                    return mayCheckRows;
                }

                @Override
                public boolean reportsQueueTime() {
                    return true;
                }

                @Override
                public boolean hasReadIndex() {
                    return true;
                }
            };
        }

        @Override
        public List<NodeId> nodes() {
            return List.of();
        }

        @Override
        public void deliver(Notice notice) {}
    }
}
