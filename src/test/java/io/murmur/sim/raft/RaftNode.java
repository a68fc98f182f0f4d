package io.murmur.sim.raft;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.plan.Steps;
import io.murmur.cluster.ring.Moves;
import io.murmur.cluster.ring.PartitionMap;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.GroupReplica;
import io.murmur.consensus.group.MemoryRows;
import io.murmur.consensus.group.caller.CallerSettings;
import io.murmur.consensus.group.caller.CallerStep;
import io.murmur.consensus.group.caller.GroupCaller;
import io.murmur.consensus.group.caller.GroupRequest;
import io.murmur.consensus.group.caller.Served;
import io.murmur.consensus.group.leader.GroupSettings;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupStep;
import io.murmur.consensus.group.rows.KeyedRow;
import io.murmur.consensus.group.rows.Row;
import io.murmur.consensus.group.rows.WantedRows;
import io.murmur.consensus.group.state.Caller;
import io.murmur.consensus.group.state.Checkpoint;
import io.murmur.consensus.raft.RaftMessage;
import io.murmur.consensus.raft.RaftRecord;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.consensus.raft.RaftSettings;
import io.murmur.consensus.raft.Witness;
import io.murmur.engine.Engine;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.Notice;
import io.murmur.engine.keyspace.OpenTrees;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.resp.Reply;
import io.murmur.sim.World;
import io.murmur.sim.epochs.SimEpochs;
import io.murmur.sim.epochs.SimSteward;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// A simulated node. It has a caller for its clients, and a replica of the partition while the partition map assigns
/// one to it.
final class RaftNode implements GroupStep, CallerStep, SimSteward.Shell {

    static final Engine ENGINE = new Engine(1 << 20);
    private static final long TICK_NANOS = 10 * World.MILLI;
    /// One in this many row lookups finds the row only on disk.
    private static final int ON_DISK_EVERY = 20;
    static final long SETTLE_NANOS_MAX = 20 * World.MILLI;
    private static final int EXPIRE_EVERY = 20;
    private static final int TICKS_PER_SECOND = 100;

    private final OpenTrees openTrees = new OpenTrees();
    private final RaftSimulation simulation;
    private final World world;
    private final SplittableRandom random;
    private final int place;
    private final List<NodeId> members;
    private final RaftDisk disk;
    private final @Nullable SimSteward steward;
    private Replicas replicas;
    private long start;

    /// The number of times that this node has started or dropped a replica, including at each process start.
    private long hostings;

    /// If not 0, the next start finds a wrong row that an entry up to this index patches.
    private long wrongRowIndex;

    private boolean hasLostData;
    private boolean isAlive;
    private boolean isSyncing;
    private boolean isBatchOpen;
    private boolean isCheckpointing;
    private long pausedUntil;
    private long clockOffMillis;
    private @Nullable MemoryRows rows;
    private @Nullable GroupReplica replica;
    private @Nullable GroupCaller caller;

    RaftNode(RaftSimulation simulation, int place, List<NodeId> members) {
        this.simulation = simulation;
        this.world = simulation.world();
        this.random = world.stream();
        this.place = place;
        this.members = members;
        this.disk = new RaftDisk(world.stream());
        this.replicas = Replicas.first(members);
        SimEpochs epochs = simulation.epochs();
        this.steward = epochs == null ? null : epochs.add(this);
    }

    boolean isAlive() {
        return isAlive;
    }

    long start() {
        return start;
    }

    void start(long clock) {
        if (steward != null && !steward.isMember()) {
            return;
        } else if (steward != null) {
            replicas = replicasIn(steward.formed());
            steward.start();
        }
        start++;
        isAlive = true;
        clockOffMillis = clock;
        host();
        caller = new GroupCaller(
                new Caller(members.get(place), start),
                replicas.voters(),
                new CallerSettings(10, 400, simulation.safeguards()));
        simulation.network().started(place, start);
        long process = start;
        world.after(random.nextLong(TICK_NANOS), () -> tick(process));
    }

    private static Replicas replicasIn(FormedCluster formed) {
        return Replicas.of(
                formed.partitionMap().replicaSets().getFirst(),
                formed.leaderOrder(List.of()).apply(formed.partitionMap().replicasOf(0)));
    }

