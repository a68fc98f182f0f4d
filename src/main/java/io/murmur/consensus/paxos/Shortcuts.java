package io.murmur.consensus.paxos;

import io.murmur.consensus.group.message.GroupMessage;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Safeguard;
import io.murmur.resp.Replies;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Lets a command end after one round trip between its caller's node and the proposer, if the replicas on these two
/// nodes are a majority. This class has both sides of both shortcuts. Not thread-safe.
///
/// | shortcut | first vote | second vote, which ends the command |
/// |---|---|---|
/// | *sample* | the caller's node sends its ballot with a read | the proposer holds that ballot too |
/// | *offer* | the proposer sends its ballot with a reply | the caller's node holds that ballot too |
///
/// Both votes are cast after the attempt has begun, by voters of one epoch, for a ballot that is on their disks. They
/// are thus the same votes that a round would have collected. If anything does not fit, the round decides.
final class Shortcuts {

    /// The number of samples that are kept while their commands have not arrived.
    private static final int SAMPLES_MAX = 1_024;

    /// A larger reply is not offered, because it would cross the link twice.
    private static final int OFFER_BYTES_MAX = 16 << 10;

    /// An offer that is taken when the first `entries` entries of the ledger are on disk.
    private record UnsyncedOffer(PaxosMessage.Offer offer, long entries) {}

    private final ReplicaContext context;
    private final Acceptor acceptor;
    private final Ledger ledger;
    private final Execution execution;

    private final LinkedHashMap<GroupMessage.AttemptId, PaxosMessage.Sample> samples = new LinkedHashMap<>();
    private final ArrayDeque<UnsyncedOffer> unsyncedOffers = new ArrayDeque<>();

    Shortcuts(ReplicaContext context, Acceptor acceptor, Ledger ledger, Execution execution) {
        this.context = context;
        this.acceptor = acceptor;
        this.ledger = ledger;
        this.execution = execution;
    }

    // Samples.

    /// On the caller's node, tells the proposer which ballot this replica holds. It sends nothing if it would have to
    /// wait for the disk, either to read the register or to sync it. Over a near link, it does not even read a fast
    /// disk, because that may take longer than the round that the sample saves.
    void sendSample(NodeId proposer, GroupMessage.AttemptId attemptId, Key key) {
        if (!isMajorityWith(proposer) || !isSynced(key)) {
            return;
        }
        Ballot ballot = acceptor.peekBallot(key, context.step.isFar(proposer));
        if (ballot != null) {
            context.step.send(proposer, new PaxosMessage.Sample(context.epoch(), attemptId, ballot));
        }
    }

    /// On the proposer, keeps a sample until its command arrives.
    void onSample(PaxosMessage.Sample sample) {
        samples.put(sample.attemptId(), sample);
        if (samples.size() > SAMPLES_MAX) {
            samples.pollFirstEntry();
        }
    }

    /// Returns the sample that was taken for an attempt, or null if none has arrived.
    PaxosMessage.@Nullable Sample takeSample(GroupMessage.AttemptId attemptId) {
        if (samples.isEmpty()) {
            return null;
        }
        return context.safeguards.has(Safeguard.SAMPLE_PER_ATTEMPT)
                ? samples.remove(attemptId)
                : samples.firstEntry().getValue();
    }

    /// Returns whether the samples of a batch that changes nothing replace its read round. Each command needs its own
    /// sample, because a sample says nothing about writes that ended after it was taken.
    ///
    /// @param held the ballot that this replica holds, and on whose value the batch has run
    boolean isConfirmed(List<Command> batch, Key key, Ballot held) {
        for (Command command : batch) {
            PaxosMessage.Sample sample = command.sample;
            if (sample == null
                    || !context.isCurrent(sample.epoch())
                    || !isSame(sample.ballot(), held)
                    || !isMajorityWith(command.callerNode())) {
                return false;
            }
        }
        return !batch.isEmpty() && isSynced(key);
    }

    // Offers.

    /// On the proposer, sends the replies of a batch to the far callers whose replicas can complete the round. Must
    /// be called only when this replica has `ballot` on disk.
    void sendOffers(List<Command> batch, Key key, Ballot ballot) {
        for (Command command : batch) {
            NodeId caller = command.callerNode();
            // A command that blocks must first be in the wait queue, which it joins when the round ends.
            if (context.step.isFar(caller)
                    && isMajorityWith(caller)
                    && command.outcome.blocked() == null
                    && Replies.estimateBytes(command.outcome.reply()) <= OFFER_BYTES_MAX
                    && isUsable(key)) {
                command.isOffered = true;
                var reply = command.toReplyMessage(command.outcome.reply(), context.step.runningNanos());
                context.step.send(caller, new PaxosMessage.Offer(context.epoch(), key, ballot, reply));
            }
        }
    }

    /// On the caller's node, passes an offered reply to the caller as soon as this replica has its ballot on disk.
    /// The register must be in memory.
    void onOffer(NodeId proposer, PaxosMessage.Offer offer) {
        if (!isMajorityWith(proposer) || !isSame(acceptor.held(offer.key()).ballot(), offer.ballot())) {
            return;
        }
        if (isSynced(offer.key())) {
            take(offer);
        } else {
            unsyncedOffers.add(new UnsyncedOffer(offer, ledger.entryCount()));
        }
    }

    /// Takes the offers that have waited for the first `entries` entries of the ledger.
    void synced(long entries) {
        while (!unsyncedOffers.isEmpty() && unsyncedOffers.getFirst().entries() <= entries) {
            take(unsyncedOffers.remove().offer());
        }
    }

    private void take(PaxosMessage.Offer offer) {
        if (isUsable(offer.key())) {
            context.step.count(PaxosMeter.Event.OFFER);
            context.step.send(context.self, offer.reply());
        }
    }

    // The conditions.

    /// Returns whether this replica votes, and is a majority together with the replica on another node.
    private boolean isMajorityWith(NodeId other) {
        return !other.equals(context.self)
                && context.step.hasShortcuts()
                && (acceptor.isVoter() || !context.safeguards.has(Safeguard.BLANK_REPLICA_GIVES_NO_VOTE))
                && (context.replicas().isMajority(node -> node.equals(context.self) || node.equals(other))
                        || !context.safeguards.has(Safeguard.PAIR_IS_MAJORITY));
    }

    private boolean isSynced(Key key) {
        return ledger.isSynced(key) || !context.safeguards.has(Safeguard.PAIR_HAS_SYNCED);
    }

    private boolean isSame(Ballot left, Ballot right) {
        return context.safeguards.has(Safeguard.PAIR_HOLDS_SAME_STEP)
                ? left.equals(right)
                : left.era() == right.era() && left.round() == right.round() && left.proposer() == right.proposer();
    }

    /// See [Commands#sendReplies]. The node that learns that a value is chosen has to make this check.
    private boolean isUsable(Key key) {
        return execution.isKeyUsable(key) || !context.safeguards.has(Safeguard.SEARCH_AFTER_WRITES);
    }
}
