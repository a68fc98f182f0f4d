package io.murmur.consensus.raft;

import io.murmur.cluster.ring.Replicas;
import io.murmur.machine.Invariant;
import io.murmur.machine.InvariantViolation;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// One replica of a Raft group. Not thread-safe.
///
/// | change of role | when |
/// |---|---|
/// | [#becomeCandidate], for a pre-vote | a leader is needed and none answers ([#want]) |
/// | [#becomeCandidate], in a new term | a majority has granted the pre-vote, or the leader hands over |
/// | [#becomeLeader] | a majority has voted for it |
/// | [#becomeFollower] | it hears of a leader or a later term, its election times out, or the replicas change |
///
/// Each change is reported to [RaftStep#roleChanged]. A replica always starts as a follower: a leader may have sent
/// entries that its own disk has lost, and must not send others in their place. A replica that is no
/// [member][#isMember] is a learner. It neither votes nor acknowledges entries until it has installed a snapshot.
///
/// A leader sends entries while its disk syncs. Its own disk counts when [#synced] is told, as that of a follower
/// counts when it says so.
///
/// Who the replicas are, the partition map says ([#follow]). Only replicas in the same epoch hear each other.
public final class RaftReplica {

    /// How many full messages a follower is sent before it has acknowledged the first of them.
    private static final long UNANSWERED_MESSAGES = 16;

    /// A follower keeps this part of the log that a leader keeps for others: it may be the next leader.
    private static final int FOLLOWER_PART = 8;

    private final NodeId self;

    private final RaftSettings settings;
    private final RandomGenerator random;
    private final LogState state;
    private final RecentEntries entries;
    private final SyncMarks disk;
    /// Messages of epochs that this replica does not know yet. Nodes adopt an epoch within milliseconds of each other,
    /// and what is dropped meanwhile would be sent again much later.
    private final List<Early> early = new ArrayList<>();

    private record Early(NodeId from, RaftMessage message) {}

    private Role role = new Role.Follower();
    private Replicas replicas;
    private long commitIndex;
    private boolean hasLostEntries;

    /// The last epoch in which a leader has said that this replica has caught up.
    private long caughtUpEpoch;

    /// The nodes whose disks were all that was left at the last recovery; empty if there was none.
    private Set<NodeId> named = Collections.emptySet();

    /// Whether that recovery lets this replica vote and lead although it is suspended. It ends with the suspension.
    private boolean isRecovering;

    /// @param replicas of the log, this one among them
    /// @param state as it is on disk
    /// @param random decides which of several candidates is first
    public RaftReplica(NodeId self, Replicas replicas, LogState state, RaftSettings settings, RandomGenerator random) {
        this.self = self;
        this.replicas = counting(replicas, settings);
        this.state = state;
        this.entries = state.entries();
        this.settings = settings;
        this.random = random;
        this.disk = new SyncMarks(entries.lastIndex());
        this.commitIndex = entries.baseIndex();
        if (self.equals(state.vote()) && !settings.safeguards().has(Safeguard.FOLLOW_AFTER_RESTART)) {
            role = new Leader(self, this.replicas, entries.lastIndex() + 1, Long.MAX_VALUE);
        }
    }

    private static Replicas counting(Replicas replicas, RaftSettings settings) {
        return settings.safeguards().has(Safeguard.ASK_BOTH_LISTS)
                ? replicas
                : new Replicas(replicas.epoch(), replicas.voters(), replicas.joining(), null, false);
    }

    // What its owner asks.

    public boolean isLeader() {
        return role instanceof Leader;
    }

    /// Whether it leads and knows all that was committed before.
    public boolean isReady() {
        return role instanceof Leader leading && commitIndex >= leading.firstIndex;
    }

    public long term() {
        return state.term();
    }

    /// The term, and who has the vote of this replica in it.
    public RaftRecord.Ballot ballot() {
        return new RaftRecord.Ballot(state.term(), state.vote());
    }

    /// The leader as far as this replica knows; null if it knows none.
    public @Nullable NodeId leader() {
        return switch (role) {
            case Leader _ -> self;
            case Role.Follower following -> following.leader;
            case Role.Candidate _ -> null;
        };
    }

    /// Whether it is being copied to this node, while the log does not depend on it yet.
    public boolean isCopied() {
        return self.equals(replicas.joining()) && !replicas.isJoint();
    }

    /// Whether it votes, acknowledges and may lead.
    public boolean isMember() {
        return state.isMember();
    }

    /// Whether it has recovered from any loss of data, so that it needs no more than a majority to be elected.
    public boolean isVoter() {
        long synced = Math.max(entries.baseIndex(), Math.min(disk.index(), entries.lastIndex()));
        return state.isMember() && entries.termAt(synced) >= membership().earlyTerm();
    }