    /// Starts the replica that is on the disk, or a blank replica, or none, as a shard does.
    private void host() {
        hostings++;
        isSyncing = false;
        isBatchOpen = false;
        isCheckpointing = false;
        if (!replicas.includes(members.get(place))) {
            disk.reset(null);
            replica = null;
            return;
        } else if (!disk.hasReplica()) {
            disk.reset(Checkpoint.empty(!hasLostData && replicas.voters().contains(members.get(place))));
        }
        RaftSettings settings = new RaftSettings(60, 150, 200, 64, 400, simulation.safeguards());
        RaftReplica raft = new RaftReplica(
                members.get(place), replicas, disk.replay(simulation.safeguards()), settings, random.split());
        if (disk.settled().pageTerm() > 0) {
            simulation.count(PatchWorkload.INTERRUPTED);
        }
        KeyedRow wrong = wrongRowIndex == 0 ? null : WrongRow.find(raft, disk.rows(), wrongRowIndex);
        wrongRowIndex = 0;
        if (wrong != null) {
            simulation.count(PatchWorkload.WRONG_ROWS);
            disk.overwrite(wrong);
        }
        MemoryRows table = new MemoryRows(disk.rows(), _ -> random.nextInt(ON_DISK_EVERY) == 0);
        rows = table;
        replica = new GroupReplica(
                raft,
                ENGINE,
                table,
                disk.settled(),
                new GroupSettings(1 << 24, environment(), simulation.safeguards()),
                random.split());
    }

    private CommandEnvironment environment() {
        return new CommandEnvironment() {
            @Override
            public boolean mayPatchRows() {
                return simulation.hasPatches();
            }

            @Override
            public void recordPatch(boolean isApplied) {
                simulation.count(isApplied ? PatchWorkload.APPLIED : PatchWorkload.SKIPPED);
            }
        };
    }

    /// Makes a row on the disk of this stopped node wrong, if its log has a committed patch for one.
    void makeRowWrong() {
        wrongRowIndex = Math.min(replica().log().commitIndex(), replica().log().syncedIndex());
    }

    @Override
    public boolean isRunning() {
        return isAlive && world.nanos() >= pausedUntil;
    }

    @Override
    public void follow(FormedCluster formed) {
        whenAwake(() -> {
            Replicas next = replicasIn(formed);
            if (next.equals(replicas)) {
                return;
            }
            replicas = next;
            Objects.requireNonNull(caller).updateVoters(next.voters(), this);
            if (replica != null && next.includes(members.get(place))) {
                replica.updateReplicas(next, this);
                return;
            } else if (replica != null) {
                replica.leave(this);
            }
            host();
        });
    }

    /// Returns the progress of this node's moves. In this simulation, only the log has to catch up.
    @Override
    public Steps.NodeProgress facts() {
        FormedCluster formed = Objects.requireNonNull(steward).formed();
        PartitionMap.ReplicaSet set = formed.partitionMap().replicaSets().getFirst();
        boolean lacks =
                members.get(place).equals(set.nodeToCatchUp()) && !replica().hasCaughtUp(this);
        whenAwake(() -> {});
        Map<Integer, Long> done = Map.of(0, set.epoch());
        return new Steps.NodeProgress(
                new Moves.Done(lacks ? Map.of() : done, done), formed.epoch(), Steps.KeySearchResult.UNKNOWN);
    }

    @Override
    public void depart() {
        crash();
    }

    void crash() {
        isAlive = false;
        disk.crash();
        simulation.network().ended(place);
    }

    void pause(long nanos) {
        pausedUntil = Math.max(pausedUntil, world.nanos() + nanos);
    }

    NavigableMap<Key, Row> rows() {
        return Objects.requireNonNull(rows).rows();
    }

    GroupReplica replica() {
        return Objects.requireNonNull(replica);
    }

    /// Runs `action` when this process is not paused, or never if the process ends first.
    private void whenAwake(Runnable action) {
        long process = start;
        if (world.nanos() < pausedUntil) {
            world.after(pausedUntil - world.nanos(), () -> {
                if (isAlive && process == start) {
                    whenAwake(action);
                }
            });
        } else {
            action.run();
            if (replica != null) {
                endBatchSoon();
                syncIfNeeded();
            }
        }
    }

    private void tick(long process) {
        if (isAlive && process == start) {
            whenAwake(() -> {
                hasLostData &= steward != null && !steward.knowsEpoch();
                if (replica != null && replica.needsTicks(this)) {
                    replica().tick(this);
                }
                Objects.requireNonNull(caller).tick(this);
                // At least once a second, as a shard does.
                boolean isDue = random.nextInt(EXPIRE_EVERY) == 0 || world.nanos() / TICK_NANOS % TICKS_PER_SECOND == 0;
                if (isDue && replica != null) {
                    replica().expire(this);
                }
            });
            world.after(TICK_NANOS, () -> tick(process));
        }
    }

    /// Schedules the end of the batch. All messages that arrive until then form one batch.
    private void endBatchSoon() {
        if (!isBatchOpen) {
            isBatchOpen = true;
            world.after(random.nextLong(100_000), ofThisReplica(() -> {
                isBatchOpen = false;
                replica().endBatch(this);
                syncIfNeeded();
            }));
        }
    }

    /// Wraps an action so that it does nothing once the process has ended or has dropped its replica.
    private Runnable ofThisReplica(Runnable action) {
        long hosting = hostings;
        return () -> {
            if (isAlive && hosting == hostings) {
                action.run();
            }
        };
    }

