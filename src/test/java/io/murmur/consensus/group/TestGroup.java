package io.murmur.consensus.group;

import io.murmur.capacity.NamespaceCapacity;
import io.murmur.capacity.Room;
import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.caller.ReadRun;
import io.murmur.consensus.group.leader.GroupSettings;
import io.murmur.consensus.group.local.LocalReplica;
import io.murmur.consensus.group.locks.LockTable;
import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.consensus.group.message.GroupMessage.Answered;
import io.murmur.consensus.group.message.GroupMessage.AskRows;
import io.murmur.consensus.group.message.GroupMessage.AttemptId;
import io.murmur.consensus.group.message.GroupMessage.Page;
import io.murmur.consensus.group.message.GroupMessage.Submit;
import io.murmur.consensus.group.message.GroupMessage.Watched;
import io.murmur.consensus.group.message.GroupOperation;
import io.murmur.consensus.group.message.GroupStep;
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
import io.murmur.engine.keyspace.Client;
import io.murmur.engine.keyspace.CommandEnvironment;
import io.murmur.engine.keyspace.FeedSettings;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Key;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguards;
import io.murmur.resp.Reply;
import io.murmur.resp.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// A replica of a group whose messages and syncs a test lets through one by one, and a client of its node.
public final class TestGroup implements GroupStep {

    private static final long ASKER = 98;

    private record Sent(NodeId to, Message message) {}

    final NodeId node;
    final TreeSet<NodeId> unreachable = new TreeSet<>();
    public long wallMillis = 1_000_000;
    private final GroupReplica replica;
    final RaftReplica raft;
    /// The keys whose rows a command must wait for, as if they were on disk.
    final TreeSet<Key> onDisk = new TreeSet<>();
    private final MemoryRows rows = new MemoryRows(new TreeMap<>(), onDisk::contains);
    private final List<Sent> sent = new ArrayList<>();
    private final List<Key> loading = new ArrayList<>();
    private final List<Answered> answers = new ArrayList<>();
    final List<GroupMessage.Announced> announced = new ArrayList<>();
    final TestCapacity capacity = new TestCapacity();
    /// The keys that caches were told to drop, each with the `NOLOOP` connection that is not told, or 0.
    final Map<Key, Long> invalidated = new TreeMap<>();
    long roomBytes = Long.MAX_VALUE;
    public int stepRows = STEP_ROWS_MAX;
    boolean hasManyExpired;
    boolean mayWrite = true;
    boolean mayCopy = true;
    boolean limitsRepairs;
    public long nanos;
    /// The time that passes between two clock readings of a running command.
    long nanosPerLook;
    public boolean mayTurnTimeBack;
    final TreeSet<NodeId> busy = new TreeSet<>();
    long roundTripNanos;
    boolean hasQuorumShortcuts = true;
    boolean hasReadIndex = true;
    boolean commitsAcrossGroups;
    Room diskRoom = Room.FREE;

    @Nullable
    FeedSettings feed;

    @Nullable
    FeedSettings suspendedFeed;

    private final Replicas firstReplicas;
    private final Safeguards safeguards;
    private int unsynced;
    private long asked;

    private final class Around implements CommandEnvironment {

        /// Acts as if the namespace had been reserved just after each write.
        @Override
        public boolean isReserved(Key key) {
            return key.equals(Key.of("reserved"));
        }

        @Override
        public boolean commitsAcrossGroups() {
            return commitsAcrossGroups;
        }

        @Override
        public Room diskRoom() {
            return diskRoom;
        }

        @Override
        public boolean hasSizeLimits() {
            return true;
        }

        @Override
        public NamespaceCapacity capacity() {
            return capacity;
        }

        @Override
        public boolean wantsEvents(char eventClass) {
            return eventClass == Notice.EVICTED;
        }

