package io.murmur.leaderless.handoff;

import io.murmur.leaderless.antientropy.RequestSender;
import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.ReplicaRequest;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.Message;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Outputs;
import io.murmur.machine.Safeguard;
import io.murmur.machine.dialogue.Correlations;
import io.murmur.machine.dialogue.Poll;
import io.murmur.machine.dialogue.RetryPolicy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// One attempt to deliver this node's data of one partition to the partition's replicas.
///
/// Phases:
/// 1. `ASKING`: ask the replicas which of this node's events they have. If they have all, skip to phase 4.
/// 2. `PUSHING`: send each key to the replicas.
/// 3. `FILLING`: tell the replicas that stored all keys that the events of this node which they have not seen carry
///    no data. They fill the gaps in their clocks.
/// 4. `RELEASING`: send each key once more, and *release* it, that is, remove it from this node, if enough replicas
///    hold it.
///
/// A replica that rejects a request takes no further part. The round ends if too few replicas are left.
///
/// Filling is needed because an event that was superseded on this node is never delivered. The gap in a replica's
/// clock would prevent that replica from ever voting to purge a deleted key (`src/docs/design-repair.md`, "Purging
/// deleted keys"). Filling must come before releasing, because a replica may fill a gap only if it holds all live
/// events in that range. Once some of them are released, they can no longer be sent to a replica that joins later.
///
/// A leaving replica accepts no more writes. If enough replicas have applied all its events, `ASKING` is followed by
/// `DROPPING`, which releases the keys without sending them.
final class HandoffRound {

    /// How the keys leave this node. `PUSH` always sends them. The other two modes drop the keys if enough replicas
    /// have all events, and otherwise wait for a later round or push.
    enum Mode {
        PUSH,
        DROP_OR_WAIT,
        DROP_OR_PUSH
    }

    private enum Phase {
        ASKING,
        PUSHING,
        FILLING,
        RELEASING,
        DROPPING,
        DONE
    }

    private final ActorId self;
    private final int replicas;
    private final HandoffSettings settings;
    private final ReplicaClock own;
    private final int quorum;
    /// The counter of the last event that this node created before the round.
    private final long ceiling;
    private final TreeSet<NodeId> participants = new TreeSet<>();
    private Poll poll = new Poll(List.of(), 0, RetryPolicy.fixedInterval(0, 0));
    private final ArrayDeque<ListedKey> page = new ArrayDeque<>();
    private final List<KeyHandoff> inFlight = new ArrayList<>();
    private final Correlations correlations;
    /// Requests the pages of keys from this node.
    private final RequestSender listing;
    private Phase phase = Phase.ASKING;
    private long correlation;
    /// The counter of this node's events up to which no gaps are filled. Either the replicas have no gap there, or
    /// filling is unsafe because rows were already released.
    private long known;
    /// The value of `gapFreeCounter` according to this process's own history, or null if only the replicas can
    /// provide it.
    private @Nullable Long accountedFor;
    /// For each replica, the counter up to which it has all of this node's events. At most `ceiling`.
    private final TreeMap<NodeId, Long> gapless = new TreeMap<>();

    private int nextSegment;
    private Mode mode = Mode.PUSH;

    /// The replicas that have applied all events that this node has.
    private final TreeSet<NodeId> covering = new TreeSet<>();

    private boolean hasDroppedAll;
    private boolean unread;
    private int released;

    /// @param self the writer id under which this node currently creates events
    /// @param replicas the number of replicas, N
    /// @param own the state of this node's replica before the round
    HandoffRound(ActorId self, int replicas, HandoffSettings settings, ReplicaClock own, Correlations correlations) {
        this.self = self;
        this.replicas = replicas;
        this.settings = settings;
        this.own = own;
        this.quorum = settings.quorumOf(replicas);
        this.correlations = correlations;
        this.listing = new RequestSender(settings.answerMillis(), 1, correlations);
        this.ceiling = own.clock().appliedOf(self).contiguousTo();
    }

    /// Starts the round by requesting the clocks of `replicas`.
    ///
    /// @param earlierCeiling the ceiling of this process's last round that accounted for all events, or null if
    ///     there was none
    void begin(List<NodeId> replicas, Mode how, @Nullable Long earlierCeiling, Now now, Outputs<HandoffNotice> out) {
        // Releasing a key raises the purge epoch.
        boolean hasReleasedNothing = own.purgeEpoch() == 0;
        accountedFor = hasReleasedNothing && earlierCeiling == null ? Long.valueOf(0) : earlierCeiling;
        mode = how;
        participants.addAll(replicas);
        correlation = correlations.next();
        ask(new SyncRequest.ShowClocks(correlation, List.of(partition())), replicas, now, out);
    }