    private void syncIfNeeded() {
        if (isSyncing || disk.unsynced() == 0) {
            return;
        }
        isSyncing = true;
        int records = disk.unsynced();
        long mark = replica().writtenRecordCount();
        world.after(simulation.syncNanos(random), ofThisReplica(() -> {
            disk.sync(records);
            isSyncing = false;
            whenAwake(ofThisReplica(() -> replica().onSynced(mark, this)));
        }));
    }

    /// Writes the rows in the background, while the replica keeps running.
    void checkpoint() {
        if (isAlive && !isCheckpointing && replica != null) {
            isCheckpointing = true;
            Checkpoint state = replica().state();
            NavigableMap<Key, Row> as = new TreeMap<>(rows());
            world.after(random.nextLong(SETTLE_NANOS_MAX), ofThisReplica(() -> {
                isCheckpointing = false;
                disk.settle(state, as, steward == null ? () -> {} : steward::takeBackup);
                whenAwake(ofThisReplica(() -> {
                    replica().onCheckpointStored(state.index(), this);
                    if (replica().hasSnapshot()) {
                        checkpoint();
                    }
                }));
            }));
        }
    }

    void checkpointIfLeader() {
        if (replica != null && replica.isLeader()) {
            checkpoint();
        }
    }

    boolean isMember() {
        return isAlive && replica().state().membership().isMember();
    }

    void loseDisk() {
        boolean hasBackup = disk.lose();
        hasLostData = true;
        if (steward != null) {
            steward.loseFiles(hasBackup);
        }
    }

    void receive(int from, Message message) {
        whenAwake(() -> {
            switch (message) {
                case GroupMessage.ToCaller answer ->
                    Objects.requireNonNull(caller).receive(members.get(from), answer, this);
                case GroupMessage.Submit submit
                when replica == null -> send(members.get(from), GroupReplica.declineAsNonReplica(submit));
                case Message _ when replica == null -> {}
                case RaftMessage raft -> replica().receive(members.get(from), raft, this);
                case GroupMessage.Submit submit -> replica().submit(submit, this);
                case GroupMessage.EarlyReply reply -> replica().receiveEarlyReply(members.get(from), reply, this);
                case GroupMessage.AskLeader _ -> replica().handleLeaderQuery(members.get(from), this);
                case GroupMessage.AskRows ask -> replica().handleSnapshotRequest(members.get(from), ask, this);
                case GroupMessage.Page page -> {
                    replica().applySnapshotPage(page, this);
                    checkpoint();
                    if (page.end() == null) {
                        simulation.interruptTransfer(from, place);
                    }
                }
                default -> throw new InvariantViolation("nobody takes " + message);
            }
        });
    }

    void call(GroupRequest call, int timeoutMillis) {
        whenAwake(() -> Objects.requireNonNull(caller).submit(call, timeoutMillis, this));
    }

    @Override
    public Now now() {
        return new Now(world.nanos(), world.wallMillis() + clockOffMillis);
    }

    @Override
    public long roundTripNanos(NodeId node) {
        return simulation.network().roundTripNanos(place, members.indexOf(node));
    }

    @Override
    public boolean isReachable(NodeId node) {
        return simulation.network().isReachable(place, members.indexOf(node));
    }

    @Override
    public @Nullable Witness witness() {
        return replica == null ? null : replica.witness();
    }

    @Override
    public @Nullable NodeId knownLeader() {
        return replica == null ? null : replica.log().leader();
    }

    @Override
    public void deliverAs(NodeId leader, GroupMessage.Answered answered) {
        simulation.count(RaftResult.EARLY_REPLIES);
        Objects.requireNonNull(caller).receive(leader, answered, this);
    }

    @Override
    public void write(RaftRecord record) {
        disk.write(record);
    }

    @Override
    public void send(NodeId to, Message message) {
        simulation.send(place, members.indexOf(to), message);
    }

    @Override
    public void answer(long id, Reply reply, Served served) {
        simulation.workload().answered(id, reply);
    }

    @Override
    public void giveUp(long id, boolean mayHaveRun) {
        simulation.workload().gaveUp(id, mayHaveRun);
    }

    @Override
    public OpenTrees openTrees() {
        return openTrees;
    }

    @Override
    public void load(WantedRows wanted) {
        Runnable loaded = ofThisReplica(() -> replica().onRowsLoaded(this));
        world.after(random.nextLong(World.MILLI), ofThisReplica(() -> whenAwake(loaded)));
    }

    @Override
    public void announce(GroupMessage.Announced announced) {
        members.forEach(member -> send(member, announced));
    }

    @Override
    public boolean isAwaited(long id) {
        return true;
    }

    @Override
    public void deliver(Notice notice) {
        simulation.workload().heard(place + "." + start, notice);
    }
}