        @Override
        public void onKeyChanged(Key key, long writerId) {
            invalidated.put(key, writerId);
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
        public boolean mayShareTransactions() {
            return true;
        }

        @Override
        public boolean reportsQueueTime() {
            return true;
        }

        @Override
        public boolean hasQuorumShortcuts() {
            return hasQuorumShortcuts;
        }

        @Override
        public boolean reportsLogIndex() {
            return true;
        }

        @Override
        public boolean hasTransactionTime() {
            return true;
        }

        @Override
        public boolean hasReadIndex() {
            return hasReadIndex;
        }

        @Override
        public @Nullable FeedSettings feed() {
            return feed;
        }

        @Override
        public @Nullable FeedSettings suspendedFeed() {
            return suspendedFeed;
        }

        @Override
        public boolean mayTurnTimeBack() {
            return mayTurnTimeBack;
        }
    }

    private TestGroup(NodeId node, Replicas replicas, boolean isMember, Safeguards safeguards) {
        this.node = node;
        this.firstReplicas = replicas;
        this.safeguards = safeguards;
        Checkpoint state = Checkpoint.empty(isMember);
        var settings = new RaftSettings(50, 100, 1 << 20, 100, 1 << 20, safeguards);
        this.raft = new RaftReplica(
                node, replicas, state.toLogState(safeguards), settings, new SplittableRandom(node.bits()));
        this.replica = new GroupReplica(
                raft,
                new Engine(1 << 20),
                rows,
                state,
                new GroupSettings(1 << 24, new Around(), safeguards),
                new SplittableRandom(1));
    }

    public static List<TestGroup> three(Safeguards safeguards) {
        List<NodeId> members =
                LongStream.rangeClosed(1, 3).mapToObj(NodeId::new).toList();
        return members.stream()
                .map(member -> new TestGroup(member, Replicas.first(members), true, safeguards))
                .toList();
    }

    /// Makes this replica lead, with the votes of the others.
    public void lead(TestGroup... voters) {
        for (TestGroup voter : voters) {
            voter.unreachable.addAll(List.of(new NodeId(1), new NodeId(2), new NodeId(3)));
        }
        unreachable.addAll(List.of(new NodeId(1), new NodeId(2), new NodeId(3)));
        // A command sent to a replica without a leader makes that replica campaign.
        submit(99, 1, "PING");
        unreachable.clear();
        TestGroup[] all = new TestGroup[voters.length + 1];
        all[0] = this;
        System.arraycopy(voters, 0, all, 1, voters.length);
        for (TestGroup voter : voters) {
            deliver(voter);
            voter.unreachable.clear();
        }
        settle(all);
    }

    /// Makes this replica win an election with one other vote. Its first entry is neither synced nor delivered yet.
    void winWithoutSyncingFirstEntry(TestGroup voter) {
        replica.receive(voter.node, new RaftMessage.TakeOver(raft.term()), this);
        sync();
        deliver(voter);
        voter.sync();
        voter.deliver(this);
    }

    /// Returns the replica that this node has after it has lost its disk.
    TestGroup withBlankDisk() {
        return new TestGroup(node, firstReplicas, false, safeguards);
    }

    void follow(Replicas replicas) {
        replica.updateReplicas(replicas, this);
    }

    @Nullable
    Witness witness() {
        return replica.witness();
    }

    boolean mayCombineWrites() {
        return replica.mayCombineWrites();
    }

    boolean hasSentTo(TestGroup other) {
        return sent.stream().anyMatch(one -> one.to().equals(other.node));
    }

    /// Submits a command of a client on node `caller`. Command numbers start at 1.
    public void submit(long caller, long number, String... command) {
        submit(caller, number, 1, command);
    }

    void submit(long caller, long number, int attempt, String... command) {
        send(caller, number, attempt, false, List.of(), List.of(Request.of(command)));
    }

    /// Submits a command whose caller has received the replies to all commands with lower numbers.
    void submitLast(long caller, long number, int attempt, String... command) {
        send(
                new AttemptId(new Caller(new NodeId(caller), 1), number, attempt),
                number,
                false,
                List.of(),
                List.of(Request.of(command)));
    }

    public void transact(long caller, long number, Request... commands) {
        send(caller, number, 1, true, List.of(), List.of(commands));
    }

    /// Submits a transaction that depends on the version of a key.
    public void transact(long caller, long number, Watched watched, Request command) {
        send(caller, number, 1, true, List.of(watched), List.of(command));
    }

    private void send(
            long caller,
            long number,
            int attempt,
            boolean isTransaction,
            List<Watched> watched,
            List<Request> commands) {
        send(new AttemptId(new Caller(new NodeId(caller), 1), number, attempt), 1, isTransaction, watched, commands);
    }

