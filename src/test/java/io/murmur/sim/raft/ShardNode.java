package io.murmur.sim.raft;

import io.murmur.access.KnownCommands;
import io.murmur.bytes.BytesReader;
import io.murmur.capacity.NamespaceCapacity;
import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.ring.Moves;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.consensus.audit.ComparisonSettings;
import io.murmur.consensus.commit.CommitMeter;
import io.murmur.consensus.group.caller.CallerSettings;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.state.Checkpoint;
import io.murmur.consensus.paxos.PaxosMeter;
import io.murmur.consensus.paxos.PaxosNode;
import io.murmur.consensus.paxos.PaxosSettings;
import io.murmur.consensus.raft.RaftSettings;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.FeedSettings;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.WorkLimits;
import io.murmur.engine.lock.LockCommands;
import io.murmur.machine.ByteRate;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import io.murmur.resp.CommandTable;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import io.murmur.script.ScriptCommands;
import io.murmur.shard.Shard;
import io.murmur.shard.context.NodeDisk;
import io.murmur.shard.context.ShardClients;
import io.murmur.shard.context.ShardContext;
import io.murmur.shard.context.ShardLinks;
import io.murmur.shard.context.ShardSettings;
import io.murmur.shard.hosting.ShardDependencies;
import io.murmur.shard.paxos.PaxosProtocol;
import io.murmur.shard.paxos.PaxosStatistics;
import io.murmur.shard.raft.RaftFigures;
import io.murmur.shard.raft.RaftNames;
import io.murmur.shard.raft.RaftProtocol;
import io.murmur.shard.raft.RaftStatistics;
import io.murmur.sim.World;
import io.murmur.sim.epochs.SimSteward;
import io.murmur.storage.log.LogSettings;
import io.murmur.storage.log.TornDisk;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A simulated node that runs the real [Shard], with its log and its checkpointer.
final class ShardNode implements ShardLinks, ShardClients, ShardContext, SimSteward.Shell {

    /// The size of a log segment. It is small, so that segments are released and reused many times in a run.
    private static final long SEGMENT_BYTES = 32 << 10;

    private static final int CHECKPOINT_MILLIS = 200;
    private static final long BACKGROUND_NANOS_MAX = 20 * World.MILLI;

    /// The slowest pace per byte. Records are tiny, so it is far slower than that of a real node.
    private static final int PACE_NANOS_MAX = 80_000;

    private static final CommandTable COMMANDS = KnownCommands.TABLE;
    /// Paxos settings with short pages and early purges, so that a run has many of both.
    private static final PaxosSettings PAXOS = new PaxosSettings(40, 300, 4);

    private static final ComparisonSettings COMPARISONS = new ComparisonSettings(4_800, 1L << 30);

    private final ShardSimulation simulation;
    private final World world;
    private final SplittableRandom random;
    private final int place;
    private final NodeId self;
    private final RaftStatistics figures = new RaftStatistics();
    private final PaxosStatistics rounds = new PaxosStatistics();
    private final @Nullable SimSteward steward;
    private SimShardDisk disk;
    private @Nullable SimShardDisk backup;
    private long incarnation = 1;
    private boolean hasLostData;
    private long starts;

    /// With rare checkpoints, a node often has the entries that the sender of a snapshot has discarded.
    private boolean hasRareCheckpoints;

    private @Nullable SimProcess process;
    private @Nullable Shard shard;

    ShardNode(ShardSimulation simulation, int place) {
        this.simulation = simulation;
        this.world = simulation.world;
        this.random = world.stream();
        this.place = place;
        this.self = simulation.members.get(place);
        this.disk = blankDisk();
        this.steward = simulation.epochs == null ? null : simulation.epochs.add(this);
    }

    private SimShardDisk blankDisk() {
        return new SimShardDisk(new TornDisk(), new SimRows(random.split()));
    }

    /// Identifies its process; 0 if there is none.
    long process() {
        return process == null ? 0 : starts;
    }

    boolean hasLeft() {
        return steward != null && !steward.isMember();
    }

