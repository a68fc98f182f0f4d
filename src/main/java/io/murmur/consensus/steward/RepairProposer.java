package io.murmur.consensus.steward;

import io.murmur.cluster.bootstrap.durable.FormedCluster;
import io.murmur.cluster.selfrepair.AdvisedRepair;
import io.murmur.cluster.selfrepair.Inquiry;
import io.murmur.cluster.selfrepair.SelfRepairPolicy;
import io.murmur.machine.NodeId;
import io.murmur.machine.Now;
import io.murmur.machine.Safeguard;
import io.murmur.machine.Safeguards;
import org.jspecify.annotations.Nullable;

/// Runs a [SelfRepairPolicy], and proposes its repairs through an [EpochAgreement]. Not thread-safe.
///
/// Paxos can choose a proposal long after it was made, when the reports behind a repair no longer hold. Two rules
/// shorten that time:
///
/// - The proposer withdraws a repair as soon as the policy no longer advises it.
/// - A steward whose promise leads to no decision proposes an empty epoch. A majority has promised before any steward
///   accepts a repair. So every majority that can meet later has such a steward, and settles the epoch within seconds.
public final class RepairProposer {

    private static final long CHECK_MILLIS = 500;
    private static final long OPEN_PROMISE_MILLIS_MAX = 3_000;

    /// The first check that found a promise for the epoch after `epoch`.
    private record OpenPromise(long epoch, Now since) {}

    private final SelfRepairPolicy policy;
    private final EpochAgreement agreement;
    private final Safeguards safeguards;
    private @Nullable Now lastCheck;
    private @Nullable AdvisedRepair proposed;
    private @Nullable OpenPromise openPromise;

    public RepairProposer(SelfRepairPolicy policy, EpochAgreement agreement, Safeguards safeguards) {
        this.policy = policy;
        this.agreement = agreement;
        this.safeguards = safeguards;
    }

    /// Checks the members when that is due. Must be called at least once a second, and before
    /// [EpochAgreement#tick], so that a process that was stalled does not resend an outdated repair.
    ///
    /// @param mayPropose whether this node may begin a proposal of its own
    public void tick(boolean mayPropose, EpochStep step) {
        Now now = step.now();
        if (lastCheck != null && !now.hasReached(lastCheck.nanosAfterMillis(CHECK_MILLIS))) {
            return;
        }
        lastCheck = now;
        FormedCluster formed = agreement.formed();
        AdvisedRepair advised =
                policy.check(formed, now, (member, inquiry) -> step.send(member, new EpochMessage.Inquire(inquiry)));
        withdrawUnless(advised);
        boolean isPromiseOverdue = isPromiseOverdue(now);
        if (!mayPropose || agreement.isProposing()) {
            return;
        }
        if (advised != null) {
            proposed = advised;
            agreement.propose(policy.epochOf(advised, formed), step);
        } else if (isPromiseOverdue && safeguards.has(Safeguard.SETTLE_ABANDONED_REPAIR)) {
            FormedCluster empty = policy.emptyEpochAfter(formed);
            if (empty != null) {
                agreement.propose(empty, step);
            }
        }
    }

    private void withdrawUnless(@Nullable AdvisedRepair advised) {
        if (proposed == null || proposed.epoch() != agreement.formed().epoch()) {
            proposed = null;
        } else if (!proposed.equals(advised) && safeguards.has(Safeguard.WITHDRAW_OUTDATED_REPAIR)) {
            proposed = null;
            agreement.withdraw();
        }
    }

    private boolean isPromiseOverdue(Now now) {
        long epoch = agreement.formed().epoch();
        if (!agreement.hasOpenPromise()) {
            return false;
        } else if (openPromise == null || openPromise.epoch() != epoch) {
            openPromise = new OpenPromise(epoch, now);
        }
        return now.hasReached(openPromise.since().nanosAfterMillis(OPEN_PROMISE_MILLIS_MAX));
    }

    /// Replies to a member's inquiry.
    public void onInquiry(NodeId from, Inquiry inquiry, EpochStep step) {
        FormedCluster.Member sender = agreement.formed().member(from);
        if (sender != null) {
            step.send(sender, new EpochMessage.Report(policy.reportOn(inquiry, agreement.formed(), step.now())));
        }
    }

    public SelfRepairPolicy policy() {
        return policy;
    }
}