    private void send(
            AttemptId name, long floor, boolean isTransaction, List<Watched> watched, List<Request> commands) {
        boolean mayHaveRun = name.attempt() > 1;
        replica.submit(
                new Submit(
                        name,
                        floor,
                        0,
                        mayHaveRun,
                        Client.forDatabase(0),
                        null,
                        GroupOperation.of(isTransaction, watched, commands)),
                this);
        replica.endBatch(this);
    }

    void submit(Submit submit) {
        replica.submit(submit, this);
        replica.endBatch(this);
    }

    boolean executeRun(ReadRun run) {
        return replica.executeRun(run, this);
    }

    /// Removes and returns the messages that were sent to the caller on a node.
    List<GroupMessage.ToCaller> takeReplies(NodeId to) {
        List<GroupMessage.ToCaller> replies = new ArrayList<>();
        answers.removeIf(one -> one.attemptId().caller().node().equals(to) && replies.add(one));
        sent.removeIf(one ->
                one.to().equals(to) && one.message() instanceof GroupMessage.ToCaller reply && replies.add(reply));
        return replies;
    }

    /// Returns whether this replica has reported an open transaction to a node.
    boolean hasReportedTo(NodeId to) {
        return sent.stream().anyMatch(one -> one.to().equals(to) && one.message() instanceof GroupMessage.InDoubt);
    }

    /// Returns the reply to a command, or null if there is none yet.
    public @Nullable Reply answer(long caller, long number) {
        return answers.stream()
                .filter(one -> one.attemptId().caller().node().bits() == caller
                        && one.attemptId().number() == number)
                .map(Answered::reply)
                .findFirst()
                .orElse(null);
    }

    LocalReplica local() {
        return replica.local();
    }

    long entries() {
        return raft.lastIndex();
    }

    boolean isLeader() {
        return replica.isLeader();
    }

    void sync() {
        unsynced = 0;
        replica.onSynced(replica.writtenRecordCount(), this);
    }

    /// Submits an operation, and lets these replicas exchange all messages.
    ///
    /// @return the reply; null if there is none yet
    public @Nullable Reply ask(GroupOperation operation, List<TestGroup> all) {
        // The numbers continue after a change of the leader. Otherwise commands would count as retries.
        asked = Math.max(
                asked, all.stream().mapToLong(replica -> replica.asked).max().orElse(0));
        AttemptId name = new AttemptId(new Caller(new NodeId(ASKER), 1), ++asked, 1);
        submit(new Submit(name, 1, 0, false, Client.forDatabase(0), null, operation));
        settle(all.toArray(TestGroup[]::new));
        return answer(ASKER, asked);
    }

    /// Delivers the messages that were sent to `to`.
    void deliver(TestGroup to) {
        for (Sent one : List.copyOf(sent)) {
            if (one.to().equals(to.node) && one.message() instanceof RaftMessage message) {
                sent.remove(one);
                to.replica.receive(node, message, to);
            } else if (one.to().equals(to.node) && one.message() instanceof GroupMessage.EarlyReply reply) {
                sent.remove(one);
                to.replica.receiveEarlyReply(node, reply, to);
            }
        }
        // A confirmation round may have waited for an acknowledgement.
        to.raft.flush(to);
    }

    public static void settle(TestGroup... some) {
        boolean isBusy = true;
        while (isBusy) {
            isBusy = false;
            for (TestGroup from : some) {
                if (from.unsynced > 0) {
                    from.sync();
                    isBusy = true;
                }
                for (TestGroup to : some) {
                    int before = from.sent.size();
                    from.deliver(to);
                    isBusy |= from.sent.size() != before;
                }
            }
        }
    }

    @Override
    public Now now() {
        return new Now(nanos, wallMillis);
    }

    @Override
    public boolean isReachable(NodeId other) {
        return !unreachable.contains(other);
    }

    @Override
    public long roundTripNanos(NodeId other) {
        return roundTripNanos;
    }

    @Override
    public boolean isBusy(NodeId other) {
        return busy.contains(other);
    }