    /// Whether it holds everything that was committed when it first heard from its leader.
    public boolean isUpToDate() {
        return switch (role) {
            case Leader _ -> isReady();
            case Role.Follower following ->
                !needsSnapshot()
                        && commitIndex >= following.firstCommitIndex
                        && entries.termAt(commitIndex) == state.term();
            case Role.Candidate _ -> false;
        };
    }

    /// Whether its leader has shown that its disk was rolled back. It may have forgotten votes as well, so its owner
    /// must stop it.
    public boolean hasLostEntries() {
        return hasLostEntries;
    }

    /// Whether it lacks entries that its leader has forgotten, so that it has to fetch rows.
    public boolean needsSnapshot() {
        return role instanceof Role.Follower following
                && following.leader != null
                && (following.isLeftBehind || !state.isMember());
    }

    /// See [#isMember], and how often it was suspended.
    public Membership membership() {
        return state.membership();
    }

    /// The last entry that is forgotten, since it is in the rows.
    public long baseIndex() {
        return entries.baseIndex();
    }

    /// All entries up to this one are committed.
    public long commitIndex() {
        return commitIndex;
    }

    public long lastIndex() {
        return entries.lastIndex();
    }

    /// The term of the last compacted entry, or of a later one.
    public long termAt(long index) {
        return entries.termAt(index);
    }

    /// An entry that is not compacted yet.
    public LogEntry entry(long index) {
        return entries.at(index);
    }

    /// The last round that a majority has confirmed; 0 for who does not lead.
    public long confirmedRound() {
        return role instanceof Leader leading ? leading.confirmedRound() : 0;
    }

    /// The last entry that a majority has on disk without `node`; 0 for who does not lead.
    public long heldWithout(NodeId node) {
        return role instanceof Leader leading ? leading.heldByMajority(disk.index(), node) : 0;
    }

    /// Whether it is asking for votes or pre-votes.
    public boolean isCampaigning() {
        return role instanceof Role.Candidate;
    }

    /// For metrics, the last entry that a follower has acknowledged to this leader. Before its first acknowledgement,
    /// the last entry of earlier terms. 0 unless this replica leads.
    public long heldAtMostBy(NodeId node) {
        if (!(role instanceof Leader leading)) {
            return 0;
        }
        Leader.Progress follower = leading.follower(node);
        return follower == null || follower.matched == 0 ? leading.firstIndex - 1 : follower.matched;
    }

    /// How many records it has written, for [#synced].
    public long written() {
        return disk.written();
    }

    // What its owner tells.

    /// Adds an entry, which [#flush] sends. For the leader only.
    ///
    /// @return its index
    public long append(Value payload, RaftStep step) {
        Invariant.check(isLeader(), "only the leader appends");
        LogEntry entry = new LogEntry(entries.lastIndex() + 1, state.term(), payload);
        write(new RaftRecord.Entries(List.of(entry)), step);
        return entry.index();
    }

    /// Asks the followers to confirm that this replica still leads, with the next [#flush]. For the leader only.
    ///
    /// @return the number that [#confirmedRound] has to reach
    public long confirm() {
        return ((Leader) role).askRound();
    }

    /// Sends what followers have not been sent yet. Call it once when all that arrived together was handled.
    public void flush(RaftStep step) {
        if (role instanceof Leader leading) {
            for (Leader.Progress follower : leading.followers) {
                if ((mayGetMore(follower) || follower.asked < leading.round) && follower.isAwake(step)) {
                    send(leading, follower, step);
                }
            }
        }
    }

    /// Whether there are entries to send. A slow follower gets what it can take, or what is on its way would fill
    /// the memory.
    private boolean mayGetMore(Leader.Progress follower) {
        return follower.next <= entries.lastIndex()
                && follower.next - follower.matched <= settings.unansweredMax()
                && entries.bytesBetween(follower.matched, follower.next)
                        <= UNANSWERED_MESSAGES * settings.appendBytesMax();
    }

    /// An operator has declared all disks lost but those of some replicas, because too few remember everything to
    /// elect a leader. Where this one is suspended, it helps to elect that one of them which holds most.
    ///
    /// A leader needs the votes of all that are left, so nobody holds more than it. Votes that a lost disk had
    /// given are worth nothing any more: whoever counted on them is not there, and does not come back with its old
    /// disk.
    public void recover(Set<NodeId> remaining) {
        named = new TreeSet<>(remaining);
        isRecovering = !state.isMember();
    }

    /// The same after the recovery has filled this node. Other replicas may still be filled, and their votes count only
    /// together with those of `remaining`.
    public void recovered(Set<NodeId> remaining) {
        named = new TreeSet<>(remaining);
        isRecovering = false;
    }

    /// The replicas that the last recovery has left. If it has left none, the empty ones begin the log anew.
    private List<NodeId> left() {
        List<NodeId> left = replicas.voters().stream().filter(named::contains).toList();
        return left.isEmpty() ? replicas.voters() : left;
    }