    /// Starts a process, unless there is one or the node has left the cluster.
    void start() {
        if (process != null || hasLeft()) {
            return;
        } else if (steward != null) {
            steward.start();
        }
        starts++;
        if (simulation.wrongRows != null) {
            simulation.wrongRows.beforeStart(this);
        }
        if (simulation.cache != null) {
            simulation.cache.onStart(place);
        }
        hasRareCheckpoints = simulation.hasPatches() && place % 3 == 1 && !simulation.isQuiet();
        simulation.verdicts.add(PatchWorkload.INTERRUPTED, hasStoredPartOfSnapshot() ? 1 : 0);
        if (simulation.hasLaggingCompactions) {
            disk.rows().setPace(random.nextInt(PACE_NANOS_MAX));
        }
        disk.rows().scalePages(simulation.membersPerWrite);
        disk.rows().onPageRead(() -> simulation.interruptTransfer(this));
        SimProcess threads = new SimProcess(world, random, failed -> stopped(failed.toString()));
        process = threads;
        simulation.network.started(place, starts);
        threads.execute(() -> open(threads));
    }

    private void open(SimProcess threads) {
        // The nodes' estimates of the majority's time differ by this offset.
        long clockOffMillis = random.nextLong(-200, 200);
        var names = new RaftNames(_ -> "all", NodeId::toString);
        var supplies = new ShardDependencies(
                self,
                simulation.groupsOf(steward == null ? null : steward.formed()),
                view -> List.of(
                        new RaftProtocol(view, group -> !simulation.isPaxos(group), figures, names),
                        new PaxosProtocol(view, simulation::isPaxos, new PaxosNode(COMMANDS, PAXOS), rounds)),
                new NodeDisk(incarnation, incarnation == 1, lacksData()),
                this,
                this,
                this,
                threads,
                threads.thread(BACKGROUND_NANOS_MAX),
                threads.thread(World.MILLI),
                new SimLogWriter(simulation, threads, random.split()),
                () -> world.wallMillis() + clockOffMillis,
                (groups, _, _) -> simulation.verdicts.add(ShardSimulation.SHARED_SYNCS, groups > 1 ? 1 : 0),
                this::stopped,
                this::stopped);
        try {
            Shard opened = new Shard(disk, settings(threads), supplies);
            opened.catchUpAfterStart();
            if (simulation.checksRows) {
                opened.compareRegularly(COMPARISONS);
            }
            shard = opened;
        } catch (IOException refused) {
            stopped(refused.toString());
        }
    }

    private ShardSettings settings(SimProcess threads) {
        Safeguards safeguards = simulation.safeguards;
        return new ShardSettings(
                new RaftSettings(60, 150, 200, 64, 400, safeguards),
                new CallerSettings(10, 400, safeguards),
                new LogSettings(segmentBytes(), 1, 1, _ -> true, threads.thread(BACKGROUND_NANOS_MAX), safeguards),
                1 << 20,
                segmentBytes() / 2,
                5_000,
                hasRareCheckpoints ? 10 * CHECKPOINT_MILLIS : CHECKPOINT_MILLIS,
                hasRareCheckpoints ? 1 << 18 : 8 << 10,
                // The small cache has three chunks, so that it is often full.
                hasRareCheckpoints ? 1 << 19 : random.nextBoolean() ? 3 << 10 : 16 << 10,
                1 << 20,
                new ByteRate.Fixed(1 << 20));
    }

    private long segmentBytes() {
        return SEGMENT_BYTES * simulation.membersPerWrite;
    }

    /// Returns whether the node lacks data. Like a real node, it does so until all its replicas vote again.
    boolean lacksData() {
        hasLostData &=
                shard == null || !shard.startupCatchUp().isRebuilt() || (steward != null && !steward.knowsEpoch());
        return hasLostData;
    }

    /// Handles the shard stopping the node. Only a power cut is allowed to cause that.
    private void stopped(String message) {
        if (message.contains(TornDisk.PowerCut.class.getSimpleName())) {
            simulation.verdicts.add(ShardSimulation.CUT_WRITES, 1);
            crash(true);
            simulation.restartLater(this);
        } else {
            simulation.violations.add("node " + place + " has stopped: " + message);
            crash(false);
        }
    }

    /// Makes the power fail in the middle of one of the next writes or syncs of the log.
    void cutPowerSoon() {
        disk.log().cutAfter(random.nextInt(6));
    }

    /// Cancels [#cutPowerSoon].
    void keepPower() {
        disk.log().heal();
    }

    /// Ends the process, if there is one.
    ///
    /// @param isPowerCut whether the kernel loses what was not synced
    void crash(boolean isPowerCut) {
        if (process == null) {
            return;
        }
        count();
        process.end();
        process = null;
        shard = null;
        simulation.network.ended(place);
        disk.rows().crash();
        keepPower();
        if (isPowerCut) {
            disk.log().cut(new Random(random.nextLong()));
        }
    }