    @Override
    public long runningNanos() {
        nanos += nanosPerLook;
        return nanos;
    }

    void seek() {
        replica.handleLeaderQuery(node, this);
    }

    @Override
    public void write(RaftRecord record) {
        unsynced++;
    }

    @Override
    public void send(NodeId to, Message message) {
        if (message instanceof Answered answered) {
            answers.add(answered);
        } else {
            sent.add(new Sent(to, message));
        }
    }

    /// Creates an empty replica on a node to which the group is being copied.
    static TestGroup joining(NodeId node, List<TestGroup> whole) {
        var next = new Replicas(2, whole.stream().map(one -> one.node).toList(), node, null, false);
        TestGroup joining = new TestGroup(node, next, false, Safeguards.ALL);
        whole.forEach(one -> one.replica.updateReplicas(next, one));
        return joining;
    }

    public void endBatch() {
        replica.endBatch(this);
    }

    void tick() {
        replica.tick(this);
    }

    /// Submits a command, and then installs an epoch with the same replicas before the batch ends.
    void submitBeforeEpoch(long epoch, List<TestGroup> all, String... command) {
        AttemptId name = new AttemptId(new Caller(node, 1), 1, 1);
        replica.submit(
                new Submit(
                        name,
                        1,
                        0,
                        false,
                        Client.forDatabase(0),
                        null,
                        new GroupOperation.Command(Request.of(command))),
                this);
        var next = new Replicas(epoch, all.stream().map(one -> one.node).toList(), null, null, false);
        all.forEach(one -> one.replica.updateReplicas(next, one));
        replica.endBatch(this);
    }

    boolean hasAskedForRows() {
        return sent.stream().anyMatch(one -> one.message() instanceof AskRows);
    }

    @Override
    public boolean mayCopy() {
        return mayCopy;
    }

    @Override
    public boolean limitsRepairs() {
        return limitsRepairs;
    }

    public void expire() {
        replica.expire(this);
    }

    void finishStalledCommits() {
        replica.finishStalledCommits(this);
    }

    void keepLimits() {
        replica.keepLimits(this);
    }

    int exhaustedDatabases() {
        return replica.exhaustedDatabases();
    }

    /// Returns the committed rows, without a copy.
    Map<Key, Row> allRows() {
        return rows.rows();
    }

    public boolean has(String key) {
        return rows.find(Key.of(key)) != null;
    }

    boolean hasTransaction() {
        return LockTable.hasOpenTransaction(rows);
    }

    /// Makes a replica with a blank disk request rows from this replica.
    void askForRows(TestGroup blank) {
        askForRows(blank, false);
    }

    void askForRows(TestGroup blank, boolean isRecovering) {
        askForRows(blank.node, new AskRows(raft.term(), isRecovering, 1, 0, 0));
    }

    void askForRows(NodeId from, AskRows request) {
        replica.handleSnapshotRequest(from, request, this);
        replica.endBatch(this);
    }

    /// Returns the last page that was sent, or null if none was sent since the last call.
    @Nullable
    Page takePage() {
        Page last = null;
        for (Sent one : sent) {
            last = one.message() instanceof Page page ? page : last;
        }
        sent.clear();
        return last;
    }

    boolean hasSentRowsTo(TestGroup blank) {
        return sent.stream().anyMatch(one -> one.to().equals(blank.node) && one.message() instanceof Page);
    }

    @Override
    public void load(WantedRows wanted) {
        loading.add(Objects.requireNonNull(wanted.key()));
    }

    /// Completes the loading of the rows that commands are waiting for.
    void loaded() {
        loading.forEach(onDisk::remove);
        loading.clear();
        replica.onRowsLoaded(this);
        replica.endBatch(this);
    }

    @Override
    public void announce(GroupMessage.Announced entry) {
        announced.add(entry);
    }

    @Override
    public void addBatchBytes(long bytes) {
        roomBytes -= bytes;
    }

    @Override
    public boolean mayWrite() {
        return mayWrite;
    }

    @Override
    public boolean hasBatchCapacity() {
        return roomBytes > 0;
    }

    @Override
    public int stepRows() {
        return stepRows;
    }

    @Override
    public boolean hasManyExpired() {
        return hasManyExpired;
    }
}