    private void ask(Message request, Collection<NodeId> nodes, Now now, Outputs<?> out) {
        poll = new Poll(List.copyOf(nodes), quorum, RetryPolicy.fixedInterval(settings.answerMillis(), 1));
        poll.ask(request, now, out);
    }

    /// Returns whether all replicas have replied or timed out. If so, the replicas that did not confirm take no
    /// further part.
    private boolean isAnswered() {
        if (poll.isOver()) {
            participants.removeIf(replica -> !poll.hasAgreed(replica));
        }
        return poll.isOver();
    }

    int partition() {
        return own.partition();
    }

    void on(NodeId from, SyncReply reply, Now now, Outputs<HandoffNotice> out) {
        KeyHandoff key = keyOf(reply.correlation());
        if (key != null) {
            key.on(from, reply, now, out);
            advance(now, out);
        } else if (listing.isAnsweredBy(from, reply)) {
            listed(reply, now, out);
        } else if (phase == Phase.ASKING && reply.correlation() == correlation) {
            onClocks(from, reply instanceof SyncReply.ClocksShown(_, var clocks) ? clocks : List.of());
            advanceIfAnswered(now, out);
        }
    }

    private void listed(SyncReply reply, Now now, Outputs<HandoffNotice> out) {
        if (reply instanceof SyncReply.DeadListed listed) {
            page.addAll(listed.keys());
            nextSegment = listed.nextSegment();
            advance(now, out);
        } else {
            end("a local row cannot be read", out);
        }
    }

    private @Nullable KeyHandoff keyOf(long replyCorrelation) {
        for (KeyHandoff key : inFlight) {
            if (key.isAsked(replyCorrelation)) {
                return key;
            }
        }
        return null;
    }

    private void onClocks(NodeId from, List<ReplicaClock> clocks) {
        for (ReplicaClock clock : clocks) {
            if (clock.partition() == partition() && clock.epoch() == own.epoch()) {
                gapless.put(
                        from, Math.min(ceiling, clock.clock().appliedOf(self).contiguousTo()));
                poll.agree(from);
                if (clock.clock().coversAll(own.clock())) {
                    covering.add(from);
                }
                return;
            }
        }
        poll.decline(from);
    }

    private void advanceIfAnswered(Now now, Outputs<HandoffNotice> out) {
        if (!isAnswered() || endIfTooFewReplicas(out)) {
            return;
        }
        List<Long> ascending = gapless.values().stream().sorted().toList();
        // The highest counter that at least a quorum of replicas has reached.
        long ofQuorum = ascending.get(ascending.size() - quorum);
        // Knowledge that fewer than a quorum of replicas have is not safe, because they may leave or lose a disk. But
        // those replicas may be the only ones that know which events were already released.
        boolean waitsForQuorum = accountedFor == null && mode != Mode.PUSH && ofQuorum < ascending.getLast();
        if (ofQuorum == ceiling || waitsForQuorum) {
            known = ofQuorum;
        } else {
            known = Objects.requireNonNullElse(accountedFor, ascending.getLast());
        }
        boolean releasesAtOnce = !settings.safeguards().has(Safeguard.RELEASE_AFTER_HANDOFF);
        if (mode != Mode.PUSH && (covering.size() >= quorum || releasesAtOnce)) {
            startPass(Phase.DROPPING, now, out);
        } else if (mode == Mode.DROP_OR_WAIT || waitsForQuorum) {
            end(out);
        } else if (known >= ceiling || releasesAtOnce) {
            startPass(Phase.RELEASING, now, out);
        } else if (settings.safeguards().has(Safeguard.PUSH_BEFORE_CLOSING_GAPS)) {
            startPass(Phase.PUSHING, now, out);
        } else {
            fill(now, out);
        }
    }

    private boolean endIfTooFewReplicas(Outputs<HandoffNotice> out) {
        if (participants.size() < quorum) {
            end("too few replicas accept the data", out);
        }
        return isDone();
    }

    private void end(String why, Outputs<HandoffNotice> out) {
        end(out);
        out.publish(new HandoffNotice.Deferred(partition(), why));
    }