    /// The partition map has changed. This replica is still among the replicas.
    public void follow(Replicas next, RaftStep step) {
        boolean isNewEpoch = next.epoch() != replicas.epoch();
        replicas = counting(next, settings);
        if (role instanceof Leader leading && next.voters().contains(self)) {
            if (isNewEpoch) {
                leading.begin(replicas, entries.lastIndex() + 1);
                append(Value.EMPTY, step);
            }
            leading.handOverNanos = step.now().nanos();
        } else if (role instanceof Role.Follower following) {
            if (following.leader != null && !next.voters().contains(following.leader)) {
                becomeFollower(null, step);
            }
            following.confirmed = 0;
        } else if (isNewEpoch) {
            becomeFollower(null, step);
        }
        List<Early> kept = List.copyOf(early);
        early.clear();
        kept.forEach(one -> receive(one.from(), one.message(), step));
    }

    /// Whether a move may go to its next stage, as far as this replica is concerned. If that is not known yet, it asks.
    public boolean hasCaughtUp(RaftStep step) {
        if (role instanceof Leader leading && commitIndex >= leading.epochIndex) {
            caughtUpEpoch = replicas.epoch();
        } else if (caughtUpEpoch != replicas.epoch()) {
            want(false, step);
            sendToAll(new RaftMessage.AskCaughtUp(state.term()), step);
        }
        return caughtUpEpoch == replicas.epoch();
    }

    private void askedIfCaughtUp(NodeId from, RaftStep step) {
        if (!(role instanceof Leader leading)) {
            want(false, step);
            return;
        }
        Leader.Progress follower = leading.follower(from);
        boolean isCommitted = commitIndex >= leading.epochIndex;
        if (!settings.safeguards().has(Safeguard.COMMIT_WHILE_MOVING)
                || (follower != null && follower.held >= leading.epochIndex && isCommitted)) {
            tell(step, from, new RaftMessage.CaughtUp(state.term()));
        } else if (follower != null && follower.isAwake(step)) {
            send(leading, follower, step);
        }
    }

    private void tell(RaftStep step, NodeId to, RaftMessage message) {
        step.send(to, replicas.epoch() == 1 ? message : new RaftMessage.InEpoch(replicas.epoch(), message));
    }

    private void sendToAll(RaftMessage message, RaftStep step) {
        for (NodeId node : replicas.all()) {
            if (!node.equals(self)) {
                tell(step, node, message);
            }
        }
    }

    private boolean mayLead() {
        return (state.isMember() || (isRecovering && left().contains(self))) && !self.equals(replicas.joining());
    }

    /// Somebody needs a leader.
    ///
    /// @param isUnanswered whether the leader that this replica knows has left requests unanswered
    public void want(boolean isUnanswered, RaftStep step) {
        // Who was given a vote that is not on disk yet would never hear of it from a candidate.
        if (role instanceof Role.Follower following && mayLead() && following.candidate == null) {
            if (!answers(following, step)) {
                becomeCandidate(true, step);
            } else if (isUnanswered) {
                probe(following, step);
            }
        }
    }

    /// Asks the leader what this replica has missed. A pre-vote does that: a leader answers it with its entries.
    ///
    /// @param mayStand whether it stands for election if there is no leader
    public void seekLeader(boolean mayStand, RaftStep step) {
        if (role instanceof Role.Follower following && following.candidate == null && !needsSnapshot()) {
            if (mayStand && mayLead() && !answers(following, step)) {
                becomeCandidate(true, step);
            } else {
                askForVotes(true, step);
            }
        }
    }

    /// Makes the other replicas elect a leader if they have none, since this one cannot win.
    public void urgeElection(RaftStep step) {
        // A replica that does not lead answers this question by standing for election.
        sendToAll(new RaftMessage.AskCaughtUp(state.term()), step);
    }

    /// The first `mark` records are on disk, see [#written].
    public void synced(long mark, RaftStep step) {
        disk.synced(mark);
        switch (role) {
            case Role.Follower following -> {
                answerCandidate(following, step);
                answerLeader(following, step);
            }
            case Role.Candidate campaign -> count(campaign, step);
            case Leader leading -> {
                commit(leading);
                if (!leading.probes.isEmpty() && disk.isBallotSynced()) {
                    leading.probes.forEach(node -> remind(leading, node, step));
                    leading.probes.clear();
                }
            }
        }
    }

    /// The entries up to `index` are in the rows for good. They are forgotten, except for the last ones that others
    /// may lack.
    public void compact(long index) {
        Invariant.check(index <= commitIndex, "only committed entries are compacted");
        if (role instanceof Leader leading) {
            entries.compact(index, leading.heldByAll(), settings.lagBytesMax());
        } else {
            long held = role instanceof Role.Follower following ? following.heldByAll : 0;
            entries.compact(index, held, settings.lagBytesMax() / FOLLOWER_PART);
        }
    }