    /// Adds the counters of the current process to the verdicts.
    void count() {
        RaftFigures all = figures.view().namespaces().get("all");
        if (process != null && shard != null && all != null) {
            simulation.verdicts.add(ShardSimulation.SNAPSHOTS, all.counts().snapshots());
            simulation.verdicts.add(ShardSimulation.ELECTIONS, all.counts().elections());
            simulation.verdicts.add(
                    CommitWorkload.RECOVERED,
                    shard.commitCounts().countOf(CommitMeter.Event.RECOVERED)
                            + shard.commitCounts().countOf(CommitMeter.Event.RELAYED));
            simulation.verdicts.add(CommitWorkload.RETRIED, shard.commitCounts().countOf(CommitMeter.Event.RETRIED));
        }
    }

    /// Adds the Paxos counters of all of this node's processes to the verdicts.
    void countRounds() {
        for (PaxosMeter.Event event : PaxosMeter.Event.values()) {
            simulation.verdicts.add(event.name(), rounds.countOf(event));
        }
    }

    /// Ends the process if its checkpoints are too rare for comparing the stored rows at the end of the run.
    void endRareCheckpoints() {
        if (hasRareCheckpoints) {
            crash(false);
        }
    }

    /// Copies what is durable on the disk.
    void takeBackup() {
        backup = disk.copy();
        if (steward != null) {
            steward.takeBackup();
        }
    }

    /// Replaces the disk of the stopped node by a blank one, or by its backup.
    void loseDisk() {
        SimShardDisk kept = random.nextInt(4) > 0 ? backup : null;
        disk = kept != null ? kept : blankDisk();
        incarnation++;
        hasLostData = true;
        if (simulation.functions != null) {
            simulation.functions.onDiskLost(place);
        }
        simulation.verdicts.add(kept != null ? ShardSimulation.RESTORED_DISKS : ShardSimulation.BLANK_DISKS, 1);
        if (steward != null) {
            steward.loseFiles(kept != null);
        }
    }

    void pause(long nanos) {
        if (process != null) {
            process.pause(nanos);
        }
    }

    /// Returns whether the checkpoint of a Raft group has rows from an unfinished snapshot transfer.
    boolean hasStoredPartOfSnapshot() {
        return simulation.groups.stream()
                .filter(group -> !simulation.isPaxos(group))
                .map(disk.rows()::state)
                .anyMatch(state -> state != null
                        && Checkpoint.readFrom(new BytesReader(state)).pageTerm() > 0);
    }

    RaftStatistics statistics() {
        return figures;
    }

    SimRows storedRows() {
        return disk.rows();
    }

    /// Returns the rows of a group as of the last checkpoint.
    NavigableMap<Key, Row> rowsOf(GroupId group) {
        return disk.rows().rowsOf(group);
    }

    /// Runs an action on the thread of the shard, unless the process ends before.
    void onShard(Consumer<Shard> action) {
        if (process != null) {
            process.execute(() -> action.accept(Objects.requireNonNull(shard)));
        }
    }

    @Override
    public void send(NodeId to, byte[] frame) {
        world.trace(frame);
        int other = simulation.members.indexOf(to);
        simulation.network.send(
                place, other, true, () -> simulation.nodes.get(other).onShard(there -> there.receive(self, frame)));
    }

    @Override
    public long roundTripNanos(NodeId node) {
        return simulation.network.roundTripNanos(place, simulation.members.indexOf(node));
    }

    @Override
    public boolean isReachable(NodeId node) {
        return simulation.network.isReachable(place, simulation.members.indexOf(node));
    }

    @Override
    public void onReply(long id, Reply reply, Served served) {
        simulation.workloadOf(id).answered(id, reply);
    }

    @Override
    public void onReplies(List<GroupRequest> requests, List<Reply> replies, Served served) {
        if (requests.getFirst().operation() instanceof GroupOperation.Command(var command) && command.is(0, "INCR")) {
            simulation.verdicts.add(ReadRunWorkload.COMBINED, 1);
        }
        ShardClients.super.onReplies(requests, replies, served);
    }

    @Override
    public void onNoReply(long id, boolean mayHaveRun) {
        simulation.workloadOf(id).gaveUp(id, mayHaveRun);
    }