    private void end(Outputs<HandoffNotice> out) {
        phase = Phase.DONE;
        if (released > 0) {
            out.publish(new HandoffNotice.HandedOff(partition(), released));
        }
    }

    private void startPass(Phase next, Now now, Outputs<HandoffNotice> out) {
        phase = next;
        nextSegment = 0;
        advance(now, out);
    }

    /// Starts the handoff of further keys. To list all keys, it requests the keys that are expired at the latest
    /// possible time.
    private void advance(Now now, Outputs<HandoffNotice> out) {
        if (phase != Phase.PUSHING && phase != Phase.RELEASING && phase != Phase.DROPPING) {
            return;
        }
        inFlight.removeIf(this::isOver);
        if (endIfTooFewReplicas(out)) {
            return;
        }
        while (inFlight.size() < settings.keysInFlightMax() && !page.isEmpty()) {
            ListedKey listed = page.remove();
            KeyHandoff key = new KeyHandoff(plan(), listed.key(), participants, correlations);
            inFlight.add(key);
            if (phase == Phase.DROPPING) {
                key.release(listed.digest(), now, out);
            } else {
                key.begin(now, out);
            }
        }
        if (!inFlight.isEmpty() || listing.isWaiting(now)) {
            return;
        }
        if (nextSegment < MerkleTree.SEGMENTS) {
            var list = new SyncRequest.ListDead(listing.correlation(), partition(), nextSegment, Expiry.NEVER);
            listing.ask(self.node(), list, now, out);
        } else {
            endPass(now, out);
        }
    }

    private KeyHandoff.Plan plan() {
        return new KeyHandoff.Plan(
                self, settings, partition(), own.epoch(), quorum, replicas, phase == Phase.RELEASING, known);
    }

    private boolean isOver(KeyHandoff key) {
        if (key.isDone()) {
            participants.removeAll(key.missing());
            unread |= key.isUnread();
            released += key.isReleased() ? 1 : 0;
        }
        return key.isDone();
    }

    private void endPass(Now now, Outputs<HandoffNotice> out) {
        if (phase == Phase.DROPPING) {
            hasDroppedAll = released > 0 || own.root() == 0;
            phase = Phase.DONE;
        } else if (phase == Phase.RELEASING) {
            end(out);
        } else if (unread) {
            // A key could not be read, so the replicas may lack a live event. Their gaps must not be filled.
            startPass(Phase.RELEASING, now, out);
        } else {
            fill(now, out);
        }
    }

    private void fill(Now now, Outputs<HandoffNotice> out) {
        phase = Phase.FILLING;
        correlation = correlations.next();
        var routing = new Routing(correlation, partition(), own.epoch());
        ask(new ReplicaRequest.FillVoid(routing, self, known + 1, ceiling), participants, now, out);
    }

    void on(NodeId from, ReplicaReply reply, Now now, Outputs<HandoffNotice> out) {
        if (phase == Phase.FILLING && reply.correlation() == correlation) {
            if (reply instanceof ReplicaReply.Stored) {
                poll.agree(from);
            } else {
                poll.decline(from);
            }
            releaseIfFilled(now, out);
            return;
        }
        KeyHandoff key = keyOf(reply.correlation());
        if (key != null) {
            key.on(from, reply, now, out);
            advance(now, out);
        }
    }

    private void releaseIfFilled(Now now, Outputs<HandoffNotice> out) {
        if (isAnswered() && !endIfTooFewReplicas(out)) {
            known = ceiling;
            startPass(Phase.RELEASING, now, out);
        }
    }

    void tick(Now now, Outputs<HandoffNotice> out) {
        inFlight.forEach(key -> key.tick(now, out));
        poll.tick(now);
        if (phase == Phase.ASKING) {
            advanceIfAnswered(now, out);
        } else if (phase == Phase.FILLING) {
            releaseIfFilled(now, out);
        } else if (listing.failure(now) != null) {
            end("listing the local keys has timed out", out);
        }
        advance(now, out);
    }

    boolean isDone() {
        return phase == Phase.DONE;
    }

    /// Returns whether enough replicas know that none of this node's events up to [#ceiling] is missing.
    boolean hasAccountedForAll() {
        return known >= ceiling;
    }

    /// Returns whether a leaving replica has processed all its keys.
    boolean hasDroppedAll() {
        return hasDroppedAll;
    }

    /// Returns the counter of the last event that this node created before the round.
    long ceiling() {
        return ceiling;
    }
}