    /// It is about to ask its leader for rows.
    ///
    /// @return whether it may get them at once, though its disk may have forgotten for whom it voted
    public boolean asksForSnapshot(RaftStep step) {

        if (isRecovering && membership().earlyTerm() < state.term()) {
            write(new RaftRecord.EarlySnapshot(state.term()), step);
        }
        return isRecovering || state.isMember();
    }

    /// All rows as of a committed entry were fetched from the leader, and are on disk.
    public void installSnapshot(long index, long indexTerm, RaftStep step) {
        boolean hasMore = state.isMember() && entries.has(index) && entries.termAt(index) == indexTerm;
        boolean replacesLog = !hasMore && (index > entries.baseIndex() || !state.isMember());
        if (replacesLog) {
            write(
                    new RaftRecord.SnapshotInstalled(
                            index, indexTerm, membership().suspensions()),
                    step);
            commitIndex = index;
        }
        commitIndex = Math.max(commitIndex, index);
        if (role instanceof Role.Follower following) {
            following.isLeftBehind = false;
            // During a recovery a snapshot may end before the checkpoint that this replica had.
            following.matched = replacesLog ? index : Math.max(following.matched, index);
            following.owesAnswer = true;
        }
    }

    /// A follower fetches rows, and needs no entries meanwhile.
    public void rest(NodeId follower, RaftStep step) {
        if (role instanceof Leader leading) {
            Leader.Progress one = leading.follower(follower);
            if (one != null) {
                one.rest(step.now().nanosAfterMillis(settings.patienceMillis()));
            }
        }
    }

    /// Whether it wants to be told that time passes.
    public boolean needsTicks(RaftStep step) {
        return switch (role) {
            case Role.Follower following -> !state.isMember() && following.leader == null;
            case Role.Candidate _ -> true;
            case Leader leading -> awaitsFollower(leading, step);
        };
    }

    private boolean awaitsFollower(Leader leading, RaftStep step) {
        for (Leader.Progress follower : leading.followers) {
            if (leading.isBehind(follower, entries.lastIndex(), commitIndex) && step.isReachable(follower.node)) {
                return true;
            }
        }
        return false;
    }

    /// Sends again what was not answered. A replica that has to fetch rows looks for the leader.
    public void tick(RaftStep step) {
        switch (role) {
            case Role.Follower following -> {
                boolean hasAsked = following.askedNanos != Role.Follower.NEVER
                        && step.now().nanos() - following.askedNanos < settings.patienceNanos();
                if (!state.isMember() && following.leader == null && !hasAsked) {
                    following.askedNanos = step.now().nanos();
                    if (mayLead()) {
                        becomeCandidate(true, step);
                    } else {
                        askForVotes(true, step);
                    }
                }
            }
            case Role.Candidate campaign -> {
                if (step.now().hasReached(campaign.untilNanos)) {
                    becomeFollower(null, step);
                    if (!campaign.isPreVote) {
                        // Its term has deposed the leader. An idle group would now stay without one.
                        urgeElection(step);
                    }
                }
            }
            case Leader leading -> {
                for (Leader.Progress follower : leading.followers) {
                    if (follower.isAwake(step)
                            && leading.isBehind(follower, entries.lastIndex(), commitIndex)
                            && step.now().hasReached(follower.resendNanos)) {
                        follower.next = Math.min(follower.next, follower.matched + 1);
                        follower.unheard();
                        send(leading, follower, step);
                    }
                }
                handOver(leading, step);
            }
        }
    }

    /// The replica that others prefer takes over when it has everything. It never takes over by an election: two
    /// nodes that are cut from each other would depose one another for ever.
    private void handOver(Leader leading, RaftStep step) {
        Leader.Progress first = leading.follower(replicas.voters().getFirst());
        if (first != null
                && step.isReachable(first.node)
                && commitIndex >= leading.firstIndex
                && first.matched == entries.lastIndex()
                && step.now().hasReached(leading.handOverNanos)) {
            leading.handOverNanos = step.now().nanosAfterMillis(settings.patienceMillis());
            leading.pausedUntilNanos = step.now().nanosAfterMillis(settings.resendMillis() / 2);
            tell(step, first.node, new RaftMessage.TakeOver(state.term()));
        }
    }

    /// Whether this leader has just asked another replica to take over. With a further entry in the other logs, that
    /// replica would lose its election (section 3.10 of Ongaro's dissertation).
    public boolean isHandingOver(RaftStep step) {
        return role instanceof Leader leading
                && leading.pausedUntilNanos != null
                && !step.now().hasReached(leading.pausedUntilNanos);
    }

