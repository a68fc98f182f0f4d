package io.murmur.node;

import io.murmur.access.Users;
import io.murmur.actor.Outbox;
import io.murmur.cluster.features.CommonFeatures;
import io.murmur.cluster.namespace.NamespaceKind;
import io.murmur.consensus.audit.ComparedReplicas;
import io.murmur.consensus.audit.ShownKey;
import io.murmur.consensus.commit.Resolution;
import io.murmur.consensus.group.CallerSettings;
import io.murmur.consensus.group.FlushStep;
import io.murmur.consensus.group.GroupId;
import io.murmur.consensus.group.TransactionId;
import io.murmur.consensus.paxos.PaxosNode;
import io.murmur.consensus.paxos.PaxosSettings;
import io.murmur.consensus.raft.RaftSettings;
import io.murmur.engine.keys.KeyCommands;
import io.murmur.engine.keys.ListingCommands;
import io.murmur.leaderless.audit.AuditRefused;
import io.murmur.leaderless.operation.message.ShardFrame;
import io.murmur.link.LinkThread;
import io.murmur.log.LogSettings;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguards;
import io.murmur.machine.Value;
import io.murmur.node.settings.NodeSettings;
import io.murmur.node.watch.ShardWatch;
import io.murmur.pubsub.Broker;
import io.murmur.resp.CommandFacts;
import io.murmur.resp.CommandTable;
import io.murmur.server.redis.statistics.KeyStatistics;
import io.murmur.server.redis.statistics.LookupCommands;
import io.murmur.shard.Audits;
import io.murmur.shard.ClientCommands;
import io.murmur.shard.GroupPlan;
import io.murmur.shard.GroupProtocol;
import io.murmur.shard.NodeDisk;
import io.murmur.shard.Shard;
import io.murmur.shard.ShardDirectory;
import io.murmur.shard.ShardLinks;
import io.murmur.shard.ShardLoop;
import io.murmur.shard.ShardSettings;
import io.murmur.shard.ShardStatistics;
import io.murmur.shard.ShardSupplies;
import io.murmur.shard.ShardView;
import io.murmur.shard.paxos.PaxosProtocol;
import io.murmur.shard.paxos.PaxosStatistics;
import io.murmur.shard.raft.RaftNames;
import io.murmur.shard.raft.RaftProtocol;
import io.murmur.shard.raft.RaftStatistics;
import io.murmur.storage.DataDirectory;
import io.murmur.storage.DurableFile;
import io.murmur.storage.failure.FileTrouble;
import io.murmur.storage.rocks.StorageCounters;
import io.murmur.storage.rows.RowFiles;
import io.murmur.storage.rows.RowScrub;
import io.murmur.tracking.Tracking;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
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
import org.jspecify.annotations.Nullable;

/// The groups of `raft` and `paxos` namespaces at this node: their thread, their files and their way to the other
/// nodes. Thread-safe.
final class RaftGroups implements AutoCloseable {

    private static final byte FORMAT = 1;

    private static final int RESEND_MILLIS = 200;
    private static final int PATIENCE_MILLIS = 1_000;
    private static final int APPEND_BYTES_MAX = 128 << 10;
    private static final int UNANSWERED_MAX = 1_000;
    private static final int PAUSE_MILLIS = 10;
    private static final long SEGMENT_BYTES = 64L << 20;
    private static final int CHECKPOINT_MILLIS = 1_000;
    /// This part of the heap may hold changes that are only in the log.
    private static final int DIRTY_PART = 16;
    /// This part of the heap may hold what followers lack, in the logs of all groups together.
    private static final int LAG_PART = 32;
    private static final int READERS = 8;
    private static final long EXTRA_CACHE_BYTES = 32L << 20;
    private static final long ROW_BUFFER_BYTES = 32L << 20;
    /// Room in a message for what stands beside the changes of a command.
    private static final long BESIDE_CHANGE_BYTES = 4L << 20;
    private static final int IN_FLIGHT_MAX = 65_536;
    /// Enough to keep all replicas busy. With more each large value only waits longer.
    private static final long IN_FLIGHT_BYTES = 4L << 20;
    private static final long CLOSE_SECONDS = 10;
    /// The shard is stuck when it has stood still for so much longer than a command may run.
    private static final long STUCK_MARGIN_MILLIS = 10_000;

    /// Commands that write without being flagged so.
    private static final List<String> MAY_WRITE = List.of("EVAL", "EVALSHA", "XGROUP", "KV.ONCE", "KV.FENCE");

