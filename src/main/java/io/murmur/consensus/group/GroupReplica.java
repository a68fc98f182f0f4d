package io.murmur.consensus.group;

import io.murmur.cluster.ring.Replicas;
import io.murmur.consensus.group.GroupMessage.AskRows;
import io.murmur.consensus.group.GroupMessage.Declined;
import io.murmur.consensus.group.GroupMessage.Name;
import io.murmur.consensus.group.GroupMessage.Page;
import io.murmur.consensus.group.GroupMessage.Submit;
import io.murmur.consensus.raft.LogEntry;
import io.murmur.consensus.raft.Membership;
import io.murmur.consensus.raft.RaftMessage;
import io.murmur.consensus.raft.RaftReplica;
import io.murmur.engine.Engine;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// One replica of a group: its log, and the rows that follow from it. While it leads, a [LeaderTerm] runs
/// commands. Not thread-safe.
///
/// What arrives together is one batch: its changes make one log entry, which [#endBatch] appends and sends.
public final class GroupReplica {

    /// How many keys expire in one entry, without anybody asking for them.
    private static final int EXPIRED_MAX = 1_000;

    /// A search for expired keys also clears the index of expiry times. A follower does that this much later, so
    /// that it does not slow down its acknowledgements while the leader deletes many keys.
    private static final int FOLLOWER_LAG_MILLIS = 10_000;

    private final RaftReplica raft;
    private final Engine engine;
    private final Rows rows;
    private final GroupSettings settings;
    private final RandomGenerator random;
    private ResultMemory results;
    private final SeenCommands seen = new SeenCommands();
    private long applied;
    private long appliedTerm;
    /// The time of the last batch in the log, as far as it is known here. See [LogTime].
    private long wallMillis;
    /// The greatest value that `wallMillis` has had in this process.
    private long greatestMillis;
    private @Nullable SnapshotReceiver snapshot;
    /// Set while this replica leads.
    private @Nullable LeaderTerm leaderTerm;

    /// Whether the last call of [#expire] needed a leader and knew none.
    private boolean hasWantedLeader;

    /// @param raft the log behind `state`
    /// @param rows the rows as of `state`
    public GroupReplica(
            RaftReplica raft,
            Engine engine,
            Rows rows,
            Checkpoint state,
            GroupSettings settings,
            RandomGenerator random) {
        this.random = random;
        this.raft = raft;
        this.engine = engine;
        this.rows = rows;
        this.settings = settings;
        this.applied = state.index();
        this.appliedTerm = state.indexTerm();
        noteTime(state.wallMillis());
        this.results = state.results().copy();
    }

    /// The log, for questions only: it changes through this class.
    public RaftReplica log() {
        return raft;
    }

    private void noteTime(long millis) {
        wallMillis = millis;
        greatestMillis = Math.max(greatestMillis, millis);
    }

    public boolean isLeader() {
        return raft.isLeader();
    }

    /// How far it is, for who compares it with others.
    public GroupMessage.Standing standing() {
        boolean isWhole = raft.isMember() && !raft.needsSnapshot() && !hasSnapshot();
        return new GroupMessage.Standing(
                applied,
                isWhole ? GroupMessage.Condition.WHOLE : GroupMessage.Condition.FETCHING,
                raft.isLeader() && !raft.isReady() ? null : raft.leader());
    }

    /// The greatest time of the batches that it has or had, committed or not; 0 if there is none.
    public long newestMillis() {
        long newest = greatestMillis;
        for (long index = Math.max(applied, raft.baseIndex()) + 1; index <= raft.lastIndex(); index++) {
            newest = Math.max(newest, Change.wallMillisOf(raft.entry(index).payload()));
        }
        return newest;
    }

    /// What the rows include now.
    public Checkpoint state() {
        Membership membership = hasSnapshot() ? raft.membership().regained() : raft.membership();
        return new Checkpoint(raft.ballot(), membership, applied, appliedTerm, wallMillis, results.copy());
    }

    /// The rows as of `index` are on disk, with their state.
    public void checkpointed(long index, GroupStep step) {
        SnapshotReceiver current = snapshot;
        GroupMessage.End end = current == null ? null : current.end();
        if (current != null && end != null && index >= end.index()) {
            current.stored();
            raft.installSnapshot(end.index(), end.indexTerm(), step);
        } else {
            raft.compact(Math.max(raft.baseIndex(), index));
        }
    }

    public long written() {
        return raft.written();
    }