    public void receive(NodeId from, RaftMessage sent, RaftStep step) {
        long epoch = sent instanceof RaftMessage.InEpoch later ? later.epoch() : 1;
        RaftMessage message = sent instanceof RaftMessage.InEpoch later ? later.message() : sent;
        boolean isOther = epoch != replicas.epoch() && settings.safeguards().has(Safeguard.REFUSE_OTHER_EPOCH);
        if (isOther && epoch > replicas.epoch() && early.size() < UNANSWERED_MESSAGES) {
            early.add(new Early(from, sent));
        }
        if (isOther || !replicas.has(from)) {
            return;
        }
        if (message.term() > state.term() && !message.keepsTerms()) {
            write(new RaftRecord.Ballot(message.term(), null), step);
            becomeFollower(null, step);
        }
        switch (message) {
            case RaftMessage.AskVote ask -> asked(from, ask, step);
            case RaftMessage.Vote vote -> voted(from, vote, step);
            case RaftMessage.Append append -> follow(from, append, step);
            case RaftMessage.Appended appended -> appended(from, appended, step);
            case RaftMessage.Compacted compacted -> compareBase(from, compacted, step);
            case RaftMessage.Acknowledged acknowledged -> compareAcknowledged(acknowledged);
            case RaftMessage.AskCaughtUp _ -> askedIfCaughtUp(from, step);
            case RaftMessage.CaughtUp _ -> caughtUpEpoch = epoch;
            case RaftMessage.InEpoch _ -> {}
            case RaftMessage.Probe probe -> {
                if (role instanceof Leader leading && probe.term() == state.term()) {
                    leading.probes.add(from);
                    write(new RaftRecord.Ballot(state.term(), self), step);
                }
            }
            case RaftMessage.TakeOver(var term) -> {
                if (term == state.term() && role instanceof Role.Follower && state.isMember() && mayLead()) {
                    becomeCandidate(false, step);
                }
            }
        }
    }

    private void write(RaftRecord record, RaftStep step) {
        state.apply(record);
        isRecovering &= !state.isMember();
        switch (record) {
            case RaftRecord.Ballot _ -> disk.wroteBallot();
            case RaftRecord.Entries(var added) ->
                disk.wroteEntries(added.getFirst().index(), added.getLast().index());
            case RaftRecord.SnapshotInstalled(var index, _, _) -> disk.wroteSnapshot(index);
            case RaftRecord.Reinstated _, RaftRecord.EarlySnapshot _ -> disk.wroteBallot();
            case RaftRecord.Suspended _ -> throw new InvariantViolation("only a start suspends a replica");
        }
        step.write(record);
    }

    // Changes of role.

    /// @param leader null if none is known
    private Role.Follower becomeFollower(@Nullable NodeId leader, RaftStep step) {
        Role.Follower next = new Role.Follower();
        if (leader != null) {
            next.leader = leader;
            next.matched = commitIndex;
        }
        role = next;
        step.roleChanged(RaftRole.FOLLOWER, state.term());
        return next;
    }

    private void becomeCandidate(boolean isPreVote, RaftStep step) {
        // Others may lose the leader a moment later, so a failed pre-vote is soon retried. It is harmless.
        long patience = isPreVote ? settings.resendNanos() : settings.patienceNanos();
        Role.Candidate campaign =
                new Role.Candidate(isPreVote, step.now().nanos() + patience + random.nextLong(patience));
        role = campaign;
        if (!isPreVote) {
            write(new RaftRecord.Ballot(state.term() + 1, self), step);
        }
        step.roleChanged(isPreVote ? RaftRole.PRE_CANDIDATE : RaftRole.CANDIDATE, state.term());
        askForVotes(isPreVote, step);
        count(campaign, step);
    }

    private void becomeLeader(RaftStep step) {
        if (!state.isMember()) {
            write(new RaftRecord.Reinstated(membership().suspensions()), step);
        }
        role = new Leader(
                self, replicas, entries.lastIndex() + 1, step.now().nanosAfterMillis(settings.patienceMillis()));
        step.roleChanged(RaftRole.LEADER, state.term());
        append(Value.EMPTY, step);
        flush(step);
    }

    // Elections.

    /// Whether the leader is reachable, and has not left a probe unanswered without being busy.
    private boolean answers(Role.Follower following, RaftStep step) {
        return following.leader != null
                && step.isReachable(following.leader)
                && (following.probedNanos == Role.Follower.NEVER
                        || step.isBusy(following.leader)
                        || !step.now().hasReached(following.probedNanos + settings.patienceNanos()));
    }

    private void probe(Role.Follower following, RaftStep step) {
        if (following.leader != null && following.probedNanos == Role.Follower.NEVER) {
            following.probedNanos = step.now().nanos();
            tell(step, following.leader, new RaftMessage.Probe(state.term()));
        }
    }

