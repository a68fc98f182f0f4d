package io.murmur.leaderless.handoff;

import io.murmur.leaderless.antientropy.RequestSender;
import io.murmur.leaderless.antientropy.message.ListedKey;
import io.murmur.leaderless.antientropy.message.ReplicaClock;
import io.murmur.leaderless.antientropy.message.SyncReply;
import io.murmur.leaderless.antientropy.message.SyncRequest;
import io.murmur.leaderless.merkle.MerkleTree;
import io.murmur.leaderless.replica.message.ReplicaReply;
import io.murmur.leaderless.replica.message.Routing;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.VersionVector;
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
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// One attempt to deliver this node's data of one partition to the partition's replicas.
///
/// Phases:
/// 1. `ASKING`: ask the replicas which of this node's events they have. If they have all, skip to phase 4.
/// 2. `PUSHING`: send each key to the replicas.
/// 3. `FILLING`: tell the replicas that stored all keys to fill the gaps in their clocks. Any event of this node
///    that they still have not seen carries no data. One request is sent for each writer of this node.
/// 4. `RELEASING`: send each key once more, and *release* it, that is, remove it from this node, if enough replicas
///    hold it.
///
/// A replica that rejects a request takes no further part. The round ends if too few replicas are left.
///
/// Filling is needed because an event that was superseded on this node is never delivered. The gap in a replica's
/// clock would prevent that replica from ever voting to purge a deleted key (`src/docs/internals/repair.md`, "Purging
/// deleted keys"). Filling must come before releasing, because a replica may fill a gap only if it holds all live
/// events in that range. Once some of them are released, they can no longer be sent to a replica that joins later.
///
/// A leaving replica accepts no more writes. If enough replicas have applied all its events, `ASKING` is followed by
/// `DROPPING`, which releases the keys without sending them, except for rows with deleted sums.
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
    private final ReplicaClock localClock;
    private final int quorum;
    /// One account for each writer under which this node had created events before the round.
    private final List<WriterAccount> accounts = new ArrayList<>();

    private final TreeSet<NodeId> participants = new TreeSet<>();
    private Poll poll = new Poll(List.of(), 0, RetryPolicy.fixedInterval(0, 0));
    private final ArrayDeque<ListedKey> page = new ArrayDeque<>();
    private final List<KeyHandoff> inFlight = new ArrayList<>();
    private final Correlations correlations;
    /// Requests the pages of keys from this node.
    private final RequestSender keyLister;
    private Phase phase = Phase.ASKING;
    private long correlation;
    private int nextSegment;
    private Mode mode = Mode.PUSH;

    /// The replicas that have applied all events that this node has.
    private final TreeSet<NodeId> completeReplicas = new TreeSet<>();

    private boolean hasDroppedAll;
    private boolean hasUnreadKeys;
    private int releasedCount;

    /// @param self the first writer of this node's incarnation
    /// @param replicas the number of replicas, N
    /// @param localClock the state of this node's replica before the round
    HandoffRound(
            ActorId self, int replicas, HandoffSettings settings, ReplicaClock localClock, Correlations correlations) {
        this.self = self;
        this.replicas = replicas;
        this.settings = settings;
        this.localClock = localClock;
        this.quorum = settings.quorumOf(replicas);
        this.correlations = correlations;
        this.keyLister = new RequestSender(settings.requestTimeoutMillis(), 1, correlations);
    }

    /// Starts the round by requesting the clocks of `replicas`.
    ///
    /// @param confirmed the result of this process's last round that accounted for all events, or null if
    ///     there was none
    void begin(
            List<NodeId> replicas,
            Mode initialMode,
            @Nullable VersionVector confirmed,
            Now now,
            Outputs<HandoffNotice> out) {
        // Releasing a key raises the purge epoch.
        boolean hasReleasedNothing = localClock.purgeEpoch() == 0;
        VersionVector known = hasReleasedNothing && confirmed == null ? VersionVector.EMPTY : confirmed;
        VersionVector ceilings = WriterAccount.ceilingsOf(self, localClock.clock());
        for (int i = 0; i < ceilings.size(); i++) {
            ActorId writer = ceilings.actorAt(i);
            accounts.add(
                    new WriterAccount(writer, ceilings.counterAt(i), known == null ? null : known.counterOf(writer)));
        }
        mode = initialMode;
        participants.addAll(replicas);
        correlation = correlations.next();
        sendToAll(new SyncRequest.ShowClocks(correlation, List.of(partition())), replicas, now, out);
    }

    private void sendToAll(Message request, Collection<NodeId> nodes, Now now, Outputs<?> out) {
        poll = new Poll(List.copyOf(nodes), quorum, RetryPolicy.fixedInterval(settings.requestTimeoutMillis(), 1));
        poll.send(request, now, out);
    }

    /// Returns whether all replicas have replied or timed out. If so, the replicas that did not confirm take no
    /// further part.
    private boolean finishPollIfOver() {
        if (poll.isOver()) {
            participants.removeIf(replica -> !poll.hasAgreed(replica));
        }
        return poll.isOver();
    }

    int partition() {
        return localClock.partition();
    }

    void onReply(NodeId from, SyncReply reply, Now now, Outputs<HandoffNotice> out) {
        KeyHandoff handoff = findHandoff(reply.correlation());
        if (handoff != null) {
            handoff.onReply(from, reply, now, out);
            advance(now, out);
        } else if (keyLister.acceptReply(from, reply)) {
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

    private @Nullable KeyHandoff findHandoff(long replyCorrelation) {
        for (KeyHandoff handoff : inFlight) {
            if (handoff.isWaitingFor(replyCorrelation)) {
                return handoff;
            }
        }
        return null;
    }

    private void onClocks(NodeId from, List<ReplicaClock> clocks) {
        for (ReplicaClock clock : clocks) {
            if (clock.partition() == partition() && clock.epoch() == localClock.epoch()) {
                accounts.forEach(account -> account.onClock(from, clock.clock()));
                poll.agree(from);
                if (clock.clock().coversAll(localClock.clock())) {
                    completeReplicas.add(from);
                }
                return;
            }
        }
        poll.decline(from);
    }

    private void advanceIfAnswered(Now now, Outputs<HandoffNotice> out) {
        if (!finishPollIfOver() || endIfTooFewReplicas(out)) {
            return;
        }
        boolean waitsForQuorum = false;
        for (WriterAccount account : accounts) {
            waitsForQuorum |= account.settle(quorum, mode != Mode.PUSH);
        }

        boolean releasesAtOnce = !settings.safeguards().has(Safeguard.RELEASE_AFTER_HANDOFF);
        if (mode != Mode.PUSH && (completeReplicas.size() >= quorum || releasesAtOnce)) {
            // A row with deleted sums would show a part of its delete on a replica that lacks the rest.
            participants.removeIf(replica -> !releasesAtOnce && !completeReplicas.contains(replica));
            startPass(Phase.DROPPING, now, out);
        } else if (mode == Mode.DROP_OR_WAIT || waitsForQuorum) {
            end(out);
        } else if (hasAccountedForAll() || releasesAtOnce) {
            startPass(Phase.RELEASING, now, out);
        } else if (settings.safeguards().has(Safeguard.PUSH_BEFORE_CLOSING_GAPS)) {
            startPass(Phase.PUSHING, now, out);
        } else {
            fillGaps(now, out);
        }
    }

    private boolean endIfTooFewReplicas(Outputs<HandoffNotice> out) {
        if (participants.size() < quorum) {
            end("too few replicas accept the data", out);
        }
        return isDone();
    }

    private void end(String reason, Outputs<HandoffNotice> out) {
        end(out);
        out.publish(new HandoffNotice.Deferred(partition(), reason));
    }

    private void end(Outputs<HandoffNotice> out) {
        phase = Phase.DONE;
        if (releasedCount > 0) {
            out.publish(new HandoffNotice.HandedOff(partition(), releasedCount));
        }
    }

    private void startPass(Phase nextPhase, Now now, Outputs<HandoffNotice> out) {
        phase = nextPhase;
        nextSegment = 0;
        advance(now, out);
    }

    /// Starts the handoff of further keys. To list all keys, it requests the keys that are expired at the latest
    /// possible time.
    private void advance(Now now, Outputs<HandoffNotice> out) {
        if (phase != Phase.PUSHING && phase != Phase.RELEASING && phase != Phase.DROPPING) {
            return;
        }
        inFlight.removeIf(this::collectIfDone);
        if (endIfTooFewReplicas(out)) {
            return;
        }
        while (inFlight.size() < settings.keysInFlightMax() && !page.isEmpty()) {
            ListedKey listed = page.remove();
            KeyHandoff handoff = new KeyHandoff(plan(), listed.key(), participants, correlations);
            inFlight.add(handoff);
            if (phase == Phase.DROPPING) {
                handoff.drop(listed.digest(), now, out);
            } else {
                handoff.begin(now, out);
            }
        }
        if (!inFlight.isEmpty() || keyLister.isWaiting(now)) {
            return;
        }
        if (nextSegment < MerkleTree.SEGMENTS) {
            var request = new SyncRequest.ListDead(keyLister.nextCorrelation(), partition(), nextSegment, Expiry.NEVER);
            keyLister.send(self.node(), request, now, out);
        } else {
            endPass(now, out);
        }
    }

    private KeyHandoff.Plan plan() {
        return new KeyHandoff.Plan(
                self,
                settings,
                partition(),
                localClock.epoch(),
                quorum,
                replicas,
                phase == Phase.RELEASING,
                accounted());
    }

    private boolean collectIfDone(KeyHandoff handoff) {
        if (handoff.isDone()) {
            participants.removeAll(handoff.replicasWithoutKey());
            hasUnreadKeys |= handoff.isUnread();
            releasedCount += handoff.isReleased() ? 1 : 0;
        }
        return handoff.isDone();
    }

    private void endPass(Now now, Outputs<HandoffNotice> out) {
        if (phase == Phase.DROPPING) {
            hasDroppedAll = releasedCount > 0 || localClock.root() == 0;
            phase = Phase.DONE;
        } else if (phase == Phase.RELEASING) {
            end(out);
        } else if (hasUnreadKeys) {
            // A key could not be read, so the replicas may lack a live event. Their gaps must not be filled.
            startPass(Phase.RELEASING, now, out);
        } else {
            fillGaps(now, out);
        }
    }

    private void fillGaps(Now now, Outputs<HandoffNotice> out) {
        phase = Phase.FILLING;
        correlation = correlations.next();
        var routing = new Routing(correlation, partition(), localClock.epoch());
        sendToAll(firstWithGaps().fillRequest(routing), participants, now, out);
    }

    void onReply(NodeId from, ReplicaReply reply, Now now, Outputs<HandoffNotice> out) {
        if (phase == Phase.FILLING && reply.correlation() == correlation) {
            if (reply instanceof ReplicaReply.Stored) {
                poll.agree(from);
            } else {
                poll.decline(from);
            }
            releaseIfFilled(now, out);
            return;
        }
        KeyHandoff handoff = findHandoff(reply.correlation());
        if (handoff != null) {
            handoff.onReply(from, reply, now, out);
            advance(now, out);
        }
    }

    private void releaseIfFilled(Now now, Outputs<HandoffNotice> out) {
        if (finishPollIfOver() && !endIfTooFewReplicas(out)) {
            firstWithGaps().markFilled();
            if (hasAccountedForAll()) {
                startPass(Phase.RELEASING, now, out);
            } else {
                fillGaps(now, out);
            }
        }
    }

    void tick(Now now, Outputs<HandoffNotice> out) {
        inFlight.forEach(handoff -> handoff.tick(now, out));
        poll.tick(now);
        if (phase == Phase.ASKING) {
            advanceIfAnswered(now, out);
        } else if (phase == Phase.FILLING) {
            releaseIfFilled(now, out);
        } else if (keyLister.failure(now) != null) {
            end("listing the local keys has timed out", out);
        }
        advance(now, out);
    }

    boolean isDone() {
        return phase == Phase.DONE;
    }

    /// Returns whether enough replicas know that none of this node's events from before the round is missing.
    boolean hasAccountedForAll() {
        return accounts.stream().noneMatch(WriterAccount::hasGaps);
    }

    /// Returns whether the `DROPPING` phase has processed all keys, and has either released some or had none to
    /// release.
    boolean hasDroppedAll() {
        return hasDroppedAll;
    }

    /// Returns the counter up to which each writer of this node is *accounted for*, which means that the replicas
    /// know that they lack none of its events.
    VersionVector accounted() {
        VersionVector events = VersionVector.EMPTY;
        for (WriterAccount account : accounts) {
            events = account.addAccountedTo(events);
        }
        return events;
    }

    private WriterAccount firstWithGaps() {
        return accounts.stream().filter(WriterAccount::hasGaps).findFirst().orElseThrow();
    }
}