    /// The first `mark` records of its log are on disk.
    public void synced(long mark, GroupStep step) {
        raft.synced(mark, step);
        react(step);
    }

    public void receive(NodeId from, RaftMessage message, GroupStep step) {
        raft.receive(from, message, step);
        react(step);
    }

    public boolean needsTicks(GroupStep step) {
        return raft.needsTicks(step) || raft.needsSnapshot() || (leaderTerm != null && leaderTerm.needsTicks());
    }

    public void tick(GroupStep step) {
        raft.tick(step);
        NodeId leader = raft.leader();
        if (raft.needsSnapshot() && leader != null) {
            // Rows that are all here stay, whoever leads by now: the log goes on behind them.
            if (snapshot == null || (snapshot.term != raft.term() && !hasSnapshot())) {
                snapshot = new SnapshotReceiver(raft.term(), random.nextLong(), rows, settings.safeguards(), step);
            }
            if (!raft.isCopied() || step.mayCopy() || !snapshot.mayRest(step)) {
                boolean isMember = raft.asksForSnapshot(step);
                snapshot.tick(leader, isMember, isMember ? applied : 0, step);
            }
        }
        react(step);
    }

    /// See [RaftReplica#follow].
    public void follow(Replicas replicas, GroupStep step) {
        // A leader appends an entry in each epoch, and the open batch counts on the next place in the log.
        if (settings.safeguards().has(Safeguard.END_BATCH_BEFORE_EPOCH)) {
            endBatch(step);
        }
        raft.follow(replicas, step);
        react(step);
    }

    /// See [RaftReplica#hasCaughtUp].
    public boolean hasCaughtUp(GroupStep step) {
        boolean has = raft.hasCaughtUp(step);
        react(step);
        return has;
    }

    /// See [RaftReplica#seekLeader].
    public void seekLeader(boolean mayStand, GroupStep step) {
        raft.seekLeader(mayStand, step);
        react(step);
    }

    /// See [RaftReplica#urgeElection].
    public void urgeElection(GroupStep step) {
        raft.urgeElection(step);
    }

    /// This node has no part in the log any more. Those who wait for it are sent elsewhere.
    public void leave(GroupStep step) {
        if (leaderTerm != null) {
            leaderTerm.resign(step);
            leaderTerm = null;
        }
    }

    /// What a node answers that has no replica. It may have had one when another copy of the message came.
    public static Declined notHere(Submit submit) {
        return new Declined(submit.name(), true, null);
    }

    /// See [RaftReplica#recover].
    public void recover(Set<NodeId> left) {
        raft.recover(left);
    }

    /// See [RaftReplica#recovered].
    public void recovered(Set<NodeId> left) {
        raft.recovered(left);
    }

    /// Another replica asks for rows.
    public void supply(NodeId from, AskRows ask, GroupStep step) {
        if (leaderTerm != null && ask.term() == leaderTerm.term()) {
            leaderTerm.supply(from, ask, step);
            react(step);
        }
    }

    /// Rows that this replica has asked for.
    public void take(Page page, GroupStep step) {
        SnapshotReceiver current = snapshot;
        if (current != null && raft.needsSnapshot() && current.term == raft.term()) {
            current.take(page, step);
            GroupMessage.End end = current.end();
            if (end != null) {
                applied = end.index();
                appliedTerm = end.indexTerm();
                noteTime(end.wallMillis());
                results = end.results().copy();
            }
            tick(step);
        }
    }

    /// Whether all rows were fetched: then they are to be stored now with [#state], and [#checkpointed] goes on.
    public boolean hasSnapshot() {
        return snapshot != null && snapshot.end() != null;
    }

    /// Commands of some node's clients.
    public void submit(Submit submit, GroupStep step) {
        Name name = submit.name();
        if (!seen.add(submit)) {
            GroupMessage.Outdated outdated = seen.outdated(name);
            if (outdated != null) {
                step.send(name.caller().node(), outdated);
            }
            return;
        }
        if (leaderTerm != null && raft.isLeader()) {
            leaderTerm.submit(submit, step);
        } else {
            raft.want(submit.mayHaveRun(), step);
            step.send(name.caller().node(), new Declined(name, false, raft.leader()));
        }
    }

    /// A caller has heard nothing of the leader for some time.
    public void seek(NodeId from, GroupStep step) {
        raft.want(true, step);
        NodeId leader = raft.leader();
        if (leader != null) {
            step.send(from, new GroupMessage.Found(leader));
        }
    }