    /// If there is a leader, a pre-vote also makes it announce itself.
    private void askForVotes(boolean isPreVote, RaftStep step) {
        long term = isPreVote ? state.term() + 1 : state.term();
        sendToAll(new RaftMessage.AskVote(term, entries.lastIndex(), entries.lastTerm(), isPreVote), step);
    }

    private void asked(NodeId from, RaftMessage.AskVote ask, RaftStep step) {
        boolean hasAll = ask.lastTerm() > entries.lastTerm()
                || (ask.lastTerm() == entries.lastTerm() && ask.lastIndex() >= entries.lastIndex());
        boolean remembers = state.isMember()
                || (isRecovering && left().contains(from))
                || !settings.safeguards().has(Safeguard.BLANK_REPLICA_GIVES_NO_VOTE);
        boolean mayVote = remembers && hasAll;
        if (ask.isPreVote()) {
            boolean hasLeader = hasLeader(from, step);
            boolean isGranted = !hasLeader && mayVote && ask.term() > state.term();
            tell(
                    step,
                    from,
                    new RaftMessage.Vote(isGranted ? ask.term() : state.term(), isGranted, true, isProvisional()));
            if (!hasLeader && !hasAll) {
                standInJointStage(step);
            }
        } else if (ask.term() < state.term()) {
            tell(step, from, new RaftMessage.Vote(state.term(), false, false));
        } else if (mayVote && role instanceof Role.Follower following) {
            if (state.vote() == null) {
                write(new RaftRecord.Ballot(state.term(), from), step);
            }
            if (from.equals(state.vote())) {
                following.candidate = from;
                answerCandidate(following, step);
            }
        } else if (role instanceof Role.Candidate own && !own.isPreVote && !(hasAll && goesFirst(from, ask))) {
            // Both have voted for themselves. One begins anew at once, or both would wait for their time to end.
            becomeCandidate(true, step);
        }
    }

    /// A joining replica leaves it to the others to lead. But where it holds more than they do and its vote counts,
    /// none of them may be able to win.
    private void standInJointStage(RaftStep step) {
        if (replicas.isJoint()
                && self.equals(replicas.joining())
                && state.isMember()
                && role instanceof Role.Follower following
                && following.candidate == null) {
            becomeCandidate(true, step);
        }
    }

    /// Whether a rival that has all entries of this replica should win against it.
    private boolean goesFirst(NodeId rival, RaftMessage.AskVote ask) {
        return ask.lastTerm() != entries.lastTerm()
                || ask.lastIndex() != entries.lastIndex()
                || replicas.voters().indexOf(rival) < replicas.voters().indexOf(self);
    }

    /// Whether a candidate must not depose the leader. Who wants to hears of the leader instead.
    private boolean hasLeader(NodeId candidate, RaftStep step) {
        return switch (role) {
            case Leader leading -> {
                remind(leading, candidate, step);
                yield true;
            }
            case Role.Follower following -> {
                if (candidate.equals(following.leader)) {
                    // It does not lead any more, or it would not ask.
                    following.leader = null;
                }
                boolean answers = answers(following, step);
                if (answers) {
                    // The candidate may know better. If the leader is silent, the next pre-vote succeeds.
                    probe(following, step);
                }
                yield answers;
            }
            case Role.Candidate _ -> false;
        };
    }

    private void answerCandidate(Role.Follower following, RaftStep step) {
        if (following.candidate != null
                && (disk.isBallotSynced() || !settings.safeguards().has(Safeguard.VOTE_IS_SYNCED))) {
            tell(step, following.candidate, new RaftMessage.Vote(state.term(), true, false, isProvisional()));
            following.candidate = null;
        }
    }

    private void voted(NodeId from, RaftMessage.Vote vote, RaftStep step) {
        if (role instanceof Role.Candidate campaign
                && vote.isGranted()
                && vote.isPreVote() == campaign.isPreVote
                && vote.term() == state.term() + (campaign.isPreVote ? 1 : 0)) {
            campaign.votes.add(from);
            if (vote.isProvisional() && settings.safeguards().has(Safeguard.PROVISIONAL_VOTE_NEEDS_ALL)) {
                campaign.provisional.add(from);
            }
            count(campaign, step);
        }
    }

    private void count(Role.Candidate campaign, RaftStep step) {
        boolean hasOwn = campaign.isPreVote || disk.isBallotSynced();
        if (!replicas.isMajority(node -> node.equals(self) ? hasOwn : campaign.votes.contains(node))
                || lacksVotes(campaign)) {
            return;
        }
        if (campaign.isPreVote) {
            becomeCandidate(false, step);
        } else {
            becomeLeader(step);
        }
    }

