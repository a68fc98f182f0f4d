package io.murmur.replication;

import io.murmur.access.KnownCommands;
import io.murmur.actor.Outbox;
import io.murmur.capacity.Capacities;
import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.namespace.NamespaceKind;
import io.murmur.config.settings.NodeSettings;
import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.consensus.audit.ComparedSurvivors;
import io.murmur.consensus.audit.ComparisonSettings;
import io.murmur.consensus.audit.ShownKey;
import io.murmur.consensus.commit.Resolution;
import io.murmur.consensus.group.caller.CallerSettings;
import io.murmur.consensus.group.message.FlushStep;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.TransactionId;
import io.murmur.consensus.paxos.PaxosNode;
import io.murmur.consensus.paxos.PaxosSettings;
import io.murmur.consensus.raft.RaftSettings;
import io.murmur.engine.keys.KeyCommands;
import io.murmur.engine.keys.ListingCommands;
import io.murmur.leaderless.audit.AuditRefused;
import io.murmur.leaderless.operation.message.ShardFrame;
import io.murmur.machine.ByteRate;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.messaging.monitor.Monitors;
import io.murmur.messaging.pubsub.Broker;
import io.murmur.messaging.tracking.Tracking;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import io.murmur.script.Catalog;
import io.murmur.server.redis.admin.ScriptInfo;
import io.murmur.server.redis.statistics.KeyStatistics;
import io.murmur.server.redis.statistics.LookupCommands;
import io.murmur.shard.ClientCommands;
import io.murmur.shard.GroupPlan;
import io.murmur.shard.Shard;
import io.murmur.shard.context.NodeDisk;
import io.murmur.shard.context.ShardDirectory;
import io.murmur.shard.context.ShardLinks;
import io.murmur.shard.context.ShardLoop;
import io.murmur.shard.context.ShardSettings;
import io.murmur.shard.context.ShardView;
import io.murmur.shard.hosting.AdaptiveLogWriter;
import io.murmur.shard.hosting.Audits;
import io.murmur.shard.hosting.GroupProtocol;
import io.murmur.shard.hosting.ShardDependencies;
import io.murmur.shard.hosting.ShardStatistics;
import io.murmur.shard.paxos.PaxosProtocol;
import io.murmur.shard.paxos.PaxosStatistics;
import io.murmur.shard.raft.RaftNames;
import io.murmur.shard.raft.RaftProtocol;
import io.murmur.shard.raft.RaftStatistics;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.DurableFile;
import io.murmur.storage.failure.FileErrors;
import io.murmur.storage.log.LogSettings;
import io.murmur.storage.rocks.StorageCounters;
import io.murmur.storage.rows.RowFiles;
import io.murmur.storage.rows.RowScrub;
import io.murmur.transport.link.LinkThread;
import io.murmur.watch.ShardWatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/// Owns the [Shard], which runs this node's groups of `raft` and `paxos` namespaces. This class opens the shard,
/// supplies its threads, files and network access, and passes calls from other threads to the shard's thread. The
/// Redis server submits client commands through [#commands]. [ConsensusModel] makes most other calls. Thread-safe.
public final class ConsensusGroups implements AutoCloseable {

    private static final byte MARKER_FORMAT = 1;

    private static final int RESEND_MILLIS = 200;
    private static final int TIMEOUT_MILLIS = 1_000;
    private static final int APPEND_BYTES_MAX = 128 << 10;
    private static final int UNACKNOWLEDGED_MAX = 1_000;
    private static final int PAUSE_MILLIS = 10;
    private static final long SEGMENT_BYTES = 64L << 20;
    private static final int CHECKPOINT_MILLIS = 1_000;
    /// Changes that are in the log but not yet checkpointed may use the heap size divided by this number.
    private static final int DIRTY_HEAP_DIVISOR = 16;
    /// Log entries that followers still lack may use the heap size divided by this number, for all groups together.
    private static final int LAG_HEAP_DIVISOR = 32;
    private static final int READER_THREADS = 8;
    /// The space that a message reserves for everything other than the changes of a command.
    private static final long MESSAGE_OVERHEAD_BYTES = 4L << 20;
    private static final int IN_FLIGHT_MAX = 65_536;
    /// The limit for the total size of commands in flight. It is enough to keep all replicas busy. A higher limit
    /// would only make each large value wait longer.
    private static final long IN_FLIGHT_BYTES = 4L << 20;
    private static final long CLOSE_TIMEOUT_SECONDS = 10;
    /// The shard counts as stuck when it has made no progress for the time limit of a command plus this margin.
    private static final long STUCK_MARGIN_MILLIS = 10_000;