    /// Whether commands wait for rows from disk.
    public boolean isHolding() {
        return leaderTerm != null && leaderTerm.isHolding();
    }

    /// Whether a command waits for a page of rows.
    public boolean waitsForPage() {
        return leaderTerm != null && leaderTerm.waitsForPage();
    }

    /// Rows are there that a command or another replica has waited for.
    public void loaded(GroupStep step) {
        if (leaderTerm != null) {
            leaderTerm.loaded(step);
        }
        react(step);
    }

    /// Deletes keys whose time is over and that nobody has asked for. Call it now and then, at every replica: those
    /// that do not lead see to it that somebody does.
    public void expire(GroupStep step) {
        if (leaderTerm != null && !leaderTerm.mayExpire(step)) {
            return;
        }
        long nowMillis = LogTime.now(wallMillis, step.now().wallMillis(), settings.surroundings());
        List<Key> ended = leaderTerm != null
                ? rows.endedBy(nowMillis, EXPIRED_MAX)
                : rows.endedBy(nowMillis - (followsReachableLeader(step) ? FOLLOWER_LAG_MILLIS : 0), 1);
        boolean wantsLeader = leaderTerm == null && (!ended.isEmpty() || hasOrphanedLocks(step));
        if (wantsLeader) {
            if (hasWantedLeader && raft.leader() == null) {
                // This replica may lack entries, so that it cannot win. The others may see no need for a leader.
                raft.urgeElection(step);
            }
            raft.want(false, step);
            react(step);
        } else if (leaderTerm != null && !ended.isEmpty()) {
            leaderTerm.expire(ended, step);
            react(step);
        }
        hasWantedLeader = wantsLeader && raft.leader() == null;
    }

    private boolean followsReachableLeader(GroupStep step) {
        NodeId leader = raft.leader();
        return leader != null && step.isReachable(leader);
    }

    /// Only a leader sees to it that a transaction ends whose coordinator has failed.
    private boolean hasOrphanedLocks(GroupStep step) {
        return !followsReachableLeader(step)
                && !raft.isLeader()
                && settings.surroundings().mayShareTransactions()
                && LockTable.hasOpen(rows);
    }

    /// Appends and sends what the commands since the last call have changed.
    public void endBatch(GroupStep step) {
        if (leaderTerm != null) {
            leaderTerm.watchLocks(step);
            leaderTerm.endBatch(step);
            react(step);
        }
    }

    /// Does what follows from a change of the log.
    private void react(GroupStep step) {
        boolean hasLed = leaderTerm != null;
        if (leaderTerm != null && (!raft.isLeader() || raft.term() != leaderTerm.term())) {
            leaderTerm.resign(step);
            leaderTerm = null;
        }
        if (leaderTerm == null && raft.isLeader()) {
            leaderTerm = new LeaderTerm(raft, engine, rows, state(), settings, seen, random, step.now());
        }
        // Fetched rows may be those of an earlier entry than the log here knows to be committed.
        while (!hasSnapshot() && applied < raft.commitIndex()) {
            apply(raft.entry(applied + 1), hasLed || leaderTerm != null, step);
        }
        if (leaderTerm != null) {
            leaderTerm.answer(applied, wallMillis, results, step);
        }
    }

    /// @param invalidates whether to tell tracking clients. Every entry is committed by a leader, so followers need not
    private void apply(LogEntry entry, boolean invalidates, GroupStep step) {
        // Rows that are here already may go back with this entry, and be missed when the fetch goes on later.
        if (snapshot != null && !snapshot.isWhole()) {
            snapshot = null;
        }
        long index = entry.index();
        Change change = leaderTerm == null ? Change.of(entry.payload()) : leaderTerm.takeCommitted(entry, step);
        Map<Key, Long> writers = leaderTerm == null ? Collections.emptyMap() : leaderTerm.takeWriters(index);
        change.items().forEach((key, item) -> {
            if (item == null) {
                rows.remove(key);
            } else {
                rows.put(key, new Row(item, index));
            }
            if (leaderTerm != null) {
                leaderTerm.committed(key, index);
            }
            if (invalidates) {
                settings.surroundings().changed(key, writers.getOrDefault(key, 0L));
            }
        });
        change.results().forEach(result -> results.add(result, index));
        noteTime(change.timeAfter(wallMillis));
        applied = index;
        appliedTerm = entry.term();
    }

    @Override
    public String toString() {
        return raft + ", applied up to " + applied + (hasSnapshot() ? ", has fetched rows" : "");
    }
}