    /// Whether a candidate has to wait for others that may hold more, see [RaftRecord.EarlySnapshot]. After a start it
    /// may not know yet who they are.
    private boolean lacksVotes(Role.Candidate campaign) {
        boolean isProven = state.isMember()
                && !isProvisional()
                && replicas.isMajority(node ->
                        node.equals(self) || (campaign.votes.contains(node) && !campaign.provisional.contains(node)));
        return !isProven
                && (named.isEmpty()
                        || left().stream().anyMatch(node -> !node.equals(self) && !campaign.votes.contains(node)));
    }

    /// Whether a recovery has not brought this replica the whole log yet.
    private boolean isProvisional() {
        return isRecovering
                || (entries.lastTerm() < membership().earlyTerm()
                        && settings.safeguards().has(Safeguard.FILLED_NEEDS_ALL_VOTES));
    }

    // The leader's side.

    private void send(Leader leading, Leader.Progress follower, RaftStep step) {
        follower.await(settings, step);
        long previous = follower.next - 1;
        if (previous < entries.baseIndex()) {
            tell(
                    step,
                    follower.node,
                    new RaftMessage.Compacted(state.term(), entries.baseIndex(), entries.termAt(entries.baseIndex())));
            return;
        }
        List<LogEntry> news = mayGetMore(follower) ? entries.from(follower.next, settings.appendBytesMax()) : List.of();
        long round = follower.round < leading.round ? leading.round : 0;
        tell(
                step,
                follower.node,
                new RaftMessage.Append(
                        state.term(),
                        previous,
                        entries.termAt(previous),
                        news,
                        commitIndex,
                        leading.heldByAll(),
                        round));
        follower.next += news.size();
        follower.asked = leading.round;
    }

    /// Tells a node who leads.
    private void remind(Leader leading, NodeId node, RaftStep step) {
        Leader.Progress follower = leading.follower(node);
        if (follower != null) {
            send(leading, follower, step);
        }
    }

    private void appended(NodeId from, RaftMessage.Appended answer, RaftStep step) {
        if (!(role instanceof Leader leading) || answer.term() != state.term()) {
            return;
        }
        Leader.Progress follower = leading.follower(from);
        if (follower == null) {
            return;
        }
        follower.round = Math.max(follower.round, answer.round());
        follower.heard(settings, step);
        if (answer.isMatch()) {
            follower.isResting &= answer.index() <= follower.matched;
            follower.matched = Math.max(follower.matched, answer.index());
            follower.held = Math.max(follower.held, answer.index());
            follower.next = Math.max(follower.next, follower.matched + 1);
            follower.told = Math.max(follower.told, answer.commitIndex());
            commit(leading);
            // Who lacks forgotten entries is told so by the next tick, or both would answer each other for ever.
            if (follower.next > entries.baseIndex() && mayGetMore(follower)) {
                send(leading, follower, step);
            }
        } else if (answer.index() >= follower.matched && answer.index() + 1 < follower.next) {
            if (follower.isOnItsWay(answer.index() + 1, settings, step)) {
                return;
            }
            follower.next = answer.index() + 1;
            send(leading, follower, step);
        } else if (answer.index() < follower.matched) {
            // An old answer, or a follower that lost what it had acknowledged: sending at once might go on for ever.
            follower.next = follower.matched + 1;
            follower.rest(step.now().nanosAfterMillis(settings.resendMillis()));
            if (settings.safeguards().has(Safeguard.NOTICE_SHRUNK_LOG)) {
                // Only the follower can tell which of the two it is.
                long term = entries.has(follower.matched) ? entries.termAt(follower.matched) : 0;
                tell(step, from, new RaftMessage.Acknowledged(state.term(), follower.matched, term));
            }
        }
    }

    /// Entries of earlier terms are committed with the first one of this term: a majority may hold one of them and
    /// a later leader still replace it (the paper, 5.4.2).
    private void commit(Leader leading) {
        long held = leading.heldByMajority(disk.index(), null);
        boolean isOwn = held >= leading.firstIndex || !settings.safeguards().has(Safeguard.COMMIT_OWN_TERM);
        if (isOwn && held > commitIndex) {
            commitIndex = held;
        }
    }

    // The follower's side.

    private Role.Follower following(NodeId leader, RaftStep step) {
        Invariant.check(!(role instanceof Leader), () -> leader + " leads the term of " + self);
        return role instanceof Role.Follower following && leader.equals(following.leader)
                ? following
                : becomeFollower(leader, step);
    }