    /// The commands that may write although they do not have the `write` flag.
    private static final List<String> UNFLAGGED_WRITE_COMMANDS =
            List.of("EVAL", "EVALSHA", "FCALL", "XGROUP", "KV.ONCE", "KV.FENCE");

    private final BooleanSupplier isConfirmed;
    private final LinkThread thread;
    private final ScheduledExecutorService loop;
    private final ExecutorService checkpointer = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("murmur-checkpointer").daemon(true).factory());
    private final ExecutorService logSyncExecutor = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("murmur-log-sync").daemon(true).factory());
    private final ExecutorService logFileExecutor = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("murmur-log-files").daemon(true).factory());
    private final ExecutorService readers = Executors.newFixedThreadPool(
            READER_THREADS,
            Thread.ofPlatform().name("murmur-row-reader-", 0).daemon(true).factory());
    private final ClientCommands commands;
    private final ScriptInfo scriptInfo = new ScriptInfo();
    private final RaftStatistics raftStatistics = new RaftStatistics();
    private final PaxosStatistics paxosStatistics = new PaxosStatistics();
    private final Map<NodeId, String> nodeNames = new ConcurrentHashMap<>();
    /// The groups as the shard sees them. A new plan is stored here before the shard is opened or updated.
    private volatile GroupPlan plan;

    /// The groups as clients see them. A new plan is stored here only when the shard is open.
    private volatile GroupPlan clientPlan;
    private volatile @Nullable Shard shard;
    private volatile @Nullable RowScrub scrub;
    private volatile @Nullable ShardWatch watch;
    private volatile @Nullable Links busyLinks;

    /// @param isConfirmed whether another node has confirmed that this process is the only one of its node
    public ConsensusGroups(GroupPlan plan, LinkThread thread, BooleanSupplier isConfirmed) {
        this.plan = plan;
        this.clientPlan = plan;
        this.thread = thread;
        this.loop = thread.executor();
        this.commands = new ClientCommands(loop, new ClientCommands.Limits(IN_FLIGHT_MAX, IN_FLIGHT_BYTES));
        this.isConfirmed = isConfirmed;
    }

    /// The direct connections to other nodes, which share a thread with the shard.
    public interface Links extends ShardWatch.Bypass {

        /// Pauses the link to another node if the frame announces that this other node's shard is busy. May be called
        /// from any thread.
        void pauseIfSenderIsBusy(NodeId from, ShardFrame frame);
    }

    /// The other components of the node that the shard depends on.
    ///
    /// @param outbox an outbox that only the shard's thread uses
    /// @param rolledBack stops the node because its data directory is an outdated copy
    public record Dependencies(
            Outbox outbox,
            Links busyLinks,
            Broker broker,
            Tracking tracking,
            Consumer<Key> onKeyChanged,
            Monitors monitors,
            KeyStatistics keys,
            Capacities capacities,
            Supplier<Catalog.Versioned> functions,
            Predicate<NodeId> isReachable,
            Predicate<NodeId> mayReceiveLeaders,
            ToLongFunction<NodeId> roundTripNanos,
            BooleanSupplier hasDatabases,
            BooleanSupplier mayTurnTimeBack,
            CommonFeatures features,
            ByteRate copyRate,
            LongSupplier wallMillis,
            Consumer<String> fatal,
            Consumer<String> rolledBack) {}

    /// Switches to the groups of a new plan. The first plan that has groups opens the shard, which reads its files
    /// from disk. Must be called by one thread at a time.
    void applyPlan(GroupPlan nextPlan, NodeSettings settings, DataDirectory data, Dependencies dependencies)
            throws IOException {
        plan = nextPlan;
        Shard openShard = shard;
        if (openShard != null) {
            ShardSettings shardSettings = settingsOf(settings, data, dependencies.copyRate());
            boolean hasLostData = data.isRebuilding();
            loop.execute(() -> openShard.updatePartitionMap(nextPlan.hostedReplicas(), shardSettings, hasLostData));
        } else if (!nextPlan.hostedReplicas().isEmpty()
                || data.file(RowFiles.MARKER_FILE).read() != null) {
            // The files of earlier groups are opened even if no group is left. Opening them records a restore from a
            // backup now. Otherwise that restore would later suspend the replicas of a namespace that changes to
            // `raft`.
            open(settings, data, dependencies);
        }
        clientPlan = nextPlan;
        // Leaderless commands use this thread too, so it is watched even without groups.
        if (watch == null) {
            busyLinks = dependencies.busyLinks();
            watch = new ShardWatch(
                    loop,
                    this::isWaitingForDisk,
                    settings.commands().millis() + STUCK_MARGIN_MILLIS,
                    dependencies.busyLinks());
        }
    }

    private boolean isWaitingForDisk() {
        Shard openShard = shard;
        return openShard != null && openShard.isWaitingForDisk();
    }

    /// Returns those of the given partitions in which this node has caught up in all groups. For the remaining
    /// groups, it asks the leaders, so that a later call sees the progress.
    ///
    /// @param epochsByPartition the partitions to check, each with its epoch
    public Set<Integer> caughtUp(Map<Integer, Long> epochsByPartition) {
        Shard openShard = shard;
        Set<Integer> done = new TreeSet<>(epochsByPartition.keySet());
        List<GroupId> open = new ArrayList<>();
        epochsByPartition.forEach((partition, epoch) -> {
            for (GroupId group : plan.groupsWithHome(partition)) {
                if (openShard == null || !openShard.hasCaughtUp(group, epoch)) {
                    done.remove(partition);
                    open.add(group);
                }
            }
        });
        if (openShard != null && !open.isEmpty()) {
            loop.execute(() -> openShard.catchUp(open));
        }
        return done;
    }

    private void open(NodeSettings settings, DataDirectory data, Dependencies dependencies) throws IOException {
        Path partitionsPath = data.path().resolve(RowFiles.PARTITIONS);
        DurableFile markerFile = data.file(RowFiles.MARKER_FILE);
        // If the marker exists but the group files are gone, this node may have cast votes that it has forgotten.
        boolean isFirstStart = markerFile.read() == null;
        NodeDisk disk =
                new NodeDisk(data.consensusIncarnation(), !data.isRebuilding() && isFirstStart, data.isRebuilding());
        CommandTable table = KnownCommands.TABLE;
        ShardDirectory directory =
                new ShardDirectory(partitionsPath, settings.storage().tablesMax());
        raftStatistics.setLogDirectory(directory.log());
        StorageCounters storageCounters = data.counters();
        ShardDependencies shardDependencies = new ShardDependencies(
                data.identity().node(),
                plan.hostedReplicas(),
                view -> protocolsOf(view, table),
                disk,
                linksOf(dependencies),
                commands,
                new ConsensusContext(
                        () -> plan,
                        dependencies.broker(),
                        dependencies.tracking(),
                        dependencies.onKeyChanged(),
                        dependencies.monitors(),
                        table,
                        settings.commands(),
                        dependencies.functions(),
                        dependencies.hasDatabases(),
                        dependencies.mayTurnTimeBack(),
                        dependencies.features(),
                        scriptInfo,
                        new LookupCommands(table),
                        dependencies.keys(),
                        dependencies.capacities()),
                ShardLoop.of(loop, thread.driver().defersWrites()),
                checkpointer,
                readers,
                new AdaptiveLogWriter(logSyncExecutor, System::nanoTime),
                dependencies.wallMillis(),
                (groups, bytes, nanos) -> {
                    raftStatistics.recordSync(nanos);
                    storageCounters.recordCommit(groups, bytes, true, nanos);
                },
                dependencies.fatal(),
                dependencies.rolledBack());
        Shard openShard;
        try {
            openShard = new Shard(directory, settingsOf(settings, data, dependencies.copyRate()), shardDependencies);
        } catch (IOException failure) {
            if (FileErrors.isDiskFull(failure)) {
                throw new IOException(
                        failure.getMessage() + ". Free space on the disk of " + partitionsPath
                                + ", and start the node again",
                        failure);
            }
            throw new IOException(
                    failure.getMessage() + ". If a majority of the other nodes has intact data, move " + partitionsPath
                            + " away. This node then fetches its data from the other nodes",
                    failure);
        }
        if (isFirstStart) {
            markerFile.write(new byte[] {MARKER_FORMAT});
        }
        RowScrub rowScrub = new RowScrub(settings.scrub());
        loop.execute(() -> openShard.compareRegularly(new ComparisonSettings(
                settings.scrub().cycleMillis(), settings.scrub().bytesPerSecond())));
        // The predicate selects the commands that write. The shard rejects them while the disk is full.
        loop.execute(() -> openShard.watchDisk(
                rowScrub,
                data::freeSpace,
                command -> command.is(0, KeyCommands.FLUSH_KEY)
                        || command.is(0, ListingCommands.FLUSH_PAGE)
                        || command.is(0, FlushStep.COMMAND)
                        || isWrite(table.find(command.bytesAt(0)))));
        CompletableFuture.runAsync(openShard::catchUpAfterStart, loop).join();

        data.reclaimer().add(openShard::space);
        scrub = rowScrub;
        // Publish the shard only when it is fully set up. Client commands are let in last.
        shard = openShard;
        loop.execute(() -> commands.open(openShard::call));
    }

    /// Creates the protocols that the shard runs. Each protocol gets a predicate that selects its groups.
    private List<GroupProtocol> protocolsOf(ShardView view, CommandTable table) {
        RaftNames names = new RaftNames(
                group -> plan.namespaceOf(group).name(), node -> nodeNames.getOrDefault(node, node.toString()));
        Predicate<GroupId> isRaft = group -> switch (plan.namespaceOf(group).kind()) {
            case NamespaceKind.Raft _ -> true;
            case NamespaceKind.Leaderless _, NamespaceKind.Paxos _ -> false;
        };
        return List.of(
                new RaftProtocol(view, isRaft, raftStatistics, names),
                new PaxosProtocol(
                        view,
                        group -> plan.namespaceOf(group).isPaxos(),
                        new PaxosNode(table, PaxosSettings.DEFAULT),
                        paxosStatistics));
    }

    private static boolean isWrite(@Nullable CommandFacts facts) {
        return facts != null && (facts.flags().contains("write") || UNFLAGGED_WRITE_COMMANDS.contains(facts.name()));
    }

    /// Returns the number of bytes that one command or transaction may change.
    public static long changeBytesMax(NodeSettings settings) {
        return Math.min(settings.transfer().messageBytesMax() - MESSAGE_OVERHEAD_BYTES, SEGMENT_BYTES / 2);
    }

    private ShardSettings settingsOf(NodeSettings settings, DataDirectory data, ByteRate copyRate) {
        return new ShardSettings(
                new RaftSettings(
                        RESEND_MILLIS,
                        TIMEOUT_MILLIS,
                        APPEND_BYTES_MAX,
                        UNACKNOWLEDGED_MAX,
                        Runtime.getRuntime().maxMemory()
                                / LAG_HEAP_DIVISOR
                                // The groups share the budget equally.
                                / Math.max(1, plan.hostedReplicas().size()),
                        TimeUnit.MILLISECONDS.toNanos(settings.farLinkMillis()),
                        Safeguards.ALL),
                new CallerSettings(
                        PAUSE_MILLIS, TIMEOUT_MILLIS, settings.commands().millis(), Safeguards.ALL),
                new LogSettings(SEGMENT_BYTES, 1, 1, data::hasSpaceFor, logFileExecutor, Safeguards.ALL),
                settings.redis().valueBytesMax(),
                changeBytesMax(settings),
                settings.commands().millis(),
                CHECKPOINT_MILLIS,
                Runtime.getRuntime().maxMemory() / DIRTY_HEAP_DIVISOR,
                settings.resources().consensusCacheBytes(),
                settings.resources().consensusBufferBytes(),
                copyRate);
    }

    /// Creates the shard's connection to other nodes. The shard neither sends nor receives until another node has
    /// confirmed this process. Before that, the process may be a copy of a running node, or its data may have been
    /// rolled back.
    private ShardLinks linksOf(Dependencies dependencies) {
        return new ShardLinks() {
            @Override
            public void send(NodeId to, byte[] frame) {
                if (isConfirmed.getAsBoolean()) {
                    dependencies.outbox().send(to, new ShardFrame(Value.ofOwned(frame)));
                    dependencies.outbox().flush();
                }
            }

            @Override
            public boolean isReachable(NodeId node) {
                return isConfirmed.getAsBoolean() && dependencies.isReachable().test(node);
            }

            @Override
            public boolean mayReceiveLeaders(NodeId node) {
                return dependencies.mayReceiveLeaders().test(node);
            }

            @Override
            public long roundTripNanos(NodeId node) {
                return dependencies.roundTripNanos().applyAsLong(node);
            }
        };
    }

    /// Notifies the shard that an operator has declared the data of all nodes lost, except for the given nodes.
    public void recover(Set<NodeId> survivors) {
        loop.execute(() -> {
            Shard openShard = shard;
            if (openShard != null) {
                openShard.recover(survivors);
            }
        });
    }

    /// Notifies the shard that the recovery with the given surviving nodes has refilled this node.
    void recovered(Set<NodeId> survivors) {
        loop.execute(() -> {
            Shard openShard = shard;
            if (openShard != null) {
                openShard.recovered(survivors);
            }
        });
    }

    /// See [Shard#recoverSoleReplicas].
    void recoverSoleReplicas() {
        loop.execute(() -> {
            Shard openShard = shard;
            if (openShard != null) {
                openShard.recoverSoleReplicas();
            }
        });
    }

    /// Runs a query that the shard allows from any thread.
    ///
    /// @param fallback the result while the shard is not open
    public <T> T queryShard(Function<Shard, T> query, T fallback) {
        Shard openShard = shard;
        return openShard == null ? fallback : query.apply(openShard);
    }

    /// See [Shard#startObstacle].
    @Nullable
    String startObstacle() {
        Shard openShard = shard;
        return openShard == null ? null : openShard.startObstacle();
    }

    /// Returns the statistics of the shard, or null while the shard is not open.
    @Nullable
    public ShardStatistics statistics() {
        Shard openShard = shard;
        return openShard == null ? null : openShard.statistics();
    }

    /// Returns the scrub of the shard's rows, or null while the shard is not open.
    @Nullable
    public RowScrub scrub() {
        return scrub;
    }

    /// Returns the Raft statistics for metrics. They are empty while the shard is not open.
    RaftStatistics raftStatistics() {
        return raftStatistics;
    }

    /// Returns the Paxos statistics for metrics. They are empty while the shard is not open.
    public PaxosStatistics paxosStatistics() {
        return paxosStatistics;
    }

    /// Sets the name under which a node appears in logs and metrics.
    public void name(NodeId node, String name) {
        nodeNames.put(node, name);
    }

    /// Returns all node names that have been set since this process started.
    public Map<NodeId, String> names() {
        return Map.copyOf(nodeNames);
    }

    /// See [Shard#resolve].
    public CompletionStage<Map<TransactionId, Resolution>> resolve(NodeId coordinator) {
        Shard openShard = shard;
        if (openShard == null) {
            return CompletableFuture.completedFuture(Map.of());
        }
        CompletableFuture<Map<TransactionId, Resolution>> done = new CompletableFuture<>();
        loop.execute(() -> openShard.resolve(coordinator, done::complete));
        // Continue on another thread, so that the shard's thread does not write the HTTP response.
        return done.thenApplyAsync(Map::copyOf, Thread::startVirtualThread);
    }

    /// See [Audits#compare].
    CompletionStage<List<ComparedReplicas>> compare(List<GroupId> partitions, boolean checksRows, long ticket) {
        return runAudit((audits, done) -> audits.compare(partitions, checksRows, ticket, done));
    }

    /// Compares the rows of all groups of a namespace. The result is empty if it has no groups.
    public CompletionStage<List<ComparedReplicas>> compareNamespace(String name, long ticket) {
        GroupPlan current = clientPlan;
        List<GroupId> groups = current.replicas().keySet().stream()
                .filter(group -> current.namespaceOf(group).name().equals(name))
                .toList();
        return groups.isEmpty() ? CompletableFuture.completedFuture(List.of()) : compare(groups, true, ticket);
    }

    /// See [Audits#compareSurvivors].
    CompletionStage<List<ComparedSurvivors>> compareSurvivors(
            List<GroupId> groups, Set<NodeId> survivors, long ticket) {
        return runAudit((audits, done) -> audits.compareSurvivors(groups, survivors, ticket, done));
    }

    /// See [Audits#discard].
    CompletionStage<List<Boolean>> discard(SortedMap<GroupId, SortedMap<NodeId, Long>> generations) {
        return runAudit((audits, done) -> audits.discard(generations, done));
    }

    /// See [Audits#explain].
    public CompletionStage<ShownKey> explain(GroupId group, Key key, boolean isLocal) {
        return this.<ShownKey>runAudit((audits, done) -> audits.explain(group, key, isLocal, done))
                .thenApply(List::getFirst);
    }

    /// See [Shard#hasApplied].
    public CompletableFuture<Boolean> hasApplied(GroupId group, long index) {
        return CompletableFuture.supplyAsync(() -> queryShard(open -> open.hasApplied(group, index), true), loop);
    }

    private <R> CompletionStage<List<R>> runAudit(BiConsumer<Audits, CompletableFuture<List<R>>> action) {
        CompletableFuture<List<R>> done = new CompletableFuture<>();
        loop.execute(() -> {
            Shard openShard = shard;
            if (openShard != null) {
                openShard.audit(audits -> action.accept(audits, done));
            }
        });
        return done.exceptionallyCompose(
                refused -> CompletableFuture.failedFuture(new AuditRefused(String.valueOf(refused.getMessage()))));
    }

    /// Passes a frame from another node's shard to this node's shard.
    public void receive(NodeId from, ShardFrame frame) {
        Links links = busyLinks;
        if (links != null) {
            links.pauseIfSenderIsBusy(from, frame);
        }
        loop.execute(() -> {
            Shard openShard = shard;
            if (openShard != null && isConfirmed.getAsBoolean()) {
                openShard.receive(from, frame.content().bytes());
            }
        });
    }

    /// See [ShardWatch#stuckReason].
    @Nullable
    String stuck() {
        ShardWatch currentWatch = watch;
        return currentWatch == null ? null : currentWatch.stuckReason();
    }

    /// Returns the shard's thread.
    public LinkThread thread() {
        return thread;
    }

    /// Returns the groups as clients see them.
    public GroupPlan plan() {
        return clientPlan;
    }

    public ScriptInfo scriptInfo() {
        return scriptInfo;
    }

    public ClientCommands commands() {
        return commands;
    }

    /// Waits for the file operations in progress, and closes the files.
    @Override
    public void close() throws IOException {
        ShardWatch currentWatch = watch;
        if (currentWatch != null) {
            currentWatch.close();
        }
        Shard openShard = shard;
        if (openShard != null) {
            try {
                loop.submit(() -> {
                            openShard.close();
                            return true;
                        })
                        .get(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException failed) {
                throw new IOException("the files of raft and paxos namespaces could not be closed: " + failed, failed);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        checkpointer.close();
        logSyncExecutor.close();
        logFileExecutor.close();
        readers.close();
    }
}