    private final BooleanSupplier isConfirmed;
    private final LinkThread thread;
    private final ScheduledExecutorService loop;
    private final ExecutorService background = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("murmur-checkpointer").daemon(true).factory());
    private final ExecutorService files = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("murmur-log-files").daemon(true).factory());
    private final ExecutorService readers = Executors.newFixedThreadPool(
            READERS,
            Thread.ofPlatform().name("murmur-row-reader-", 0).daemon(true).factory());
    private final ClientCommands commands;
    private final RaftStatistics figures = new RaftStatistics();
    private final PaxosStatistics paxosFigures = new PaxosStatistics();
    private final Map<NodeId, String> nodeNames = new ConcurrentHashMap<>();
    /// The groups as the shard knows them, and as clients do. Those of clients follow when the shard is open.
    private volatile GroupPlan plan;

    private volatile GroupPlan served;
    private volatile @Nullable Shard shard;
    private volatile @Nullable RowScrub scrub;
    private volatile @Nullable ShardWatch watch;
    private volatile @Nullable BusyLinks busyLinks;

    /// @param isConfirmed whether another node has confirmed that this process is the only one of its node
    RaftGroups(GroupPlan plan, LinkThread thread, BooleanSupplier isConfirmed) {
        this.plan = plan;
        this.served = plan;
        this.thread = thread;
        this.loop = thread.executor();
        this.commands = new ClientCommands(loop, new ClientCommands.Limits(IN_FLIGHT_MAX, IN_FLIGHT_BYTES));
        this.isConfirmed = isConfirmed;
    }

    /// How this node sees the others.
    ///
    /// @param outbox for the thread of the shard only
    /// @param rolledBack stops the node because its data directory is an old copy
    record Surroundings(
            Outbox outbox,
            BusyLinks busyLinks,
            Broker broker,
            Tracking tracking,
            KeyStatistics keys,
            Predicate<NodeId> isHeard,
            BooleanSupplier hasDatabases,
            BooleanSupplier mayTurnTimeBack,
            CommonFeatures features,
            LongSupplier wallMillis,
            Consumer<String> fatal,
            Consumer<String> rolledBack) {}

    /// Takes part in the groups of a plan from now on. With the first one that has any, it reads what is on the
    /// disk. Called by one thread at a time.
    void follow(GroupPlan next, NodeSettings settings, DataDirectory data, Surroundings around) throws IOException {
        plan = next;
        Shard opened = shard;
        if (opened != null) {
            ShardSettings changed = settingsOf(settings, data);
            boolean hasLostData = data.isRebuilding();
            loop.execute(() -> opened.follow(next.replicas(), changed, hasLostData));
        } else if (!next.isEmpty() || data.file(RowFiles.MARK).read() != null) {
            // Files of earlier groups are opened even if none is left. A restored backup is noted in them now, or
            // it would suspend the replicas of a namespace that gets a leader later.
            open(settings, data, around);
        }
        served = next;
    }

    /// Of some partitions of the map, each with its epoch, those in which this node has caught up with all logs. It
    /// asks the leaders of the others.
    Set<Integer> caughtUp(Map<Integer, Long> homes) {
        Shard opened = shard;
        Set<Integer> done = new TreeSet<>(homes.keySet());
        List<GroupId> open = new ArrayList<>();
        homes.forEach((home, epoch) -> {
            for (GroupId group : plan.at(home)) {
                if (opened == null || !opened.hasCaughtUp(group, epoch)) {
                    done.remove(home);
                    open.add(group);
                }
            }
        });
        if (opened != null && !open.isEmpty()) {
            loop.execute(() -> opened.catchUp(open));
        }
        return done;
    }

    private void open(NodeSettings settings, DataDirectory data, Surroundings around) throws IOException {
        Path folder = data.folder().resolve(RowFiles.PARTITIONS);
        DurableFile mark = data.file(RowFiles.MARK);
        // Groups that were here and are gone had votes that nobody remembers.
        boolean isFirstStart = mark.read() == null;
        NodeDisk disk =
                new NodeDisk(data.identity().incarnation(), !data.isRebuilding() && isFirstStart, data.isRebuilding());
        CommandTable table = Users.readCommands();
        ShardDirectory directory = new ShardDirectory(folder);
        figures.logIsIn(directory.log());
        StorageCounters commits = data.counters();
        ShardSupplies supplies = new ShardSupplies(
                data.identity().node(),
                plan.replicas(),
                view -> protocolsOf(view, table),
                disk,
                linksOf(around),
                commands,
                new RaftContext(
                        () -> plan,
                        around.broker(),
                        around.tracking(),
                        table,
                        settings.commands(),
                        around.hasDatabases(),
                        around.mayTurnTimeBack(),
                        around.features(),
                        new LookupCommands(table),
                        around.keys()),
                ShardLoop.of(loop),
                background,
                readers,
                around.wallMillis(),
                (groups, bytes, nanos) -> {
                    figures.synced(nanos);
                    commits.committed(groups, bytes, true, nanos);
                },
                around.fatal(),
                around.rolledBack());
        Shard opened;
        try {
            opened = new Shard(directory, settingsOf(settings, data), supplies);
        } catch (IOException damaged) {
            if (FileTrouble.isLackOfRoom(damaged)) {
                throw new IOException(
                        damaged.getMessage() + ". Free space on the disk of " + folder + ", and start the node again",
                        damaged);
            }
            throw new IOException(
                    damaged.getMessage() + ". If a majority of the other nodes is whole, move " + folder
                            + " away: this node fetches from them what it held",
                    damaged);
        }
        if (isFirstStart) {
            mark.write(new byte[] {FORMAT});
        }
        RowScrub reading = new RowScrub(settings.scrub());
        loop.execute(() -> opened.watchDisk(
                reading,
                data::room,
                command -> command.is(0, KeyCommands.FLUSH_KEY)
                        || command.is(0, ListingCommands.FLUSH_PAGE)
                        || command.is(0, FlushStep.COMMAND)
                        || isWrite(table.find(command.at(0)))));
        CompletableFuture.runAsync(opened::catchUpAfterStart, loop).join();
        busyLinks = around.busyLinks();
        watch = new ShardWatch(
                loop, opened::isWaitingForRoom, settings.commands().millis() + STUCK_MARGIN_MILLIS, around.busyLinks());
        data.reclaimer().add(opened::reclaim, opened::hasManyDeletions);
        scrub = reading;
        shard = opened;
        loop.execute(() -> commands.open(opened::call));
    }

    /// The protocols that the shard runs. Each says which groups are its own.
    private List<GroupProtocol> protocolsOf(ShardView view, CommandTable table) {
        RaftNames names = new RaftNames(
                group -> plan.namespaceOf(group).name(), node -> nodeNames.getOrDefault(node, node.toString()));
        Predicate<GroupId> isRaft = group -> switch (plan.namespaceOf(group).kind()) {
            case NamespaceKind.Raft _ -> true;
            case NamespaceKind.Leaderless _, NamespaceKind.Paxos _ -> false;
        };
        return List.of(
                new RaftProtocol(view, isRaft, figures, names),
                new PaxosProtocol(
                        view,
                        group -> plan.namespaceOf(group).isPaxos(),
                        new PaxosNode(table, PaxosSettings.DEFAULT),
                        paxosFigures));
    }

    private static boolean isWrite(@Nullable CommandFacts facts) {
        return facts != null && (facts.flags().contains("write") || MAY_WRITE.contains(facts.name()));
    }

    private ShardSettings settingsOf(NodeSettings settings, DataDirectory data) {
        return new ShardSettings(
                new RaftSettings(
                        RESEND_MILLIS,
                        PATIENCE_MILLIS,
                        APPEND_BYTES_MAX,
                        UNANSWERED_MAX,
                        Runtime.getRuntime().maxMemory()
                                / LAG_PART
                                / Math.max(1, plan.replicas().size()),
                        Safeguards.ALL),
                new CallerSettings(
                        PAUSE_MILLIS, PATIENCE_MILLIS, settings.commands().millis(), Safeguards.ALL),
                new LogSettings(SEGMENT_BYTES, 1, 1, data::hasRoomFor, files, Safeguards.ALL),
                settings.redis().valueBytesMax(),
                Math.min(settings.transfer().messageBytesMax() - BESIDE_CHANGE_BYTES, SEGMENT_BYTES / 2),
                settings.commands().millis(),
                CHECKPOINT_MILLIS,
                Runtime.getRuntime().maxMemory() / DIRTY_PART,
                cacheBytesOf(settings.storage().cacheBytes()),
                ROW_BUFFER_BYTES,
                settings.exchange().bytesPerSecond());
    }

    /// As much as the leaderless cache has if that is small. Large ones are sized for machines without room for
    /// that.
    private static long cacheBytesOf(long configured) {
        return Math.min(configured, configured / 2 + EXTRA_CACHE_BYTES);
    }

    /// Before another node has confirmed this process, it may be the copy of a running one, or have an older state
    /// than it had: it neither hears nor says anything.
    private ShardLinks linksOf(Surroundings around) {
        return new ShardLinks() {
            @Override
            public void send(NodeId to, byte[] frame) {
                if (isConfirmed.getAsBoolean()) {
                    around.outbox().send(to, new ShardFrame(Value.ofOwned(frame)));
                    around.outbox().flush();
                }
            }

            @Override
            public boolean isReachable(NodeId node) {
                return isConfirmed.getAsBoolean() && around.isHeard().test(node);
            }
        };
    }

    /// An operator has declared all data lost but that of these nodes.
    void recover(Set<NodeId> left) {
        loop.execute(() -> {
            Shard opened = shard;
            if (opened != null) {
                opened.recover(left);
            }
        });
    }

    /// That recovery has filled this node.
    void recovered(Set<NodeId> left) {
        loop.execute(() -> {
            Shard opened = shard;
            if (opened != null) {
                opened.recovered(left);
            }
        });
    }

    /// See [Shard#recoverSoleReplicas].
    void recoverSoleReplicas() {
        loop.execute(() -> {
            Shard opened = shard;
            if (opened != null) {
                opened.recoverSoleReplicas();
            }
        });
    }

    /// Asks the shard something that it answers on any thread.
    ///
    /// @param closed the answer until the groups are open
    <T> T ofShard(Function<Shard, T> question, T closed) {
        Shard opened = shard;
        return opened == null ? closed : question.apply(opened);
    }

    /// See [Shard#startObstacle].
    @Nullable
    String startObstacle() {
        Shard opened = shard;
        return opened == null ? null : opened.startObstacle();
    }

    /// Null until the groups are open.
    @Nullable
    ShardStatistics statistics() {
        Shard opened = shard;
        return opened == null ? null : opened.statistics();
    }

    /// Null until the groups are open.
    @Nullable
    RowScrub scrub() {
        return scrub;
    }

    /// For metrics; empty until the groups are open.
    RaftStatistics figures() {
        return figures;
    }

    /// The same for Paxos.
    PaxosStatistics paxosFigures() {
        return paxosFigures;
    }

    /// Sets the name of a node in logs and metrics.
    void name(NodeId node, String name) {
        nodeNames.put(node, name);
    }

    /// Every name that was set since the start.
    Map<NodeId, String> names() {
        return Map.copyOf(nodeNames);
    }

    /// See [Shard#resolve].
    CompletionStage<Map<TransactionId, Resolution>> resolve(NodeId coordinator) {
        Shard opened = shard;
        if (opened == null) {
            return CompletableFuture.completedFuture(Map.of());
        }
        CompletableFuture<Map<TransactionId, Resolution>> done = new CompletableFuture<>();
        loop.execute(() -> opened.resolve(coordinator, done::complete));
        // The response is not written on the thread of the shard.
        return done.thenApplyAsync(Map::copyOf, Thread::startVirtualThread);
    }

    /// See [Audits#compare].
    CompletionStage<List<ComparedReplicas>> compare(List<GroupId> partitions, boolean reads, long ticket) {
        return look((audits, done) -> audits.compare(partitions, reads, ticket, done));
    }

    /// See [Audits#explain].
    CompletionStage<ShownKey> explain(GroupId group, Key key, boolean isLocal) {
        return this.<ShownKey>look((audits, done) -> audits.explain(group, key, isLocal, done))
                .thenApply(List::getFirst);
    }

    private <R> CompletionStage<List<R>> look(BiConsumer<Audits, CompletableFuture<List<R>>> order) {
        CompletableFuture<List<R>> done = new CompletableFuture<>();
        loop.execute(() -> {
            Shard opened = shard;
            if (opened != null) {
                opened.audit(audits -> order.accept(audits, done));
            }
        });
        return done.exceptionallyCompose(
                refused -> CompletableFuture.failedFuture(new AuditRefused(String.valueOf(refused.getMessage()))));
    }

    /// Takes what the shard of another node has sent.
    void receive(NodeId from, ShardFrame frame) {
        BusyLinks links = busyLinks;
        if (links != null) {
            links.note(from, frame);
        }
        loop.execute(() -> {
            Shard opened = shard;
            if (opened != null && isConfirmed.getAsBoolean()) {
                opened.receive(from, frame.content().bytes());
            }
        });
    }

    /// See [ShardWatch#stuck].
    @Nullable
    String stuck() {
        ShardWatch watching = watch;
        return watching == null ? null : watching.stuck();
    }

    /// The thread of the shard.
    LinkThread thread() {
        return thread;
    }

    /// The groups for clients.
    GroupPlan plan() {
        return served;
    }

    ClientCommands commands() {
        return commands;
    }

    /// Closes the files, when what is under way there is done.
    @Override
    public void close() throws IOException {
        ShardWatch watching = watch;
        if (watching != null) {
            watching.close();
        }
        Shard opened = shard;
        if (opened != null) {
            try {
                loop.submit(() -> {
                            opened.close();
                            return true;
                        })
                        .get(CLOSE_SECONDS, TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException failed) {
                throw new IOException("the partitions of raft and paxos namespaces were not closed: " + failed, failed);
            } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
            }
        }
        background.close();
        files.close();
        readers.close();
    }
}