    private void follow(NodeId from, RaftMessage.Append append, RaftStep step) {
        if (append.term() < state.term()) {
            answerOldLeader(from, step);
            return;
        }
        Role.Follower following = following(from, step);
        following.probedNanos = Role.Follower.NEVER;
        if (!state.isMember()) {
            return;
        }
        following.round = Math.max(following.round, append.round());
        following.firstCommitIndex = Math.min(following.firstCommitIndex, append.commitIndex());
        long previous = append.previousIndex();
        if (previous > entries.lastIndex()) {
            // Large messages are slower than small ones, which then come first.
            if (following.early.size() < settings.unansweredMax()) {
                following.early.put(previous, append);
            }
            tell(step, from, RaftMessage.Appended.mismatch(state.term(), entries.lastIndex()));
        } else if (isOther(append)) {
            tell(step, from, RaftMessage.Appended.mismatch(state.term(), beforeTermOf(previous)));
        } else {
            take(append, following, step);
            while (!following.early.isEmpty() && following.early.firstKey() <= entries.lastIndex()) {
                RaftMessage.Append next = following.early.pollFirstEntry().getValue();
                if (!isOther(next)) {
                    take(next, following, step);
                }
            }
            following.owesAnswer = true;
            answerLeader(following, step);
        }
    }

    /// Whether the entry before the new ones differs here.
    private boolean isOther(RaftMessage.Append append) {
        long previous = append.previousIndex();
        return previous > entries.baseIndex() && entries.termAt(previous) != append.previousTerm();
    }

    private void take(RaftMessage.Append append, Role.Follower following, RaftStep step) {
        take(append.entries(), step);
        following.isLeftBehind = false;
        following.heldByAll = append.heldByAll();
        following.matched = Math.max(
                following.matched, append.previousIndex() + append.entries().size());
        commitIndex = Math.max(commitIndex, Math.min(append.commitIndex(), following.matched));
    }

    /// A leader that hears of a later term follows. Else it would go on with a majority, and this replica would
    /// never be led again.
    private void answerOldLeader(NodeId from, RaftStep step) {
        tell(step, from, RaftMessage.Appended.mismatch(state.term(), 0));
    }

    private void compareBase(NodeId from, RaftMessage.Compacted compacted, RaftStep step) {
        if (compacted.term() < state.term()) {
            answerOldLeader(from, step);
            return;
        }
        Role.Follower following = following(from, step);
        if (!state.isMember()) {
            return;
        }
        long base = compacted.baseIndex();
        if (base <= commitIndex || (entries.has(base) && entries.termAt(base) == compacted.baseTerm())) {
            following.matched = Math.max(following.matched, base);
            following.owesAnswer = true;
            answerLeader(following, step);
        } else {
            following.isLeftBehind = true;
        }
    }

    /// Within one term a follower never removes an entry that it has acknowledged, however late this message is.
    private void compareAcknowledged(RaftMessage.Acknowledged acknowledged) {
        long index = acknowledged.index();
        if (acknowledged.term() == state.term() && state.isMember() && index > entries.baseIndex()) {
            hasLostEntries |= index > entries.lastIndex()
                    || (acknowledged.indexTerm() != 0 && acknowledged.indexTerm() != entries.termAt(index));
        }
    }

    /// The last entry before those of the term of an entry that differs. What is committed never differs.
    private long beforeTermOf(long index) {
        long wrong = entries.termAt(index);
        long last = index - 1;
        while (last > commitIndex && entries.termAt(last) == wrong) {
            last--;
        }
        return last;
    }

    /// Adds what the log lacks. What it has is skipped, and it is cut only where a term differs: a late message
    /// with fewer entries must not remove acknowledged ones.
    private void take(List<LogEntry> sent, RaftStep step) {
        for (int i = 0; i < sent.size(); i++) {
            LogEntry entry = sent.get(i);
            boolean isHeld = entry.index() <= entries.baseIndex()
                    || (entry.index() <= entries.lastIndex() && entries.termAt(entry.index()) == entry.term());
            if (!isHeld
                    || (entry.index() > commitIndex && !settings.safeguards().has(Safeguard.CUT_WHERE_TERMS_DIFFER))) {
                Invariant.check(entry.index() > commitIndex, () -> entry + " replaces a committed one");
                write(new RaftRecord.Entries(sent.subList(i, sent.size())), step);
                return;
            }
        }
    }

    private void answerLeader(Role.Follower following, RaftStep step) {
        boolean waits = settings.safeguards().has(Safeguard.APPEND_IS_SYNCED);
        if (following.leader == null || (waits && !disk.isBallotSynced())) {
            return;
        }
        long held = waits ? Math.min(following.matched, disk.index()) : following.matched;
        boolean isAll = held == following.matched;
        if ((following.owesAnswer && isAll) || following.round > following.confirmed) {
            tell(
                    step,
                    following.leader,
                    new RaftMessage.Appended(state.term(), true, held, following.round, commitIndex));
            following.confirmed = following.round;
            following.owesAnswer &= !isAll;
        }
    }

    @Override
    public String toString() {
        return (isLeader() ? "leader" : "replica that follows " + leader()) + " in term " + state.term() + " with "
                + entries + ", committed up to " + commitIndex + (state.isMember() ? "" : ", not a member yet");
    }
}