    @Override
    public Engine.Extension extension() {
        // Tokens are made independent of the time, so that they expose every bug in the counter. Eviction
        // recognizes a lock by the length of a real token.
        LockCommands locks = new LockCommands(
                COMMANDS, simulation.cache != null ? Safeguards.ALL : Safeguards.without(Safeguard.TOKEN_FOLLOWS_TIME));
        return (commands, engine) -> {
            locks.addTo(commands, engine);
            FunctionWorkload functions = simulation.functions;
            if (simulation.hasTransactions() || functions != null) {
                ScriptCommands scripts = new ScriptCommands(COMMANDS, WorkLimits.DEFAULT);
                scripts.addTo(commands, engine);
                if (functions != null) {
                    scripts.functions(() -> functions.knownAt(place), simulation.safeguards)
                            .addTo(commands, engine);
                }
            }
        };
    }

    @Override
    public CommandEnvironment environmentOf(GroupId group) {
        return new CommandEnvironment() {
            @Override
            public boolean ownsKey(Key key) {
                return !simulation.hasTransactions() || CommitCalls.mayBeIn(key, group, simulation.groups);
            }

            @Override
            public boolean countsLookups(Request command) {
                simulation.executedCommands++;
                return false;
            }

            @Override
            public @Nullable FeedSettings feed() {
                if (simulation.feedReaders != null) {
                    return FeedReaderWorkload.SETTINGS;
                }
                return simulation.feeds == null || suspendedFeed() != null ? null : FeedWorkload.SETTINGS;
            }

            @Override
            public @Nullable FeedSettings suspendedFeed() {
                return simulation.feeds != null && simulation.feeds.isSuspendedAt(ShardNode.this)
                        ? FeedWorkload.SETTINGS
                        : null;
            }

            @Override
            public boolean mayBufferElements() {
                return true;
            }

            @Override
            public boolean mayCorrectCounts() {
                return true;
            }

            @Override
            public boolean hasSizeLimits() {
                return simulation.cache != null;
            }

            @Override
            public int partition() {
                return group.number();
            }

            @Override
            public NamespaceCapacity capacity() {
                return simulation.cache == null
                        ? NamespaceCapacity.UNLIMITED
                        : simulation.cache.capacityOf(place, group);
            }

            @Override
            public boolean mayPatchRows() {
                return simulation.hasPatches();
            }

            @Override
            public boolean mayCheckRows() {
                return simulation.checksRows;
            }

            @Override
            public boolean hasReadIndex() {
                return true;
            }

            @Override
            public void recordPatch(boolean isApplied) {
                simulation.verdicts.add(isApplied ? PatchWorkload.APPLIED : PatchWorkload.SKIPPED, 1);
            }

            @Override
            public boolean mayShareTransactions() {
                return simulation.hasTransactions();
            }
        };
    }

    @Override
    public List<NodeId> nodes() {
        return simulation.members;
    }

    @Override
    public void deliver(Notice notice) {
        simulation.workloadOf(RaftQueue.requestOf(notice)).heard(place + "." + starts, notice);
    }

    @Override
    public boolean isRunning() {
        return process != null && shard != null && !process.isPaused();
    }

    @Override
    public void follow(FormedCluster formed) {
        update(formed);
    }

    /// Adopts the current order of each group's voters.
    void followPlacement() {
        if (process != null) {
            update(steward == null ? null : steward.formed());
        }
    }

    private void update(@Nullable FormedCluster formed) {
        onShard(there -> there.updatePartitionMap(
                simulation.groupsOf(formed), settings(Objects.requireNonNull(process)), lacksData()));
    }

    /// A partition has caught up when all its groups have.
    @Override
    public Steps.NodeProgress facts() {
        FormedCluster formed = Objects.requireNonNull(steward).formed();
        PartitionMap map = formed.partitionMap();
        Map<Integer, Long> epochs = new TreeMap<>();
        for (int home = 0; home < map.partitions().count(); home++) {
            epochs.put(home, map.replicaSets().get(home).epoch());
        }
        Map<Integer, Long> caughtUp = new TreeMap<>(epochs);
        for (GroupId group : simulation.groups) {
            int home = group.home(map.partitions());
            PartitionMap.ReplicaSet set = map.replicaSets().get(home);
            if (self.equals(set.nodeToCatchUp()) && (shard == null || !shard.hasCaughtUp(group, set.epoch()))) {
                caughtUp.remove(home);
                onShard(there -> there.catchUp(List.of(group)));
            }
        }
        return new Steps.NodeProgress(new Moves.Done(caughtUp, epochs), formed.epoch(), Steps.KeySearchResult.UNKNOWN);
    }

    @Override
    public void depart() {
        crash(false);
    }
}
